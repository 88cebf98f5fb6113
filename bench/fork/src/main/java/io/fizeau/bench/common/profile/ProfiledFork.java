package io.fizeau.bench.common.profile;

import java.util.Map;

/**
 * The profiles that one fork passes to the coordinator.
 *
 * @param messages the number of messages in the measurement iterations, as the client counts them.
 * @param sides the profiles by side: {@code client} and {@code server}, or {@code both} if they share a process.
 */
public record ProfiledFork(long messages, Map<String, ProcessProfile> sides) {}
