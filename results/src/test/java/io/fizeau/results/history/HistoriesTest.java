package io.fizeau.results.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.ChangeDetectionSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoriesTest {
    private static Histories histories(final List<Run> runs, final HistoryOptions options) {
        final HistoryCollector collector = new HistoryCollector(
                options, ShortNames.ofFiles(runs.stream().map(Run::location).toList()));
        runs.forEach(collector::add);
        return Histories.of(collector);
    }

    private static final HistoryOptions P50 = HistoryOptions.of("p50");

    @TempDir
    private Path temp;

    @Test
    void shouldOrderRunsByStartTime() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 9; day++) {
            runs.add(run(day, 8_000 + day));
        }
        Collections.shuffle(runs, new Random(1));
        final History history = only(histories(runs, P50));
        assertThat(history.points())
                .extracting(HistoryPoint::run)
                .containsExactly("r1", "r2", "r3", "r4", "r5", "r6", "r7", "r8", "r9");
        assertThat(history.points().get(4).value().forks().median()).isEqualTo(8_005);
        assertThat(history.points().get(4).value().forks().count()).isEqualTo(2);
        assertThat(history.points().get(4).commit()).isEqualTo("0123456789abcdef");
        assertThat(history.rowMetric().unit()).isEqualTo("ns");
    }

    @Test
    void shouldDetectLevelShift() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 20; day++) {
            runs.add(run(day, (day <= 12 ? 8_000 : 9_000) + day % 3 * 10));
        }
        final ChangePoint change = only(histories(runs, P50)).changes().get(0);
        assertThat(change.pointIndex()).isEqualTo(12);
        assertThat(change.medianBefore()).isCloseTo(8_010, within(1e-6));
        assertThat(change.medianAfter()).isCloseTo(9_010, within(1e-6));
        assertThat(change.ratio()).isCloseTo(9_010.0 / 8_010, within(1e-6));
        assertThat(change.pValue()).isLessThanOrEqualTo(0.05);
        assertThat(change.hostChanges()).isEmpty();
    }

    @Test
    void shouldShowInvalidRunButExcludeItFromDetection() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 16; day++) {
            final boolean isValid = day != 8;
            final RunFolderBuilder builder = builder(day, isValid ? (day <= 8 ? 8_000 : 9_000) + day % 3 * 10 : 90_000);
            runs.add(RunReader.read(
                    isValid
                            ? builder.write()
                            : builder.tck(0, "FAILED", "it lost one").write()));
        }
        final History history = only(histories(runs, P50));
        assertThat(history.points().get(7).validity().reasons())
                .containsExactly("conformance tests failed: it lost one");
        assertThat(history.points().get(7).isUsable()).isFalse();
        assertThat(history.changes()).extracting(ChangePoint::pointIndex).containsExactly(8);
        assertThat(history.changes().get(0).medianBefore()).isCloseTo(8_010, within(1e-6));
    }

    @Test
    void shouldReportHostChangeThatCoincidesWithChangePoint() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 20; day++) {
            final RunFolderBuilder builder = builder(day, (day <= 10 ? 8_000 : 9_000) + day % 3 * 10);
            if (day > 10) {
                builder.manifest().withObject("/host").put("kernel", "Linux version 6.2.0 (someone@elsewhere) #2 SMP");
            }
            runs.add(RunReader.read(builder.write()));
        }
        final History history = only(histories(runs, P50));
        assertThat(history.points().get(10).hostChanges()).containsExactly("kernel: 6.1.0 to 6.2.0");
        assertThat(history.points().get(11).hostChanges()).isEmpty();
        assertThat(history.changes()).hasSize(1);
        assertThat(history.changes().get(0).hostChanges()).containsExactly("kernel: 6.1.0 to 6.2.0");
    }

    @Test
    void shouldReportShiftOfBaselineRtt() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 20; day++) {
            final RunFolderBuilder builder = builder(day, (day <= 10 ? 8_000 : 9_000) + day % 3 * 10);
            final double baselineRttNs = (day <= 9 ? 3_500 : 4_000) + day % 4;
            builder.manifest()
                    .withObject("/probes")
                    .put("unixSocketRttNsBefore", baselineRttNs)
                    .put("unixSocketRttNsAfter", baselineRttNs);
            runs.add(RunReader.read(builder.write()));
        }
        assertThat(only(histories(runs, P50)).changes().get(0).hostChanges())
                .containsExactly("Unix socket RTT: 3.50 us to 4.00 us");
    }

    @Test
    void shouldIgnoreHostChangeLongBeforeChangePoint() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 20; day++) {
            final RunFolderBuilder builder = builder(day, (day <= 12 ? 8_000 : 9_000) + day % 3 * 10);
            builder.manifest().withObject("/jvm").put("javaVersion", day < 5 ? "17.0.14" : "17.0.15");
            runs.add(RunReader.read(builder.write()));
        }
        final History history = only(histories(runs, P50));
        assertThat(history.points().get(4).hostChanges()).containsExactly("jdk: 17.0.14 to 17.0.15");
        assertThat(history.changes()).hasSize(1);
        assertThat(history.changes().get(0).hostChanges()).isEmpty();
    }

    @Test
    void shouldReportRunThatLacksTheMetric() {
        final RunFolderBuilder without =
                new RunFolderBuilder(temp.resolve("r2")).transport("tcp-nio", "spinning", "reliable");
        without.manifest().put("startedAt", "2026-01-02T00:00:00Z");
        without.fork(
                0,
                RunFolderBuilder.CLOSED,
                Map.of("transport", "tcp-nio", "messageBytes", "32"),
                "sample",
                "{\"score\": 1, \"scoreUnit\": \"ns/op\", \"rawDataHistogram\": [[[[8000, 2000]]]]}",
                "{}");
        final Histories histories = histories(
                List.of(run(1, 8_000), RunReader.read(without.write())), HistoryOptions.of("gc.alloc.rate.norm"));
        assertThat(only(histories).points()).hasSize(1);
        assertThat(histories.notices())
                .containsExactly("r2: no fork of RoundTripBenchmark.closed messageBytes=32 transport=tcp-nio has"
                        + " gc.alloc.rate.norm; the run is excluded from its history");
    }

    @Test
    void shouldCountDuplicateRunOnce() {
        final Run run = run(1, 8_000);
        final Run copy = new Run(temp.resolve("copy"), run.files(), run.manifest(), true, run.rows(), List.of());
        final Histories histories = histories(List.of(run, copy), P50);
        assertThat(only(histories).points()).hasSize(1);
        assertThat(histories.notices()).containsExactly(temp.resolve("copy") + ": duplicate run; it is counted once");
        assertThat(histories.problems()).isEmpty();
    }

    @Test
    void shouldShowARunInAnotherUnitSeparately() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 3; day++) {
            final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve("u" + day));
            builder.manifest().put("startedAt", "2026-01-0" + day + "T00:00:00Z");
            builder.fork(
                    0,
                    "a.B.c",
                    Map.of(),
                    "ss",
                    "{\"score\": 1, \"scoreError\": \"NaN\", \"scoreUnit\": \"" + (day == 2 ? "MB" : "kB")
                            + "\", \"rawData\": [[" + day + "]]}");
            runs.add(RunReader.read(builder.write()));
        }
        final Histories histories = histories(runs, HistoryOptions.of("score"));
        assertThat(histories.rows())
                .extracting(history ->
                        history.points().stream().map(HistoryPoint::run).toList())
                .containsExactly(List.of("u1", "u3"), List.of("u2"));
        assertThat(histories.problems())
                .containsExactly(temp.resolve("u2")
                        + ": B.c has score in MB where another run has score in kB; they are shown separately");
    }

    @Test
    void shouldFilterRows() {
        final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve("many"))
                .transport("tcp-nio", "spinning")
                .transport("tcp-nio?wait=select", "blocking")
                .transport("aeron-udp", "spinning");
        builder.closed(0, "tcp-nio", 8_000)
                .closed(0, "tcp-nio?wait=select", 50_000)
                .closed(0, "aeron-udp", 7_000)
                .oneWay(0, "tcp-nio", "each", 1e6);
        final List<Run> runs = List.of(RunReader.read(builder.write()));
        assertThat(histories(runs, HistoryOptions.of("")).rows()).hasSize(7);
        assertThat(histories(runs, options("", "tcp-nio", Map.of(), "")).rows()).hasSize(5);
        assertThat(histories(runs, options("roundtrip", "tcp-nio?wait=select", Map.of(), ""))
                        .rows())
                .hasSize(2);
        assertThat(histories(runs, options("", "", Map.of("transport", "tcp-nio"), ""))
                        .rows())
                .hasSize(3);
        assertThat(histories(runs, options("", "", Map.of("sends", "each"), "test"))
                        .rows())
                .hasSize(0);
        assertThat(histories(runs, options("", "", Map.of("messageBytes", "32"), "test"))
                        .rows())
                .hasSize(3);
        assertThat(histories(runs, options("", "tcp", Map.of(), "")).problems().get(0))
                .startsWith("no row matches the options; available: RoundTripBenchmark.closed aeron-udp,");
        assertThat(histories(runs, HistoryOptions.of("p98")).problems().get(0))
                .startsWith("no row has the metric p98; available: p50, ");
        assertThat(histories(runs, options("", "", Map.of(), "other")).problems())
                .containsExactly("no run with the label other was found");
    }

    @Test
    void shouldKeepInputOrderOfRunsWithoutStartTime() {
        final List<Run> runs = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            final RunFolderBuilder builder = builder(3 - i, 8_000 + i);
            builder.manifest().put("startedAt", "").put("label", "l" + i);
            runs.add(RunReader.read(builder.write()));
        }
        assertThat(only(histories(runs, P50)).points())
                .extracting(HistoryPoint::run)
                .containsExactly("r3", "r2", "r1");
        runs.add(run(9, 8_000));
        final Histories mixed = histories(runs, P50);
        assertThat(only(mixed).points()).extracting(HistoryPoint::run).containsExactly("r9");
        assertThat(mixed.problems()).contains("r3: has no start time and cannot be ordered among the other runs");
    }

    @Test
    void shouldReportMinRunCountForDetection() {
        assertThat(only(histories(List.of(run(1, 8_000)), P50)).warnings())
                .containsExactly("change-point detection needs 8 valid runs");
    }

    private static HistoryOptions options(
            final String benchmark, final String transport, final Map<String, String> params, final String label) {
        return new HistoryOptions(
                label.equals("test") ? "p50" : "",
                benchmark,
                transport,
                params,
                label,
                ChangeDetectionSettings.DEFAULT);
    }

    @Test
    void shouldFindNoChangeInUncertainValues() {
        final List<Run> runs = new ArrayList<>();
        for (int day = 1; day <= 16; day++) {
            runs.add(run(day, (day <= 8 ? 8_000 : 9_000) + day % 3 * 10));
        }
        final History history = only(histories(runs, HistoryOptions.of("p99.99")));
        assertThat(history.points()).allMatch(point -> point.value().isUncertain());
        assertThat(history.changes()).isEmpty();
    }

    @Test
    void shouldSeparateImpairmentsAndJoinOldAndNewRunsOverTheSameLink() {
        final RunFolderBuilder old = builder(2, 42e6);
        old.manifest().put("impairment", "delay=20ms over tun");
        final RunFolderBuilder noted = builder(3, 42e6).note("impairment", "delay=20ms:seed=7");
        final RunFolderBuilder current = builder(4, 42e6);
        current.manifest()
                .get("forks")
                .forEach(fork -> fork.withObject("/params").put("impair", "delay=20ms"));

        assertThat(series(builder(1, 19e3), old, noted, current))
                .containsExactly(List.of("r1"), List.of("r2", "r3", "r4"));
    }

    @Test
    void shouldAggregateForksAsTheMetricDeclares() {
        final List<Run> runs = List.of(
                RunReader.read(builder(1, 1_000).closed(2, "tcp-nio", 8_000).write()));
        assertThat(only(histories(runs, P50)).points().get(0).value().value()).isCloseTo(2_000, within(1e-6));
        assertThat(only(histories(runs, HistoryOptions.of("max")))
                        .points()
                        .get(0)
                        .value()
                        .value())
                .isEqualTo(24_000);
    }

    @Test
    void shouldSeparateNetworks() {
        assertThat(series(
                        builder(1, 8e3),
                        builder(2, 9e4).hosts("a", "b"),
                        builder(3, 9e5).hosts("a", "c"),
                        builder(4, 9e4).hosts("a", "b")))
                .containsExactly(List.of("r1"), List.of("r2", "r4"), List.of("r3"));
    }

    @Test
    void shouldSeparateVariantsOfTheSameNameAndShowTheirOwnCommit() {
        final RunFolderBuilder first = variant(1, "-XX:+UseZGC");
        first.manifest().withObject("/variants/0/build").put("gitCommit", "other");

        assertThat(series(first, variant(2, "-XX:+UseG1GC"), variant(3, "-XX:+UseZGC")))
                .containsExactly(List.of("r1", "r3"), List.of("r2"));
        assertThat(only(histories(List.of(RunReader.read(first.write())), P50)).points())
                .extracting(HistoryPoint::commit)
                .containsExactly("other");
    }

    @ParameterizedTest
    @CsvSource({
        "clients, balancing:mean p99",
        "failover, failover:gap failover:catchUp",
        "codecs, codec:roundTrip codec:encode codec:decode"
    })
    void shouldFollowThePrimaryMetricsOfTheSuite(final String name, final String metrics) {
        final Run run = RunReader.read(Path.of("src/test/runs", name + ".zip"));
        assertThat(histories(List.of(run), HistoryOptions.of("")).rows().stream()
                        .map(history -> history.rowMetric().id())
                        .distinct())
                .containsExactly(metrics.split(" ", -1));
    }

    private RunFolderBuilder variant(final int day, final String jvmArg) {
        final RunFolderBuilder builder = new RunFolderBuilder(temp.resolve("r" + day)).transport("tcp-nio", "spinning");
        builder.manifest().put("startedAt", "2026-01-0" + day + "T00:00:00Z");
        return builder.useVariant("gc", jvmArg).closed(0, "tcp-nio", 8_000);
    }

    private static List<List<String>> series(final RunFolderBuilder... builders) {
        final List<Run> runs = Stream.of(builders)
                .map(builder -> RunReader.read(builder.write()))
                .toList();
        return histories(runs, P50).rows().stream()
                .map(history -> history.points().stream().map(HistoryPoint::run).toList())
                .toList();
    }

    private Run run(final int day, final double p50Ns) {
        return RunReader.read(builder(day, p50Ns).write());
    }

    private RunFolderBuilder builder(final int day, final double p50Ns) {
        final RunFolderBuilder builder =
                new RunFolderBuilder(temp.resolve("r" + day)).transport("tcp-nio", "spinning", "reliable");
        builder.manifest().put("startedAt", String.format("2026-01-%02dT00:00:00Z", day));
        return builder.closed(0, "tcp-nio", p50Ns).closed(1, "tcp-nio", p50Ns);
    }

    private static History only(final Histories histories) {
        assertThat(histories.rows()).hasSize(1);
        return histories.rows().get(0);
    }
}
