package io.fizeau.bench.suite;

import io.fizeau.core.registry.Transports;
import java.util.Map;

/**
 * A row that a suite validates before the run starts.
 *
 * @param params the JMH parameters.
 * @param registry the transports and layers of the row's variant.
 * @param isRemote whether the fork runs on another host, which then validates the row again. This host's limits do not apply.
 * @param usesHosts whether the run spans several hosts.
 */
public record RowRequest(Map<String, String> params, Transports registry, boolean isRemote, boolean usesHosts) {}
