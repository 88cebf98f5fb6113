package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RunPlannerTest {
    private static final String CLOSED = "x.RoundTripBenchmark.closed";
    private static final String ONE_WAY = "x.ThroughputBenchmark.oneWay";
    private static final String OFFERED = "io.fizeau.bench.suite.OpenLoopBenchmark.offered";

    private final Map<String, Map<String, List<String>>> benchmarks = new LinkedHashMap<>();
    private final Transports transports = Transports.of(
            List.of(
                    new FakeTransport(
                            "slow",
                            Availability.available(),
                            Set.of(Guarantee.CROSSES_PROCESSES, Guarantee.KEEPS_BOUNDARIES)),
                    new FakeTransport(
                            "fast",
                            Availability.available(),
                            Set.of(Guarantee.CROSSES_PROCESSES, Guarantee.KEEPS_BOUNDARIES)),
                    new FakeTransport(
                            "far",
                            Availability.unavailable("no wire"),
                            Set.of(Guarantee.CROSSES_PROCESSES, Guarantee.KEEPS_BOUNDARIES)),
                    new FakeTransport("near", Availability.available(), Set.of(Guarantee.KEEPS_BOUNDARIES))),
            List.of());

    RunPlannerTest() {
        benchmarks.put(
                CLOSED,
                Map.of("transport", List.of("fast"), "messageBytes", List.of("32"), "server", List.of("process")));
        // In alphabetical order, like the catalog.
        benchmarks.put(
                OFFERED,
                new TreeMap<>(
                        Map.of("transport", List.of("fast"), "messageBytes", List.of("32"), "rate", List.of("10k"))));
        benchmarks.put(
                ONE_WAY,
                Map.of(
                        "transport",
                        List.of("fast"),
                        "messageBytes",
                        List.of("32"),
                        "sends",
                        List.of("each", "batched")));
    }

    @Test
    void shouldPlanAvailableTransportsAndReportSkippedOnes() {
        RunPlan plan = plan(experiment(Profile.QUICK, List.of(), List.of()));

        assertThat(plan.transports()).map(transport -> transport.spec().text()).containsExactly("near", "fast", "slow");
        assertThat(plan.skipped()).containsExactly(Map.entry("far", "no wire"));
        assertThat(plan.rows()).as("the noise floor has only latency rows").hasSize(2 + 2 * 3);
        assertThat(plan.forkCount()).isEqualTo(2 * 2 + 2 * 6 + 2 * 6 + 2 * 2);
    }

    @Test
    void shouldCompareTwoTransportsEvenIfTheyExceedTheBudget() {
        RunPlan plan = plan(experiment(Profile.QUICK, List.of(), List.of(32, 64, 128, 256), List.of(), List.of(), 0));

        assertThat(plan.estimatedDuration()).isGreaterThan(Profile.QUICK.budget());
        assertThat(plan.hasComparison()).isTrue();
    }

    @Test
    void shouldRejectASizeThatFitsNoTransport() {
        assertRejected(
                experiment(Profile.QUICK, List.of("fast"), List.of(32, 4096)),
                "4096 B exceeds its max message size of 1024 B");
    }

    @Test
    void shouldSkipTransportWithoutMessageBoundaries() {
        Transports bytes = Transports.of(
                List.of(
                        new FakeTransport("bytes", Availability.available(), Set.of(Guarantee.CROSSES_PROCESSES)),
                        new FakeTransport(
                                "fast",
                                Availability.available(),
                                Set.of(Guarantee.CROSSES_PROCESSES, Guarantee.KEEPS_BOUNDARIES))),
                List.of());
        RunPlan plan = Plans.planner(new BenchmarkCatalog(benchmarks), bytes)
                .plan(experiment(Profile.QUICK, List.of(), List.of()));

        assertThat(plan.transports()).map(transport -> transport.spec().text()).containsExactly("fast");
        assertThat(plan.skipped().get("bytes")).contains("message boundaries");
    }

    @Test
    void shouldTakeOtherParametersFromJmhArguments() {
        RunPlan plan = plan(experiment(
                Profile.QUICK, List.of("fast"), List.of(), List.of(), List.of("throughput"), 2, "-p", "sends=each"));

        assertThat(plan.rows())
                .singleElement()
                .satisfies(row ->
                        assertThat(row.params()).containsEntry("sends", "each").containsEntry("transport", "fast"));
    }

    @Test
    void shouldUseSelectedRates() {
        RunPlan plan = plan(
                experiment(Profile.QUICK, List.of("fast"), List.of(), List.of("5k", "20k"), List.of("openloop"), 2));

        assertThat(plan.rows())
                .extracting(row -> row.params().get("rate"), PlannedRow::scenarioLabel)
                .containsExactly(tuple("5k", "offered 32 B 5k/s"), tuple("20k", "offered 32 B 20k/s"));
    }

    @Test
    void shouldRejectInvalidRate() {
        for (String rate : List.of("0", "-5", "fast", "2000M")) {
            assertThatThrownBy(() -> experiment(
                            Profile.QUICK, List.of("fast"), List.of(), List.of(rate), List.of("openloop"), 2))
                    .isInstanceOf(ExperimentException.class)
                    .hasMessageContaining("rate=");
        }
    }

    @Test
    void shouldRejectUnknownOrUnavailableSelections() {
        assertRejected(experiment(Profile.QUICK, List.of("nope"), List.of()), "fast, near, slow");
        assertRejected(experiment(Profile.QUICK, List.of("far"), List.of()), "no wire");
        assertRejected(experiment(Profile.QUICK, List.of("fast", "fast"), List.of()), "twice");
        assertRejected(experiment(Profile.QUICK, List.of("fast"), List.of(4096)), "4096");
        assertRejected(experiment(Profile.QUICK, List.of(), List.of(), List.of(), List.of("nope"), 0), "roundtrip");
        assertRejected(
                experiment(Profile.QUICK, List.of(), List.of(), List.of(), List.of(), 0, "-p", "nope=1"), "sends");
    }

    private void assertRejected(Experiment experiment, String expectedFragment) {
        assertThatThrownBy(() -> plan(experiment))
                .isInstanceOf(ExperimentException.class)
                .message()
                .contains(expectedFragment)
                .hasLineCount(1);
    }

    private RunPlan plan(Experiment experiment) {
        return Plans.planner(new BenchmarkCatalog(benchmarks), transports).plan(experiment);
    }

    private static Experiment experiment(Profile profile, List<String> specs, List<Integer> sizes) {
        return experiment(profile, specs, sizes, List.of(), List.of(), 0);
    }

    private static Experiment experiment(
            Profile profile,
            List<String> specs,
            List<Integer> sizes,
            List<String> rates,
            List<String> suites,
            int rounds,
            String... jmh) {
        return Plans.experiment(
                profile,
                specs,
                sizes,
                rates,
                suites,
                List.of(),
                rounds,
                1,
                new ServerLocation("process"),
                JmhArguments.parse(List.of(jmh)));
    }

    private record FakeTransport(String name, Availability available, Set<Guarantee> guaranteeSet)
            implements Transport {
        @Override
        public String description() {
            return "made up";
        }

        @Override
        public Guarantees guarantees(Settings settings) {
            return new Guarantees(guaranteeSet, 0, 1024);
        }

        @Override
        public ThreadingSupport threadingSupport(Settings settings) {
            return ThreadingSupport.BOTH;
        }

        @Override
        public Availability availability(Settings settings) {
            return available;
        }

        @Override
        public Address loopbackAddress(Settings settings) {
            return HostPort.loopback();
        }

        @Override
        public Node open(Settings settings, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }
}
