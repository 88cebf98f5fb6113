package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BASELINE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WARMUP;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.Preset;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.suite.Suites;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an experiment asks of the suites, in the same terms for a run and a sweep. Immutable.
 *
 * @param preset the defaults for whatever the user did not select.
 * @param suites suite labels, or {@code Class} or {@code Class.method} of a benchmark; empty to use the preset's.
 * @param selections the user's settings: first those of all suites, then those of single suites, which override them.
 * @param variants the compared variants, or a single unnamed variant.
 * @param baseline the name of the baseline variant or, in a run without variants, a value of the compared parameter;
 *     empty to use the first variant or value.
 * @param workload the trace and the sample payload.
 * @param link the link emulator that the user selected, or empty.
 * @param path the path of the rows that have no emulated link.
 * @param isSweep whether the rows are the first steps of a rate search.
 * @param isSliced whether the compared forks are interleaved in time slices where possible.
 * @param isRemote whether the experiment will run on other hosts. If so, the planner ignores the capabilities of this
 *     host.
 */
record SuiteRequest(
        Preset preset,
        List<String> suites,
        List<SuiteSettings> selections,
        List<PlannedVariant> variants,
        String baseline,
        PlannedWorkload workload,

        ServerLocation server,
        String link,
        NetworkPath path,
        boolean isSweep,
        boolean isSliced,
        boolean isRemote,
        HostCapabilities host) {
    /** Throws an {@link ExperimentException} if two values conflict. */
    SuiteRequest {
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

    static SuiteRequest of(
            final Experiment experiment,
            final RoundPolicy policy,
            final HostCapabilities host,
            final PlannedWorkload workload,
            final PerLinkResolver links) {
        final boolean isSweep = experiment.kind() == ExperimentKind.SWEEP;
        final SweepRequest sweep = new SweepRequest(experiment);
        if (isSweep) {
            sweep.checkJmh();
        }
        final List<SuiteSettings> selections = new ArrayList<>();
        selections.add(new SuiteSettings(
                "",
                experiment.get(TRANSPORTS),
                experiment.get(SIZES),
                workload.rates(isSweep ? List.of(sweep.initialRate()) : experiment.get(RATES), experiment.get(SPEED)),
                experiment.get(IMPAIR),
                policy.rounds(),
                experiment.get(WARMUP),
                jmh(experiment)));
        selections.addAll(links.resolveEach(experiment.perSuite()));
        return new SuiteRequest(
                experiment.preset(),
                isSweep ? List.of(sweep.suite()) : experiment.get(SUITES),
                selections,
                experiment.variants(),
                experiment.get(BASELINE),
                workload,
                new ServerLocation(experiment.get(SERVER), host.hostManifests()),
                experiment.get(LINK),
                experiment.path(),
                isSweep,
                policy.isSliced(),
                experiment.isRemote(),
                host);
    }

    /** Returns the JMH options that all suites share, with the keys that set parameters. */
    private static List<String> jmh(final Experiment experiment) {
        for (final ExperimentKey<?> key : ExperimentKeys.PARAMETERS) {
            key.rejectIf(
                    experiment.has(key) && JmhArguments.params(experiment.jmh()).containsKey(key.name()),
                    "cannot be combined with -p " + key.name());
        }
        return Stream.concat(experiment.jmh().stream(), experiment.parametersAsJmh().stream())
                .toList();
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
    boolean hasVariants() {
        return variants.get(0).isNamed();
    }

    /** Returns whether client and server run on the hosts of {@code --hosts} or {@code --slurm}. */
    boolean usesHosts() {
        return isRemote || !server.hosts().isEmpty();
    }

    /** Returns the selected suites, or else the preset's. */
    List<String> suitesOrDefaults() {
        if (!suites.isEmpty()) {
            return suites;
        }
        if (usesHosts() && Presets.isBuiltIn(preset)) {
            final List<String> emulated = Suites.labels(suite -> suite.linkUse().isRequired());
            return preset.suites().stream()
                    .filter(suite -> !emulated.contains(suite))
                    .toList();
        }
        return selections.get(0).impairments().isEmpty() ? preset.suites() : preset.impairedSuites();
    }

    /** Returns whether only the preset asks for a benchmark's emulated link. The run then omits what no link can carry. */
    boolean isLinkDispensable(final SelectedBenchmark benchmark) {
        return suites.isEmpty()
                && !usesHosts()
                && benchmark.linkUse().isRequired()
                && benchmark.impairmentSelection().isEmpty();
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
