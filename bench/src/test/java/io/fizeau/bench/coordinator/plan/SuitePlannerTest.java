package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.plan.Plans.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SuitePlannerTest {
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
                    new FakeTransport("bytes", Availability.available(), Set.of(Guarantee.CROSSES_PROCESSES)),
                    new FakeTransport("near", Availability.available(), Set.of(Guarantee.KEEPS_BOUNDARIES))),
            List.of());

    SuitePlannerTest() {
        benchmarks.put(
                CLOSED,
                Map.of(
                        "transport",
                        List.of("near", "far", "bytes", "slow"),
                        "messageBytes",
                        List.of("32"),
                        "server",
                        List.of("process")));
        // In alphabetical order, like the catalog.
        benchmarks.put(
                OFFERED, Map.of("transport", List.of("fast"), "messageBytes", List.of("32"), "rate", List.of("10k")));
        benchmarks.put(
                ONE_WAY,
                Map.of(
                        "transport",
                        List.of("fast"),
                        "messageBytes",
                        List.of("32"),
                        "sends",
                        List.of("each", "batched")));
        // JMH lists parameters alphabetically, whereas the order of Map.of changes with each JVM.
        benchmarks.replaceAll((benchmark, params) -> new TreeMap<>(params));
    }

    @Test
    void shouldPlanTheDefaultTransportsAndReportThoseThatCannotBeMeasured() {
        SuitePlan plan = plan("", settings("", "", "", ""));

        assertThat(plan.rows())
                .map(PlannedRow::toString)
                .containsExactly(
                        "near roundtrip 32 B",
                        "slow roundtrip 32 B",
                        "fast openloop 32 B 10k/s",
                        "fast throughput 32 B sends=each",
                        "fast throughput 32 B sends=batched");
        assertThat(plan.skipped()).containsOnlyKeys("far", "bytes").containsEntry("far", "no wire");
        assertThat(plan.skipped().get("bytes")).contains("message boundaries");
        assertThat(plan.schedule().forkCount()).isEqualTo(5 * 6);
    }

    @Test
    void shouldPlanTheWholeCrossProductHoweverLongItTakes() {
        SuitePlan plan = plan("throughput", settings("fast,slow,near", "32,64,128,256", "", "", "-r", "3600s"));

        assertThat(plan.rows()).hasSize(3 * 4 * 2);
        assertThat(plan.schedule().estimatedDuration()).isBetween(Duration.ofHours(144), Duration.ofHours(145));
    }

    @Test
    void shouldRejectASizeThatFitsNoTransport() {
        assertRejected("", settings("fast", "32,4096", "", ""), "4096 B exceeds its max message size of 1024 B");
    }

    @Test
    void shouldTakeOtherParametersFromJmhArguments() {
        assertThat(plan("throughput", settings("fast", "", "", "", "-p", "sends=each"))
                        .rows())
                .singleElement()
                .satisfies(row ->
                        assertThat(row.params()).containsEntry("sends", "each").containsEntry("transport", "fast"));
    }

    @Test
    void shouldUseSelectedRates() {
        assertThat(plan("openloop", settings("fast", "", "5k,20k", "")).rows())
                .extracting(row -> row.params().get("rate"), PlannedRow::scenarioLabel)
                .containsExactly(tuple("5k", "openloop 32 B 5k/s"), tuple("20k", "openloop 32 B 20k/s"));
    }

    @Test
    void shouldRejectInvalidRate() {
        for (String rate : List.of("0", "-5", "fast", "2000M")) {
            assertThatThrownBy(() -> settings("fast", "", rate, ""))
                    .isInstanceOf(ExperimentException.class)
                    .hasMessageContaining("rate=");
        }
    }

    @Test
    void shouldRejectUnknownOrUnavailableSelections() {
        assertRejected("", settings("nope", "", "", ""), "fast, near, slow");
        assertRejected("", settings("far", "", "", ""), "no wire");
        assertRejected("", settings("fast,fast", "", "", ""), "twice");
        assertRejected("", settings("fast", "4096", "", ""), "4096");
        assertRejected("nope", settings("", "", "", ""), "roundtrip");
        assertRejected("", settings("", "", "", "", "-p", "nope=1"), "sends");
    }

    private void assertRejected(String suites, SuiteSettings selection, String expectedFragment) {
        assertThatThrownBy(() -> plan(suites, selection))
                .isInstanceOf(ExperimentException.class)
                .message()
                .contains(expectedFragment)
                .hasLineCount(1);
    }

    private SuitePlan plan(String suites, SuiteSettings selection) {
        return Plans.plan(
                Plans.experiment(Plans.SIX_ROUNDS, suites, selection),
                Plans.HOST,
                new BenchmarkCatalog(benchmarks),
                transports);
    }

    private record FakeTransport(String name, Availability available, Set<Guarantee> guaranteeSet)
            implements Transport {
        @Override
        public String description() {
            return "made up";
        }

        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.OTHER;
        }

        @Override
        public Guarantees guarantees(Settings settings) {
            return new Guarantees(guaranteeSet, 0, 1024, IoModel.POLLED);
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
