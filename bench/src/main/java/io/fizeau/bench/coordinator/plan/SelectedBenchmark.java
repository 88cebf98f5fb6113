package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Topology;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A benchmark of a run, with its settings.
 *
 * @param suiteName the value of {@code --suites} that selected the benchmark.
 * @param benchmark the fully qualified name.
 * @param params the values of each parameter, as the benchmark declares them.
 * @param selections the user's settings that apply to the benchmark; a later element overrides an earlier one.
 * @param settings the preset's settings, overridden by the user's.
 * @param workload the size distributions or the trace, and the samples.
 */
record SelectedBenchmark(
        String suiteName,
        String benchmark,
        Suite suite,
        Map<String, List<String>> params,
        List<SuiteSettings> selections,
        SuiteSettings settings,
        PlannedWorkload workload) {
    boolean has(final String param) {
        return params.containsKey(param);
    }

    LinkUse linkUse() {
        return suite.linkUse();
    }

    /** Returns false if the suite does not support an impairment that the user has selected for all suites. */
    boolean supportsImpairments() {
        return impairmentSelection().filter(SuiteSettings::isShared).stream()
                .flatMap(selection -> selection.impairments().stream())
                .allMatch(text -> ImpairmentFeature.unsupported(Impairment.parse(text), suite.linkFeatures())
                        .isEmpty());
    }

    boolean isCluster() {
        return suite.topology() == Topology.CLUSTER;
    }

    List<String> defaults(final String param) {
        return params.getOrDefault(param, List.of());
    }

    /** Returns the values of a parameter: those of the settings, or else the benchmark's own. */
    List<String> values(final String param) {
        return settings.params().getOrDefault(param, defaults(param));
    }

    /** Returns the user's settings that determine a parameter; empty if its values are defaults. */
    Optional<SuiteSettings> selection(final String param) {
        return selection(selection -> selection.params().containsKey(param));
    }

    /** Returns the user's settings that determine the impairments; empty if they are defaults. */
    Optional<SuiteSettings> impairmentSelection() {
        return selection(selection -> !selection.impairments().isEmpty());
    }

    /** Returns whether the user has set JMH's {@code -r}. */
    boolean hasExplicitIterationTime() {
        return selection(selection -> JmhArguments.contains(selection.jmh(), "-r"))
                .isPresent();
    }

    private Optional<SuiteSettings> selection(final Predicate<SuiteSettings> setsValue) {
        return selections.stream().filter(setsValue).reduce((earlier, later) -> later);
    }

    /** Returns whether each transport is compared with itself without layers and security. */
    boolean measuresOverhead() {
        return suite.descriptor().defaultBaseline() == DefaultBaseline.WITHOUT_LAYERS;
    }

    /** Returns whether each row with the parameter is compared with the same row without it. */
    boolean measuresEffectOf(final String param) {
        return suite.descriptor().effectParameters().contains(param);
    }

    String methodName() {
        return RowKey.methodName(benchmark);
    }
}
