package io.fizeau.bench.coordinator.runfolder;

import java.util.List;

/**
 * The settings and results of a sweep in the run manifest.
 *
 * @param slo the response time limits, as the user wrote them; may be empty.
 * @param fromPerSecond the initial rate.
 * @param precision the target width of a bracket, as a fraction.
 * @param repeats the number of forks that decide whether a rate is sustainable.
 * @param brackets one result for each transport and message size.
 */
public record SweepEntry(
        List<String> slo, double fromPerSecond, double precision, int repeats, List<BracketEntry> brackets) {}
