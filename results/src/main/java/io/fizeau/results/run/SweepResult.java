package io.fizeau.results.run;

import java.util.List;

/**
 * The goal and result of a rate sweep.
 *
 * @param slo the response-time limits, as the user wrote them.
 * @param fromPerSecond the initial rate.
 * @param precision the target relative width of a bracket.
 * @param repeats the number of forks that decide whether a rate is sustained.
 * @param brackets one per variant, transport, scenario and part.
 */
public record SweepResult(
        List<String> slo, double fromPerSecond, double precision, int repeats, List<SweepBracket> brackets) {}
