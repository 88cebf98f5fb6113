package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The comparisons that a run makes, as its manifest describes them.
 *
 * @param baseline the variant or parameter value that the user selected as the baseline, or an empty string for the
 *     default.
 * @param variants the compared variants; empty if the run compares only the parameters that its suites declare.
 * @param order the planned values of each compared parameter.
 * @param selectedParams the names of the parameters that the user set. Headings show them even if all rows share a value.
 * @param checks the options that decide the verdicts and the exit status.
 * @param byHostState whether the medians and rates of its sliced scenarios describe one {@link HostState}.
 */
public record ComparisonPlan(
        String baseline,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Variant> variants,
        Map<String, List<String>> order,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> selectedParams,
        RunChecks checks,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean byHostState) {
    /** Returns the variant with the given name, if there is one. */
    public Optional<Variant> variant(final String name) {
        return variants.stream().filter(variant -> variant.name().equals(name)).findFirst();
    }

    /** Returns whether this is an A/A run: it has several variants, and all are identical. */
    @JsonIgnore
    public boolean isAaRun() {
        return variants.size() > 1 && variants.stream().allMatch(variants.get(0)::isIdenticalTo);
    }
}
