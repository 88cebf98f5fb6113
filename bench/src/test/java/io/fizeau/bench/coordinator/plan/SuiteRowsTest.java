package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.plan.Plans.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rows that depend on the traits of a suite, with the installed benchmarks and transports. */
class SuiteRowsTest {
    @Test
    void shouldApplyTcpSettingsOnlyToTcpOverALink() {
        SuitePlan plan = plan(
                "roundtrip",
                settings(
                        "tcp-nio,aeron-udp",
                        "32",
                        "",
                        "none,loss=2%",
                        "-p",
                        "congestion=reno,bbr",
                        "-p",
                        "rtoMin=5ms"));

        assertThat(plan.rows())
                .map(PlannedRow::toString)
                .containsExactly(
                        "tcp-nio roundtrip 32 B congestion=reno rtoMin=5ms",
                        "tcp-nio roundtrip 32 B congestion=bbr rtoMin=5ms",
                        "tcp-nio roundtrip 32 B loss=2% congestion=reno rtoMin=5ms",
                        "tcp-nio roundtrip 32 B loss=2% congestion=bbr rtoMin=5ms",
                        "aeron-udp roundtrip 32 B",
                        "aeron-udp roundtrip 32 B loss=2%");
    }

    static Stream<String> suitesOverALink() {
        return Suites.labels(suite -> suite.linkUse() != LinkUse.REPLACED).stream()
                .filter(label -> BenchmarkCatalog.installed().find(label).stream()
                        .allMatch(benchmark ->
                                BenchmarkCatalog.installed().params(benchmark).containsKey("server")
                                        || Suites.forPlanning(benchmark).topology() == Topology.CLUSTER));
    }

    @ParameterizedTest
    @MethodSource("suitesOverALink")
    void shouldSetTheSameCongestionControlInEverySuite(String suite) {
        String link = "delay=10ms:rate=20mbit";
        assertThat(plan(suite, settings("tcp-nio+crc32c", "", "", link)).rows())
                .map(row -> row.params().get("congestion"))
                .containsOnly("cubic");
        assertThat(plan(suite, settings("tcp-nio+crc32c", "", "", link, "-p", "congestion=bbr"))
                        .rows())
                .map(row -> row.params().get("congestion"))
                .containsOnly("bbr");
    }

    @ParameterizedTest
    @ValueSource(strings = {"competing", "throughput", "openloop"})
    void shouldMeasureLongerOnALongLinkUnlessTheUserSetsTheTime(String suite) {
        String links = "delay=1ms:rate=50mbit,delay=200ms:rate=50mbit:queue=1m";
        assertThat(measurementSeconds(plan(suite, settings("tcp-nio", "32", "", links))))
                .hasSize(2)
                .isSorted();
        assertThat(measurementSeconds(plan(suite, settings("tcp-nio", "32", "", links, "-r", "2s"))))
                .containsExactly(2L);
    }

    private static List<Long> measurementSeconds(SuitePlan plan) {
        return plan.rows().stream()
                .map(row -> plan.timing(row).measurementTime().toSeconds())
                .distinct()
                .toList();
    }

    @Test
    void shouldPlanOnlyOpenLoopForUnreliableTransport() {
        SuitePlan plan = plan("roundtrip,openloop", settings("udp,tcp-nio", "32", "", "loss=2%:delay=1ms"));

        assertThat(plan.rows())
                .filteredOn(row -> TransportRows.transport(row).equals("udp"))
                .singleElement()
                .satisfies(row -> assertThat(row.scenarioLabel()).startsWith("openloop"));
        assertThat(plan.skipped().get("udp")).contains("guaranteed delivery");
        assertThat(plan("roundtrip", settings("udp", "32", "", "delay=1ms")).rows())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"roundtrip", "openloop", "throughput"})
    void shouldChangeOnlyTheLinkAndTheRateOfAnImpairedRow(String suite) {
        Map<String, String> plain =
                plan(suite, settings("tcp-nio", "", "", "")).rows().get(0).params();
        Map<String, String> impaired = plan(suite, settings("tcp-nio", "", "", "loss=1%"))
                .rows()
                .get(0)
                .params();

        assertThat(plain).doesNotContainKeys("impair", "congestion", "rtoMin", "maxExtension");
        assertThat(impaired).containsKeys("impair", "congestion", "rtoMin");
        assertThat(plain)
                .allSatisfy(
                        (name, value) -> assertThat(impaired).containsEntry(name, name.equals("rate") ? "500" : value));
    }

    @Test
    void shouldRejectTransportThatCrossesNoNetwork() {
        assertThatThrownBy(() -> plan("openloop", settings("inproc", "", "", "loss=1%")))
                .isInstanceOf(ExperimentException.class)
                .hasMessageContaining("never cross a network");
    }

    @Test
    void shouldMeasureEachUnsecuredBaselineOnce() {
        String transports = "tcp-nio+crc32c,tcp-nio+deflate,tcp-nio,tcp-nio?noDelay=false+crc32c";

        assertThat(plan("SecurityBenchmark.closed", settings(transports, "32", "", ""))
                        .rows())
                .extracting(TransportRows::transport)
                .containsExactly(
                        "tcp-nio",
                        "tcp-nio+crc32c",
                        "tcp-nio+deflate",
                        "tcp-nio?noDelay=false",
                        "tcp-nio?noDelay=false+crc32c");
    }

    @Test
    void shouldNotTakeALabelForTheNameOfAPackageOrMethod() {
        for (String label : Suites.labels(any -> true)) {
            assertThat(BenchmarkCatalog.installed().find(label))
                    .map(benchmark -> Suites.forPlanning(benchmark).label())
                    .containsOnly(label);
        }
    }

    private static SuitePlan plan(String suites, SuiteSettings selection) {
        return Plans.plan(Plans.SIX_ROUNDS, suites, selection);
    }
}
