package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.table.RunTable;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class InvariantsTest {

    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({
        "percentiles out of order, response:p99, response:max",
        "inconsistent metrics, service:p50, response:p50",
        "counters inconsistent, messages:accepted, messages:scheduled",
        "link rate exceeded, goodput, unrelated"
    })
    void shouldInvalidateWithoutClamping(final String label, final String metric, final String limit) {
        final Run equal = run(Map.of(metric, 10.0, limit, 10.0));
        assertThat(Validity.of(equal, equal.rows().get(0)).reasons()).isEmpty();

        final Run run = run(Map.of(metric, 11.0, limit, 10.0));
        final Row row = run.rows().get(0);
        assertThat(Invariants.findings(run, row))
                .extracting(Finding::kind, Finding::label)
                .containsExactly(tuple(FindingKind.INVARIANT_VIOLATED, label));
        assertThat(Validity.of(run, row).isValid()).isFalse();
        assertThat(ForkMetrics.mergedSecondary(row.forks().get(0), metric)).isEqualTo(11);
    }

    @Test
    void shouldRejectTwoForksInOneRound() {
        final Run run = RunReader.read(new RunFolderBuilder(temp)
                .closed(0, "udp", 100)
                .closed(0, "udp", 100)
                .write());
        assertThat(Invariants.rounds(run, run.rows().get(0)))
                .extracting(Finding::kind, Finding::label)
                .containsExactly(tuple(FindingKind.INVARIANT_VIOLATED, "forks do not match rounds"));
    }

    @Test
    void shouldStateTheRoundsThatHaveForks() {
        final Run run = RunReader.read(new RunFolderBuilder(temp)
                .closed(0, "udp", 100)
                .closed(3, "udp", 100)
                .rounds(6, 6)
                .write());
        assertThat(RunTable.of(run).document(false).title()).endsWith(", 2 rounds");
    }

    @ParameterizedTest
    @CsvSource({
        "cross-host, process, 39000, true",
        "cross-host, process, 45000, false",
        "cross-host, thread, 45000, true",
        "reliable, process, 45000, true"
    })
    void shouldLimitThroughputOnlyIfItCrossesTheLink(
            final String guarantee, final String server, final double perSecond, final boolean isValid) {
        final Run run = RunReader.read(new RunFolderBuilder(temp)
                .transport("any", "spinning", guarantee)
                .oneWay(0, "any", "batched", perSecond)
                .note("link", "tun")
                .note("link.status", "OK")
                .note("impairment", "rate=10mbit")
                .note("server", server)
                .write());
        assertThat(Validity.of(run, run.rows().get(0)).isValid()).isEqualTo(isValid);
    }

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldHoldInEveryReferenceRun(final Path file) {
        final Run run = RunReader.read(file);
        assertThat(run.rows().stream()
                        .flatMap(row -> Invariants.findings(run, row))
                        .map(finding -> finding.values().getOrDefault("metric", finding.kind()))
                        .distinct())
                .isEmpty();
        assertThat(run.rows()).isNotEmpty();
        for (final Row row : run.rows()) {
            assertThat(Stream.of(Metrics.P50, Metrics.P99, Metrics.P999, Metrics.MAX)
                            .map(metric -> RowMetrics.value(row, metric).value())
                            .filter(Double::isFinite))
                    .as("%s", row.key())
                    .isSorted();
        }
    }

    private Run run(final Map<String, Double> metrics) {
        final Map<String, Double> withResponses = new HashMap<>(metrics);
        withResponses.put("response", 10.0);
        return RunReader.read(new RunFolderBuilder(temp)
                .overLink(
                        0,
                        "OpenLoopBenchmark.offered",
                        Map.of("fault", "leader-stops", "impair", "delay=1ms:rate=10mbit"),
                        withResponses)
                .write());
    }
}
