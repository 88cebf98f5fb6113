package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.registry.Transports;
import java.time.Duration;
import java.util.List;

/** Creates experiments and plans for tests. */
public final class Plans {
    /** A preset that leaves all parameters to the benchmarks. */
    public static final Preset SIX_ROUNDS = new Preset(
            "test",
            List.of("roundtrip", "openloop", "throughput"),
            List.of(),
            false,
            Duration.ofMinutes(1),
            List.of(new SuiteSettings("", List.of(), List.of(), List.of(), List.of(), 6, Duration.ZERO, List.of())));

    private Plans() {}

    /** Returns settings for all suites, from comma-separated lists that may be empty. */
    public static SuiteSettings settings(
            String transports, String sizes, String rates, String impairments, String... jmh) {
        return new SuiteSettings(
                "", split(transports), split(sizes), split(rates), split(impairments), 0, Duration.ZERO, List.of(jmh));
    }

    /** Returns an experiment on this host, without variants and slices. */
    public static Experiment experiment(Preset preset, String suites, SuiteSettings selection) {
        return new Experiment(
                preset,
                split(suites),
                List.of(selection),
                List.of(PlannedVariant.DEFAULT),
                "",
                PlannedWorkload.NONE,
                1,
                new ServerLocation("process"),
                false,
                false);
    }

    /** Plans an experiment with the installed benchmarks and transports. */
    public static RunPlan plan(Preset preset, String suites, SuiteSettings selection) {
        return new RunPlanner(BenchmarkCatalog.installed(), variant -> Transports.installed())
                .plan(experiment(preset, suites, selection));
    }

    private static List<String> split(String values) {
        return values.isEmpty() ? List.of() : List.of(values.split(",", -1));
    }
}
