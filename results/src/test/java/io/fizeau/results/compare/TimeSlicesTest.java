package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.metric.CoreToCoreSample;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.table.RunTable;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Evaluates time-sliced runs on a host that changes between two states from round to round. */
class TimeSlicesTest {
    private static final int CYCLES = 40;

    private final SplittableRandom random = new SplittableRandom(1);
    private double p99Ns = 1e5;
    private String sliceResults = "";

    @TempDir
    Path folder;

    @Test
    void shouldResolveTwoPercentDespiteSixtyPercentHostVariation() {
        Path run = roundTrips(1.02).write();

        MetricComparison p50 =
                RunEvaluation.of(RunReader.read(run)).comparisons().get(0);

        assertThat(p50.reportedRatio()).isCloseTo(1.02, withinPercentage(0.3));
        assertThat(p50.ratio().halfWidth()).isLessThan(0.005);
        assertThat(OutputFormat.TEXT.render(RunTable.of(RunReader.read(run)), false))
                .contains("Time-sliced: roundtrip");
    }

    @Test
    void shouldWidenTheIntervalOfASequentialRunAndEvaluateItWhileIncomplete() {
        RunFolderBuilder run = roundTrips(1.02);
        double fixed = RunEvaluation.of(RunReader.read(run.write()))
                .comparisons()
                .get(0)
                .ratio()
                .halfWidth();
        run.rounds(8, 6).incomplete("running").manifest().putObject("stopping").put("precision", 0);

        RunEvaluation interim = RunEvaluation.interim(RunReader.read(run.write()));

        // t(0.995, 5) / t(0.975, 5)
        assertThat(interim.comparisons().get(0).ratio().halfWidth() / fixed).isCloseTo(1.569, withinPercentage(1));
        assertThat(new SequentialStoppingRule(0, RunChecks.DEFAULT).unresolvedRows(interim))
                .isEmpty();
        assertThat(new SequentialStoppingRule(fixed, RunChecks.DEFAULT).unresolvedRows(interim))
                .hasSize(2);
    }

    @Test
    void shouldGiveNoVerdictOnATailBetweenDifferentTransports() {
        assertThat(verdicts(roundTrips(1)))
                .containsExactly(Verdict.EQUIVALENT, Verdict.SLICED_TAIL, Verdict.SLICED_TAIL);
    }

    @ParameterizedTest
    @CsvSource({"150000, PASSED", "1000000, REGRESSED"})
    void shouldFailTheGateOnlyIfSlicesCannotExplainTheTail(int tailNs, GateOutcome outcome) {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").transport("udp", "spinning");
        for (int round = 0; round < 6; round++) {
            p99Ns = 1e5;
            fork(run, round, "tcp-nio", 10_000, 16_000);
            p99Ns = tailNs;
            fork(run, round, "udp", 10_000, 16_000);
        }

        assertThat(RunEvaluation.of(RunReader.read(run.write()), "", new RunChecks(List.of(), 0, true, false))
                        .gate()
                        .outcome())
                .isEqualTo(outcome);
    }

    @Test
    void shouldGiveNoVerdictOnAPercentileBeyondP99() {
        RunFolderBuilder run = new RunFolderBuilder(folder).transport("tcp-nio", "spinning");
        for (int round = 0; round < 6; round++) {
            fork(run.useVariant("old"), round, "tcp-nio", 10_000, 16_000);
            fork(run.useVariant("new"), round, "tcp-nio", 10_000, 16_000);
        }

        assertThat(verdicts(run)).containsExactly(Verdict.EQUIVALENT, Verdict.EQUIVALENT, Verdict.UNCERTAIN);
    }

    private static List<Verdict> verdicts(RunFolderBuilder run) {
        RunChecks checks = new RunChecks(List.of("p50", "p99", "p99.9"), 0, false, false);
        return RunEvaluation.of(RunReader.read(run.write()), "", checks).comparisons().stream()
                .map(MetricComparison::verdict)
                .toList();
    }

    @Test
    void shouldTakeThroughputFromTotalsSoThatARarePauseCounts() {
        RunFolderBuilder run = new RunFolderBuilder(folder).transport("tcp-nio", "spinning");
        // Every slice delivers 20 messages. One takes 800 ms instead of 20 ms.
        run.fork(
                0,
                RunFolderBuilder.ONE_WAY,
                Map.of("transport", "tcp-nio"),
                "thrpt",
                result("ops/s", cycle -> cycle == 7 ? 25 : 1000),
                "{\"" + Slices.DURATION + "\": " + result("ns", cycle -> cycle == 7 ? 800e6 : 20e6) + '}');

        double rate = ForkMetrics.throughputPerSecond(
                RunReader.read(run.write()).rows().get(0).successfulForks().get(0));

        assertThat(rate).isCloseTo(800 / 1.58, withinPercentage(0.01));
    }

    @Test
    void shouldGiveTheValuesOfEachStateIfTheCoreToCoreLatencyChanges() {
        String text = withCoreToCore(cycle -> cycle < 10 ? 120 : 520);

        assertThat(text)
                .containsOnlyOnce("was 120 ns in 25% of the samples, and 520 ns in 75%")
                .contains("aeron-ipc 210 ns to 610 ns.")
                .doesNotContain("tcp-nio 10.1 us to");
        assertThat(RunReader.read(folder).rows())
                .map(row -> CoreToCoreSample.fractionOfLatency(CoreToCoreSample.of(row, Metrics.P50)))
                .containsExactlyInAnyOrder(520.0 / 10_520, 520.0 / 610);
    }

    @Test
    void shouldIgnoreASmallOrRareChangeOfTheCoreToCoreLatency() {
        assertThat(withCoreToCore(cycle -> cycle == 7 ? 120 : 400 + 5 * cycle))
                .contains("core-to-core latency (round trip): 498 ns")
                .doesNotContain("hypervisor");
    }

    @Test
    void shouldWarnIfComparedRowsMetDifferentStates() {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("shm", "spinning").transport("inproc", "spinning");
        Map.of("shm", 500, "inproc", 110)
                .forEach((spec, latencyNs) ->
                        run.closed(0, spec, latencyNs + 40).note(Notes.CORE_TO_CORE_NS, latencyNs.toString()));

        assertThat(OutputFormat.TEXT
                        .render(RunTable.of(RunReader.read(run.write())), true)
                        .replaceAll("\\s+", " "))
                .contains("Some rows met only one of two core-to-core latencies, 110 ns and 500 ns")
                .doesNotContain("No row differs");
    }

    @Test
    void shouldKeepTheVerdictOnP50IfATailIsSelected() {
        RunChecks checks = new RunChecks(List.of("p99.9"), 0, false, false);
        RunTable table =
                new RunTable(RunEvaluation.of(RunReader.read(roundTrips(0.2).write()), "", checks));

        assertThat(OutputFormat.TEXT.render(table, true).replaceAll("\\s+", " "))
                .containsPattern("5\\.0x faster");
    }

    private String withCoreToCore(IntToDoubleFunction latencyNs) {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").transport("aeron-ipc", "spinning");
        for (int round = 0; round < 6; round++) {
            for (String transport : List.of("tcp-nio", "aeron-ipc")) {
                double workNs = transport.equals("tcp-nio") ? 10_000 : 90;
                sliceResults = ", \"%s\": %s, \"%s\": %s"
                        .formatted(
                                Slices.CORE_TO_CORE,
                                result("ns", latencyNs),
                                Slices.MEDIAN,
                                result("ns", cycle -> workNs + latencyNs.applyAsDouble(cycle)));
                fork(run, round, transport, workNs + 520, workNs + 520);
            }
        }
        return OutputFormat.TEXT
                .render(RunTable.of(RunReader.read(run.write())), false)
                .replaceAll("\\s+", " ");
    }

    private RunFolderBuilder roundTrips(double ratio) {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").transport("aeron-udp", "spinning");
        for (int round = 0; round < 6; round++) {
            fork(run, round, "tcp-nio", 10_000, 16_000);
            fork(run, round, "aeron-udp", 10_000 * ratio, 16_000 * ratio);
        }
        return run;
    }

    private void fork(RunFolderBuilder run, int round, String transport, double lowLatencyNs, double highLatencyNs) {
        double medianNs = (round % 2 == 0 ? lowLatencyNs : highLatencyNs) * (1 + 0.002 * random.nextGaussian());
        String secondary = "{\"" + Slices.DURATION + "\": " + result("ns", cycle -> 20e6) + sliceResults
                + ", \"service:p50\": " + scalar(medianNs)
                + ", \"service:p99\": " + scalar(p99Ns)
                + ", \"service:p99.9\": " + scalar(2 * p99Ns)
                + ", \"service:max\": " + scalar(10 * p99Ns) + '}';
        run.fork(
                        round,
                        RunFolderBuilder.CLOSED,
                        Map.of("transport", transport, "messageBytes", "32"),
                        "sample",
                        result("ns/op", cycle -> lowLatencyNs),
                        secondary)
                .note(Notes.SLICE_GROUP, Integer.toString(2 * round));
    }

    private static String result(String unit, IntToDoubleFunction ofCycle) {
        double[] values = IntStream.range(0, CYCLES).mapToDouble(ofCycle).toArray();
        return "{\"score\": 1, \"scoreUnit\": \"" + unit + "\", \"rawData\": [" + Arrays.toString(values) + "]}";
    }

    private static String scalar(double valueNs) {
        return "{\"score\": " + valueNs + ", \"scoreUnit\": \"ns\", \"rawData\": [[" + valueNs + "]]}";
    }
}
