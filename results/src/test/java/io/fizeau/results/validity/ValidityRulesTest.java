package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidityRulesTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning").transport("aeron-udp", "spinning");
    }

    @Test
    void shouldHaveNoFindingsForCompleteRow() {
        builder.closed(0, "tcp-nio", 8000).closed(1, "tcp-nio", 8000);
        assertThat(firstRowValidity()).isEqualTo(new Validity(List.of()));
    }

    @ParameterizedTest
    @CsvSource({"10, 4570, true", "10, 41000, false", "0, 0, false"})
    void shouldReportFlushesFarBelowTheBatchSize(double batches, double bytes, boolean isReported) {
        builder.customMetrics(
                        0,
                        "ThroughputBenchmark.oneWay",
                        Map.of("transport", "tcp-nio", "messageBytes", "32"),
                        1e6,
                        Map.of("transport:batches", batches, "transport:batchedBytes", bytes))
                .note("clientBatchBytes", "8192");
        assertThat(firstRowValidity().findings())
                .filteredOn(finding -> finding.kind().equals(FindingKind.SHORT_BATCHES))
                .hasSize(isReported ? 1 : 0)
                .allMatch(finding -> finding.text().startsWith("457 B per flush, not the batch of 8 KiB"));
    }

    @Test
    void shouldNameFailedForksWithTheirReasonsOnce() {
        builder.closed(0, "tcp-nio", 8000)
                .failed(1, RunFolderBuilder.CLOSED, "tcp-nio", "peer closed")
                .failed(2, RunFolderBuilder.CLOSED, "tcp-nio", "peer closed");
        assertThat(firstRowValidity().reasons()).containsExactly("2 of 3 forks failed: peer closed");
    }

    @Test
    void shouldWarnOnceHalfOfTheForksHadNotSettled() {
        addWarmUp(0, "warmup:jit", 0.01);
        addWarmUp(1, "warmup:jit", 0.3);
        addWarmUp(2, "warmup:timedOut", 0);
        assertThat(firstRowValidity().findings()).isEmpty();

        addWarmUp(3, "warmup:timedOut", 1);
        assertOnlyFinding(
                FindingKind.WARM_UP_UNSETTLED,
                FindingSeverity.WARNING,
                "warm-up had not settled; warm up longer with '-- -wi 10 -w 3s'");
    }

    private void addWarmUp(final int round, final String label, final double value) {
        builder.fork(
                round,
                RunFolderBuilder.ONE_WAY,
                Map.of("transport", "tcp-nio"),
                "thrpt",
                "{\"score\": 1, \"scoreUnit\": \"ops/s\", \"rawData\": [[1]]}",
                "{\"%s\": {\"score\": %s, \"scoreUnit\": \"fraction\", \"rawData\": [[%s]]}}"
                        .formatted(label, value, value));
    }

    @Test
    void shouldWarnOfIterationsWithoutScore() {
        builder.closed(0, "tcp-nio", "32", "[[8000, 2000]]", "[]", "[[8000, 2000]]");
        assertThat(firstRowValidity().reasons()).isEmpty();
        assertThat(firstRowValidity().warnings()).containsExactly("1 of 3 iterations have no score and are excluded");
    }

    @ParameterizedTest
    @CsvSource({
        "6, 4, 0, 0, true",
        "5, 4, 0, 0, false",
        "6, 3, 0, 0, false",
        "1, 4, 5000, 0, true",
        "1, 4, 3000, 0, false",
        "1, 4, 0, 1, true",
        "1, 3, 0, 1, false"
    })
    void shouldCompareTheTimesOfAForkWithWhatItsRowRequires(
            long warmUp, long measurement, double adaptiveMs, double linkFull, boolean isValid) {
        // Every iteration repeats the evidence of the warm-up.
        String metric = "\"%s\": {\"score\": %2$s, \"scoreUnit\": \"ms\", \"rawData\": [[%2$s, %2$s]]}";
        builder.fork(
                0,
                RunFolderBuilder.ONE_WAY,
                Map.of("transport", "tcp-nio"),
                "thrpt",
                "{\"score\": 1000, \"scoreUnit\": \"ops/s\", \"rawData\": [[1000, 1000]]}",
                '{' + metric.formatted(WarmUpMetrics.TIME, adaptiveMs) + ", "
                        + metric.formatted(WarmUpMetrics.LINK_FULL, linkFull) + '}');
        new PlannedTimes(
                        Duration.ofSeconds(warmUp),
                        Duration.ZERO,
                        Duration.ofSeconds(measurement),
                        Duration.ZERO,
                        Duration.ofMillis(5_500),
                        Duration.ofSeconds(4))
                .note()
                .forEach((note, text) -> builder.note(note.name(), text));

        assertThat(firstRowValidity().reasons())
                .isEqualTo(
                        isValid
                                ? List.of()
                                : List.of(
                                        "too short for its steady state: use '-- -w 6s -r 4s' in place of any --duration"));
    }

    @Test
    void shouldReportMissingRounds() {
        builder.closed(0, "tcp-nio", 8000)
                .closed(0, "aeron-udp", "32", "[[7000, 2000]]")
                .closed(1, "aeron-udp", "32", "[[7000, 2000]]")
                .closed(2, "aeron-udp", "32", "[[7000, 2000]]");
        assertThat(firstRowValidity().reasons()).containsExactly("2 forks missing: no fork in round 2, 3");
    }

    @Test
    void shouldAcceptSuiteThatRunsInFewerRounds() {
        builder.closed(0, "tcp-nio", 8000).closed(1, "tcp-nio", 8000).oneWay(0, "tcp-nio", "batched", 1e6);
        final Run run = read();
        assertThat(run.rows()).hasSize(2).allMatch(row -> Validity.of(run, row).isValid());
    }

    @Test
    void shouldNotInvalidateARunThatStoppedEarly() {
        builder.incomplete("interrupted")
                .closed(0, "tcp-nio", 8000)
                .closed(1, "tcp-nio", 8000)
                .rounds(6, 2);
        assertThat(firstRowValidity().reasons()).isEmpty();
    }

    @Test
    void shouldInvalidateRowIfRateWasNotReached() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 9_940, 0, 9_000, 30_000);
        assertThat(firstRowValidity().reasons()).singleElement().asString().startsWith("saturated");
    }

    @Test
    void shouldNotCountBacklogDrainedAfterwardsAsRateReached() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 30_000, 1_000, 400);
        assertThat(firstRowValidity().reasons()).singleElement().asString().startsWith("saturated");
    }

    @Test
    void shouldAttributeScheduleLagToLoadGenerator() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 100_000, 70_000);
        assertThat(firstRowValidity().warnings()).singleElement().asString().contains("schedule lag", "70.0 us at p99");
    }

    @Test
    void shouldNotBlameScheduleLagThatCannotExplainTheTail() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 100_000, 30_000);
        assertThat(firstRowValidity().findings()).isEmpty();
    }

    @Test
    void shouldIgnoreNegligibleScheduleLag() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 12_000, 9_000);
        assertThat(firstRowValidity().findings()).isEmpty();
    }

    @Test
    void shouldOnlyWarnIfOneForkInFourIsAffected() {
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 9_000, 0, 9_000, 30_000)
                .openLoop(1, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 30_000)
                .openLoop(2, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 30_000)
                .openLoop(3, "tcp-nio", "10k", 10_000, 10_000, 0, 9_000, 30_000);
        assertThat(firstRowValidity().reasons()).isEmpty();
        assertThat(firstRowValidity().warnings()).singleElement().asString().contains("1 of 4 forks");
    }

    @Test
    void shouldInvalidateReliableTransportThatMissedDeadline() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning", "reliable");
        builder.openLoop(0, "tcp-nio", "10k", 10_000, 9_999, 1, 9_000, 30_000);
        assertThat(firstRowValidity().reasons()).containsExactly("1 message without a response before the deadline");
    }

    @Test
    void shouldInvalidateTransportThatDidNotPassTck() {
        builder.tck(0, "FAILED", "shouldKeepOrder").closed(0, "tcp-nio", 8000);
        assertThat(firstRowValidity().reasons()).containsExactly("conformance tests failed: shouldKeepOrder");
        builder.tck(0, "NOT_RUN", "--no-check");
        assertThat(firstRowValidity().reasons()).containsExactly("conformance tests not run: --no-check");
    }

    @Test
    void shouldInvalidateTransportMissingFromManifest() {
        builder.closed(0, "other", 8000);
        assertThat(firstRowValidity().reasons()).containsExactly("the manifest does not list this transport");
    }

    @Test
    void shouldReportWhyTransportIsUnavailable() {
        builder.unavailable(0, "no room in /dev/shm").failed(0, RunFolderBuilder.CLOSED, "tcp-nio", "");
        assertThat(firstRowValidity().reasons())
                .containsExactly("transport unavailable: no room in /dev/shm", "1 of 1 fork failed: no reason given");
    }

    @Test
    void shouldInvalidateForkWithoutSamples() {
        builder.closed(0, "tcp-nio", "32", "[]", "[]");
        assertThat(firstRowValidity().reasons()).containsExactly("no samples in 1 of 1 fork: measure longer");
        builder.oneWay(0, "tcp-nio", "each", 0, 0).oneWay(1, "tcp-nio", "each", 1, 2);
        final Run run = read();
        assertThat(Validity.of(run, run.rows().get(1)).reasons())
                .containsExactly("no samples in 1 of 2 forks: measure longer");
    }

    @Test
    void shouldInvalidateMessageLossOnlyForReliableTransport() {
        final String lost = "{\"lost\": {\"score\": 3, \"scoreUnit\": \"#\", \"rawData\": [[1, 2, \"NaN\"]]}}";
        final String primary = "{\"score\": 1, \"scoreUnit\": \"ops/s\", \"rawData\": [[5]]}";
        builder.transport("tcp-lossless", "spinning", "reliable")
                .fork(0, RunFolderBuilder.ONE_WAY, Map.of("transport", "tcp-nio"), "thrpt", primary, lost)
                .fork(0, RunFolderBuilder.ONE_WAY, Map.of("transport", "tcp-lossless"), "thrpt", primary, lost);
        assertOnlyFinding(FindingKind.DELIVERY_FAULT, FindingSeverity.WARNING, "3 messages lost");
        final Run run = read();
        assertThat(Validity.of(run, run.rows().get(1)).reasons()).containsExactly("3 messages lost");
    }

    @Test
    void shouldOnlyWarnOfOneFailedForkAmongMany() {
        for (int round = 0; round < 4; round++) {
            builder.closed(round, "tcp-nio", 8000);
        }
        builder.failed(4, RunFolderBuilder.CLOSED, "tcp-nio", "peer closed");
        assertOnlyFinding(FindingKind.FORKS_MISSING, FindingSeverity.WARNING, "1 of 5 forks failed: peer closed");
    }

    @Test
    void shouldInvalidateARowWithOneSafetyViolationAmongManyForks() {
        for (int round = 0; round < 4; round++) {
            builder.closed(round, "tcp-nio", 8000);
        }
        builder.failed(4, RunFolderBuilder.CLOSED, "tcp-nio", "failed")
                .finding(new ForkFinding("UNSAFE", ForkImpact.VIOLATION, "unsafe", "lost write"));
        assertThat(firstRowValidity().reasons()).containsExactly("lost write");
    }

    @ParameterizedTest
    @CsvSource({"WARNING, 4, true", "DISTORTION, 1, true", "DISTORTION, 2, false", "CENSORED, 1, false"})
    void shouldWeighAReportedFindingByItsImpactAndItsForks(ForkImpact impact, int affectedCount, boolean isValid) {
        for (int round = 0; round < 4; round++) {
            builder.closed(round, "tcp-nio", 8000);
            if (round < affectedCount) {
                builder.finding(new ForkFinding("ODD", impact, "odd", "{odd} $1"));
            }
        }

        assertThat(firstRowValidity().isValid()).isEqualTo(isValid);
        assertThat(firstRowValidity().findings())
                .map(Finding::text)
                .contains("{odd} $1 (" + affectedCount + " of 4 forks)");
    }

    @Test
    void shouldNotRequireManifestForPlainJmhFile() throws IOException {
        final Path file = Files.writeString(temp.resolve("r.json"), """
                [{"benchmark": "a.B.c", "mode": "avgt", "params": {"transport": "x"},
                  "primaryMetric": {"score": 2.0, "scoreUnit": "us/op", "rawData": [[1.0]]}}]""");
        final Run run = RunReader.read(file);
        assertThat(Validity.of(run, run.rows().get(0)).isValid()).isTrue();
    }

    @Test
    void shouldInvalidateARowWhoseClientAndServerRanOnDifferentJvms() {
        builder.closed(0, "tcp-nio", 8000).note("clientJvm", "17.0.15 G1").note("serverJvm", "17.0.15 G1");
        builder.closed(1, "tcp-nio", 8000).note("clientJvm", "17.0.15 G1");
        assertThat(firstRowValidity().findings()).isEmpty();

        builder.closed(2, "tcp-nio", 8000).note("clientJvm", "17.0.15 G1").note("serverJvm", "17.0.15 Serial");
        assertOnlyFinding(
                FindingKind.JVM_MISMATCH,
                FindingSeverity.INVALID,
                "client and server ran on different JVMs: 17.0.15 G1 and 17.0.15 Serial; give both the same JDK and options");
    }

    @Test
    void shouldExposeKindSeverityAndValuesAsJson() {
        builder.failed(0, RunFolderBuilder.CLOSED, "tcp-nio", "$1 {forks}");
        assertThat(firstRowValidity().fields())
                .hasToString("{\"valid\":false,\"findings\":[{\"kind\":\"FORKS_MISSING\",\"severity\":\"INVALID\","
                        + "\"values\":{\"failed\":1,\"forks\":1,\"reason\":\"$1 {forks}\"},"
                        + "\"text\":\"1 of 1 fork failed: $1 {forks}\"}]}");
    }

    @Test
    void shouldNotMergeDifferentFindingsOfOneKindInTheNotes() {
        addOpenLoop("tcp-nio", "messages:duplicated");
        addOpenLoop("aeron-udp", "messages:reordered");

        assertThat(RunResults.read(builder.write()).summaryText())
                .containsPattern(" tcp-nio[^,:\\n]*: 3 messages duplicated\\.")
                .containsPattern(" aeron-udp[^,:\\n]*: 3 messages out of order\\.");
    }

    @Test
    void shouldNotWarnThatAReliableUnorderedTransportReorders() {
        builder.transport("http2", "spinning", "reliable");
        addOpenLoop("http2", "messages:reordered");

        assertThat(RunResults.read(builder.write()).summaryText())
                .contains("http2")
                .doesNotContain("out of order");
    }

    private void addOpenLoop(final String spec, final String faultCounter) {
        builder.customMetrics(
                0,
                "OpenLoopBenchmark.offered",
                Map.of("transport", spec, "rate", "1000"),
                1000,
                Map.of(
                        "messages:scheduled",
                        1000.0,
                        "messages:accepted",
                        1000.0,
                        "messages:onTime",
                        1000.0,
                        faultCounter,
                        3.0));
    }

    private void assertOnlyFinding(final FindingKind kind, final FindingSeverity severity, final String text) {
        assertThat(firstRowValidity().findings())
                .extracting(Finding::kind, Finding::severity, Finding::text)
                .containsExactly(tuple(kind, severity, text));
    }

    private Run read() {
        return RunReader.read(builder.write());
    }

    private Validity firstRowValidity() {
        final Run run = read();
        return Validity.of(run, run.rows().get(0));
    }

    /** JMH counts operations in each of these forks, and an earlier release stored the latencies of an empty histogram as 0. */
    @ParameterizedTest
    @CsvSource({"0, 0, 0, 0, NO_SAMPLES", "50, 50, 1e9, 1e9, DELIVERY_FAULT", "50, 49, 1e9, 1e9, ", "50, 50, 1e9, 2e8, "
    })
    void shouldGiveAnOpenLoopWithoutResponsesNoValue(
            double scheduled, double lost, double responseNs, double receiverNs, String kind) {
        Map<String, Double> metrics = new HashMap<>(Map.of(
                "messages:scheduled", scheduled,
                "messages:accepted", scheduled,
                "messages:lost", lost,
                "receiver", receiverNs));
        List.of("response", "response:p50", "response:p99", "response:max")
                .forEach(label -> metrics.put(label, responseNs));
        builder.customMetrics(0, "OpenLoopBenchmark.offered", Map.of("transport", "tcp-nio", "rate", "50"), 5, metrics);
        Run run = read();
        Row row = run.rows().get(0);

        assertThat(firstRowValidity()
                        .firstReason()
                        .map(finding -> finding.kind().name()))
                .isEqualTo(Optional.ofNullable(kind));
        assertThat(List.of(Metrics.P50, Metrics.P99, Metrics.MAX, Metrics.MEAN))
                .allMatch(metric -> RowMetrics.value(row, metric).isPresent() == (kind == null));
        assertThat(SloCheck.provisional(run, row, List.of()).verdict() == SloVerdict.MEETS && kind != null)
                .isFalse();
    }

    @Test
    void shouldInvalidateAnOpenLoopThatReportsNoResponseTimes() {
        builder.customMetrics(
                0, "OpenLoopBenchmark.offered", Map.of("transport", "tcp-nio", "rate", "50"), 5, Map.of());

        assertThat(firstRowValidity().kinds()).contains(FindingKind.NO_SAMPLES);
    }

    @Test
    void shouldInvalidateAStreamThatDeliveredNothing() {
        builder.customMetrics(
                0, "ThroughputBenchmark.oneWay", Map.of("transport", "tcp-nio"), 5, Map.of("goodput", 0.0));

        assertThat(firstRowValidity().kinds()).contains(FindingKind.NO_SAMPLES);
    }
}
