package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The goal and result of a rate sweep.
 *
 * @param slo the response-time limits, as the user wrote them.
 * @param needs the labels of the required guarantees.
 * @param requiredPerSecond the rates at which the user needs a decision.
 * @param fromPerSecond the initial rate.
 * @param precision the target relative width of a bracket.
 * @param repeats the number of forks that decide whether a rate is sustained.
 * @param brackets one per variant, transport, scenario and part.
 */
public record SweepResult(
        List<String> slo,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> needs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Double> requiredPerSecond,
        double fromPerSecond,
        double precision,
        int repeats,
        List<SweepBracket> brackets) {}
