package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * The noise metrics of one fork.
 *
 * @param index the zero-based position in execution order, as in the manifest.
 * @param benchmark the fully qualified benchmark name.
 * @param params the benchmark parameters.
 * @param iterations for each iteration: its one-based number, its duration in ms, and the metrics of the fork,
 *     the server process and the host by name. A metric is a number, or a string with the reason why it is
 *     unavailable.
 */
public record NoiseForkEntry(int index, String benchmark, Map<String, String> params, JsonNode iterations) {}
