package io.fizeau.results.cli;

import static io.fizeau.results.cli.RunCommands.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.ManifestPath;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.TimelineBin;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a result says about simulated round trips of 2 ms, whose transports differ only in their recovery from a loss. */
class RandomLossTest {
    private static final int MESSAGES = 20_000;
    private static final int ROUNDS = 6;
    private static final long RTT_NS = 2_000_000;
    private static final Map<String, Long> RECOVERY_NS =
            Map.of("tcp-nio", 400_000_000L, "timer", 200_000_000L, "fec", 50_000L);

    private final SplittableRandom random = new SplittableRandom(106);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delay=1ms                      | p50 p99      | p99 p50
            loss=0%:delay=1ms              | p50 p99      | p99 p50
            loss=1%:up.loss=0:down.loss=0  | p50 p99      | p99 p50
            drops=3;17:reorder=1%          | p50 p99      | p99 p50
            loss=0.1%                      | mean p50 p99 | mean p99 p50
            up.loss=1%                     | mean p50 p99 | mean p99 p50
            down.loss=1%                   | mean p50 p99 | mean p99 p50
            down.gilbert=0.0025/0.25       | mean p50 p99 | mean p99 p50
            corrupt=0.01%                  | mean p50 p99 | mean p99 p50
            loss=1%                        | mean p50 p99 | p99 mean p50
            loss=1%:burst=4                | mean p50 p99 | p99 mean p50
            down.loss=40%                  | mean p50 p99 | p99 mean p50
            """)
    void shouldLeadWithAMetricThatTheLossMoves(String link, String closedLoop, String openLoop) {
        Map.of(RunFolderBuilder.CLOSED, closedLoop, RunFolderBuilder.OPEN_LOOP, openLoop)
                .forEach((benchmark, ids) -> assertThat(RowMetrics.primaryMetrics(
                                StoredSuites.of(benchmark).orElseThrow(), new LinkParameter(link)))
                        .extracting(Metric::id)
                        .containsExactly(ids.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({"0.1, true", "1, true", "5, true", "30, true", "40, true", "1, false"})
    void shouldRankAndDiagnoseTheRecovery(double lossPercent, boolean isEmulated) throws IOException {
        Path run = write(folder, lossPercent, isEmulated);

        assertThat(execute("show", run).out())
                .containsPattern("mean vs tcp-nio .*\n  fec .* link delay .* faster.*\n(   .*\n)*"
                        + "  timer .* loss .* faster.*\n(   .*\n)*  tcp-nio .* loss +baseline");
    }

    @Test
    void shouldCompareAndDiagnoseTheMetricThatTheUserNames() throws IOException {
        assertThat(execute("show", write(folder, 1, true), "--metric=p50").out())
                .contains("p50 vs tcp-nio")
                .containsPattern("timer .* link delay +same");
    }

    @Test
    void shouldUseTheSameMetricInEveryCommand() throws IOException {
        Path run = write(folder.resolve("a"), 0.1, true);

        assertThat(execute("show", run, "--fail-on-regression").status()).isZero();
        assertThat(execute("show", run, "--fail-on-regression", "--baseline=fec")
                        .errors())
                .anyMatch(line -> line.startsWith("Worse: timer") && line.contains("mean"));
        assertThat(execute("show", run, "--full").out()).contains("ratio of mean to tcp-nio");
        assertThat(execute("show", run, "--format=csv").out()).contains(",mean,true,ns,lower,");
        assertThat(execute("compare", "a=" + run, "b=" + write(folder.resolve("b"), 0.1, true))
                        .out())
                .contains(": mean");
        execute("show", run, "--html");
        assertThat(run.resolve("report.html")).content().contains("mean vs tcp-nio");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "4, false"})
    void shouldStopOnlyOnceTheMeanHasAVerdict(double noise, boolean isResolved) {
        int[] round = {0};
        Path run = new SuiteRunBuilder(folder)
                .row(StoredSuites.ROUND_TRIP, Map.of("impair", "loss=1%"), 1)
                .row(
                        StoredSuites.ROUND_TRIP,
                        Map.of("impair", "loss=1%", "transport", "timer"),
                        metric -> metric.equals(Metrics.MEAN) ? 2 * Math.pow(noise, round[0]++ % 3 - 1) : 2)
                .write();

        assertThat(new SequentialStoppingRule(0, RunChecks.DEFAULT)
                        .unresolvedRows(RunEvaluation.of(RunReader.read(run)))
                        .isEmpty())
                .isEqualTo(isResolved);
    }

    @Test
    void shouldBlameTheLossySubscriberOnlyIfTheSenderWaitsForIt() {
        String table = execute("show", "reference/lossy-subscriber.zip").out();

        assertThat(table.substring(table.indexOf("link loss=5%")))
                .containsPattern("\\(multicast\\) .* receiver +mean")
                .containsPattern("\\(multicast,max\\) .* offered rate +mean");
    }

    /** A stall of 100 ms in 10 s adds 500 us to the mean. */
    @ParameterizedTest
    @CsvSource({"600000, true", "2000000, false"})
    void shouldDoubtTheMeanOfAnOpenLoopIfStallsMakeUpMostOfIt(double meanNs, boolean isUncertain) {
        RunFolderBuilder run = new RunFolderBuilder(folder).transport("tcp-nio", "spinning");
        Map<String, Double> metrics =
                Map.of("response", meanNs, "messages:scheduled", 1e4, "messages:accepted", 1e4, "messages:onTime", 1e4);
        run.overLink(0, "OpenLoopBenchmark.offered", Map.of("transport", "tcp-nio", "impair", "loss=0.1%"), metrics);
        TimelineBin bin = new TimelineBin(
                0, 10_000_000, 10_000, 50_000, 100_000_000, Map.of(DisturbanceKind.HOST_STALL, List.of(100_000_000L)));
        run.write("histograms/000-timeline.csv", TimelineBin.CSV_HEADER + '\n' + bin.csvLine() + '\n');

        assertThat(execute("show", run.write()).out().contains("~")).isEqualTo(isUncertain);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, ~2.30 ms", "0.004, 0, ' 2.30 ms'", "0.004, 40, >=2.30 ms"})
    void shouldDoubtAMeanWithoutLossesAndBlameLostMessages(double drops, double lost, String mean) {
        RunFolderBuilder run = new RunFolderBuilder(folder).transport("udp", "spinning");
        Map<String, Double> metrics = Map.of(
                "response",
                2.3e6,
                "response:p50",
                2.2e6,
                "link:rtt",
                2e6,
                "link:drops.norm",
                drops,
                "messages:scheduled",
                1e4,
                "messages:accepted",
                1e4,
                "messages:onTime",
                1e4 - lost,
                "messages:lost",
                lost);
        run.overLink(
                0, "OpenLoopBenchmark.offered", Map.of("transport", "udp", "impair", "loss=0.2%:delay=1ms"), metrics);

        String table = execute("show", run.write()).out();
        assertThat(table).contains(mean);
        assertThat(table.contains("  loss")).as(table).isEqualTo(lost > 0);
    }

    private Path write(Path location, double lossPercent, boolean isEmulated) throws IOException {
        RunFolderBuilder run = new RunFolderBuilder(location);
        run.manifest().put("label", location.getFileName().toString());
        String link = "loss=" + lossPercent + "%:delay=1ms";
        if (!isEmulated) {
            run.hosts("a", "b").manifest().putPOJO("networkPath", new ManifestPath(link, "a lossy path", true));
        }
        double hitFraction = 1 - Math.pow(1 - lossPercent / 100, 2);
        for (String transport : List.of("tcp-nio", "timer", "fec")) {
            run.transport(transport, "spinning");
            long recoveryNs = RECOVERY_NS.getOrDefault(transport, 0L);
            for (int round = 0; round < ROUNDS; round++) {
                long[] losses = LongStream.generate(() -> lossCount(hitFraction))
                        .limit(MESSAGES)
                        .toArray();
                long[] latenciesNs = Arrays.stream(losses)
                        .map(count -> RTT_NS + random.nextInt(20_000) + count * recoveryNs)
                        .sorted()
                        .toArray();
                double meanNs = Arrays.stream(latenciesNs).average().orElseThrow();
                Map<String, Double> metrics = new HashMap<>(Map.of(
                        "service",
                        meanNs,
                        "service:p50",
                        (double) latenciesNs[MESSAGES / 2],
                        "service:max",
                        (double) latenciesNs[MESSAGES - 1],
                        "messages:interval",
                        meanNs,
                        "client:busy",
                        10_000 / meanNs,
                        "link:rtt",
                        (double) RTT_NS));
                metrics.put(
                        isEmulated ? "link:drops.norm" : "network:drops.norm",
                        Arrays.stream(losses).average().orElseThrow());
                int index = run.manifest().get("forks").size();
                if (isEmulated) {
                    run.overLink(
                            round,
                            "RoundTripBenchmark.closed",
                            Map.of("transport", transport, "impair", link),
                            metrics);
                } else {
                    run.customMetrics(
                            round, "RoundTripBenchmark.closed", Map.of("transport", transport), 1000, metrics);
                }
                HistogramLogFixture.write(location, index, "service", RunFolderBuilder.CLOSED, latenciesNs);
            }
        }
        return run.write();
    }

    /** Draws how often a round trip fails before it succeeds. */
    private long lossCount(double hitFraction) {
        long count = 0;
        while (random.nextDouble() < hitFraction) {
            count++;
        }
        return count;
    }
}
