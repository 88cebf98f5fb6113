package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.Slices;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Evaluates time-sliced runs on a host that changes between two states every ten cycles. */
class TimeSlicesTest {
    private static final int CYCLES = 40;

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path folder;

    @Test
    void shouldResolveTwoPercentDespiteSixtyPercentHostVariation() {
        Path run = roundTrips(1.02).write();

        MetricComparison p50 =
                RunEvaluation.of(RunReader.read(run)).comparisons().get(0);

        assertThat(p50.reportedRatio()).isCloseTo(1.02, withinPercentage(0.3));
        assertThat(p50.ratio().halfWidth()).isLessThan(0.005);
        assertThat(RunResults.read(run).summaryText()).contains("Time-sliced: roundtrip");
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

        RunEvaluation interim = RunResults.evaluateInterim(run.write(), ComparisonOptions.DEFAULT);

        // t(0.995, 5) / t(0.975, 5)
        assertThat(interim.comparisons().get(0).ratio().halfWidth() / fixed).isCloseTo(1.569, withinPercentage(1));
        assertThat(new SequentialStoppingRule(0, ComparisonOptions.DEFAULT, false).unresolvedRows(interim))
                .isEmpty();
        assertThat(new SequentialStoppingRule(fixed, ComparisonOptions.DEFAULT, false).unresolvedRows(interim))
                .hasSize(2);
    }

    @Test
    void shouldGiveNoVerdictOnAPercentileBeyondP99() {
        ComparisonOptions options = new ComparisonOptions(List.of("p99", "p99.9"), OptionalDouble.empty());

        assertThat(RunResults.evaluateInterim(roundTrips(1).write(), options).comparisons())
                .extracting(MetricComparison::verdict)
                .containsExactly(Verdict.EQUIVALENT, Verdict.UNCERTAIN);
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
    void shouldWarnIfMostSlicesWereFarSlowerThanMostMessages() {
        RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").transport("aeron-udp", "spinning");
        Map.of("tcp-nio", 15_000, "aeron-udp", 100_000)
                .forEach((transport, sliceMedianNs) -> run.fork(
                                0,
                                RunFolderBuilder.CLOSED,
                                Map.of("transport", transport, "messageBytes", "32"),
                                "sample",
                                result("ns/op", cycle -> 10_000),
                                "{\"" + Slices.DURATION + "\": " + result("ns", cycle -> 20e6) + ", \"" + Slices.MEDIAN
                                        + "\": " + result("ns", cycle -> sliceMedianNs) + ", \"service:p50\": "
                                        + scalar(10_000) + '}')
                        .note(Slices.GROUP_NOTE, "0"));
        Run stored = RunReader.read(run.write());

        assertThat(stored.rows())
                .filteredOn(row -> Validity.of(stored, row).has(FindingKind.HOST_NOISE))
                .map(row -> row.key().transport())
                .containsExactly("aeron-udp");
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
        IntToDoubleFunction isHighLatency = cycle -> (cycle + round) / 10 % 2;
        String secondary = "{\"" + Slices.DURATION + "\": " + result("ns", cycle -> 20e6)
                + ", \"" + Slices.MEDIAN + "\": "
                + result(
                        "ns",
                        cycle -> (isHighLatency.applyAsDouble(cycle) > 0 ? highLatencyNs : lowLatencyNs)
                                * (1 + 0.005 * random.nextGaussian()))
                // The median of the whole histogram jumps between the two states.
                + ", \"service:p50\": " + scalar(random.nextBoolean() ? lowLatencyNs : highLatencyNs)
                + ", \"service:p99\": " + scalar(1e5)
                + ", \"service:p99.9\": " + scalar(2e5)
                + ", \"service:max\": " + scalar(1e6) + '}';
        run.fork(
                        round,
                        RunFolderBuilder.CLOSED,
                        Map.of("transport", transport, "messageBytes", "32"),
                        "sample",
                        result("ns/op", cycle -> lowLatencyNs),
                        secondary)
                .note(Slices.GROUP_NOTE, Integer.toString(2 * round));
    }

    private static String result(String unit, IntToDoubleFunction ofCycle) {
        double[] values = IntStream.range(0, CYCLES).mapToDouble(ofCycle).toArray();
        return "{\"score\": 1, \"scoreUnit\": \"" + unit + "\", \"rawData\": [" + Arrays.toString(values) + "]}";
    }

    private static String scalar(double valueNs) {
        return "{\"score\": " + valueNs + ", \"scoreUnit\": \"ns\", \"rawData\": [[" + valueNs + "]]}";
    }
}
