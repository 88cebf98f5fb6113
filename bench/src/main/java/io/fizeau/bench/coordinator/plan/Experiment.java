package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.suite.SizeClass;
import java.util.List;
import java.util.stream.Stream;

/**
 * The definition of a run: the variants to compare, and the scenarios in which all of them are measured. Immutable.
 *
 * @param preset the defaults for whatever the user did not select.
 * @param suites suite labels, or {@code Class} or {@code Class.method} of a benchmark; empty to use the preset's.
 * @param selections the user's settings: first those of all suites, then those of single suites, which override them.
 * @param variants the compared variants, or a single unnamed variant.
 * @param baseline the name of the baseline variant or, in a run without variants, a value of the compared parameter;
 *     empty to use the first variant or value.
 * @param workload the trace and the sample payload.
 * @param seed the random seed for the fork order.
 * @param isSliced whether the compared forks are interleaved in time slices where possible.
 * @param isRemote whether the experiment will run on other hosts. If so, the planner ignores the capabilities of this
 *     host.
 */
public record Experiment(
        Preset preset,
        List<String> suites,
        List<SuiteSettings> selections,
        List<PlannedVariant> variants,
        String baseline,
        PlannedWorkload workload,
        long seed,
        ServerLocation server,
        boolean isSliced,
        boolean isRemote) {
    /** Throws an {@link ExperimentException} if two values conflict. */
    public Experiment {
        suites = List.copyOf(suites);
        selections = List.copyOf(selections);
        variants = List.copyOf(variants);
        for (final SuiteSettings selection : selections) {
            checkVariants(variants, selection);
            if (workload.hasTrace() && !selection.sizes().isEmpty()) {
                throw new ExperimentException(
                        selection.key("sizes"), "--sizes cannot be combined with --replay: the trace sets the sizes");
            }
        }
    }

    private static void checkVariants(final List<PlannedVariant> variants, final SuiteSettings selection) {
        if (variants.stream().allMatch(variant -> variant.transport().isEmpty())) {
            return;
        }
        for (final PlannedVariant variant : variants) {
            if (variant.transport().isEmpty()) {
                throw new ExperimentException(
                        variant.key("transport"),
                        "variant " + variant.name() + " has no transport: set it in all variants or in none");
            }
        }
        if (!selection.transports().isEmpty()) {
            throw new ExperimentException(
                    selection.key("transports"),
                    "--transports cannot be combined with variants that set the transport");
        }
    }

    /** Returns whether the run compares variants, and not the values of a suite's parameter. */
    public boolean hasVariants() {
        return variants.get(0).isNamed();
    }

    /** Returns whether client and server run on the hosts of {@code --hosts} or {@code --slurm}. */
    public boolean usesHosts() {
        return isRemote || !server.hosts().isEmpty();
    }

    /** Returns the size classes that have their own metrics in at least one scenario. */
    public List<SizeClass> reportedClasses() {
        return allSettings()
                .flatMap(settings -> workload.withDistributionsOf(settings.sizes()).sizes().stream())
                .flatMap(sizes -> sizes.bounds().reportedClasses().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the selected suites, or else the preset's. */
    List<String> suitesOrDefaults() {
        if (!suites.isEmpty()) {
            return suites;
        }
        return selections.get(0).impairments().isEmpty() ? preset.suites() : preset.impairedSuites();
    }

    /** Returns the preset's settings, followed by the user's, which override them. */
    Stream<SuiteSettings> allSettings() {
        return Stream.concat(preset.settings().stream(), selections.stream());
    }

    /** Returns the impairments of a benchmark. Between hosts, the real network takes the place of the preset's. */
    List<String> impairments(final SelectedBenchmark benchmark) {
        return usesHosts() && benchmark.impairmentSelection().isEmpty()
                ? List.of()
                : benchmark.settings().impairments();
    }
}
