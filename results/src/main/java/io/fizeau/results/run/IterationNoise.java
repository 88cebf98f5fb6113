package io.fizeau.results.run;

import java.util.Map;

/**
 * The noise counters of one iteration, by name. Times are in milliseconds.
 *
 * @param durationMs the time between the two counter snapshots.
 * @param fork the counters of the measuring process.
 * @param server the counters of the server process; empty if there was no separate one.
 * @param host the host-wide counters.
 */
public record IterationNoise(
        double durationMs, Map<String, Double> fork, Map<String, Double> server, Map<String, Double> host) {}
