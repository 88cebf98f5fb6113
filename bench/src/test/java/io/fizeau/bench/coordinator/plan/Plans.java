package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SIZES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.Preset;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Availability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Creates experiments and plans for tests. */
public final class Plans {
    /** A preset that leaves all parameters to the benchmarks. Under this name, it inherits nothing. */
    public static final Preset SIX_ROUNDS = new Preset(
            Presets.QUICK,
            List.of("roundtrip", "openloop", "throughput"),
            List.of(),
            false,
            Duration.ofMinutes(1),
            List.of(new SuiteSettings("", List.of(), List.of(), List.of(), List.of(), 6, Duration.ZERO, List.of())));

    /** A single host that has every link emulator. */
    public static final HostCapabilities HOST =
            new HostCapabilities(link -> Availability.available(), Availability::available, () -> true, List.of(), "");

    private Plans() {}

    /** Returns settings for all suites, from comma-separated lists that may be empty. */
    public static SuiteSettings settings(
            String transports, String sizes, String rates, String impairments, String... jmh) {
        return new SuiteSettings(
                "", split(transports), split(sizes), split(rates), split(impairments), 0, Duration.ZERO, List.of(jmh));
    }

    /** Returns an experiment on this host, without variants and slices. */
    public static Experiment experiment(Preset preset, String suites, SuiteSettings selection) {
        return Experiment.ofSuites()
                .with(PRESET, Optional.of(preset))
                .with(SUITES, split(suites))
                .with(TRANSPORTS, selection.transports())
                .with(SIZES, selection.sizes())
                .with(RATES, selection.rates())
                .with(IMPAIR, selection.impairments())
                .with(SEED, 1L)
                .with(NO_SLICES, true)
                .withJmh(selection.jmh());
    }

    /** Plans an experiment with the installed benchmarks and transports. */
    public static SuitePlan plan(Preset preset, String suites, SuiteSettings selection) {
        return plan(experiment(preset, suites, selection), HOST);
    }

    public static SuitePlan plan(Experiment experiment, HostCapabilities host) {
        return plan(experiment, host, BenchmarkCatalog.installed(), Transports.installed());
    }

    static SuitePlan plan(
            Experiment experiment, HostCapabilities host, BenchmarkCatalog catalog, Transports transports) {
        SuitePlanner planner = new SuitePlanner(catalog, variant -> transports, PlannedWorkload.NONE);
        return (SuitePlan) Planner.plan(experiment, planner, host).rows();
    }

    private static List<String> split(String values) {
        return values.isEmpty() ? List.of() : List.of(values.split(",", -1));
    }
}
