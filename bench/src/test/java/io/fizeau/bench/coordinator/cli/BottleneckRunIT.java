package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.SizeClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs open loops through bottlenecks whose effect is known. */
@Tag("release")
class BottleneckRunIT {
    @TempDir
    Path home;

    @Test
    void shouldTellADipFromAnOverloadedServer() throws IOException, InterruptedException {
        List<Row> rows = run("--sizes 1KiB --rates 400 --impair delay=5ms:rate=10mbit/2s;1mbit/1s:queue=1m"
                + " -- -w 1s -r 3s -p service=none,constant:4ms");

        assertThat(rows)
                .hasSize(2)
                .allSatisfy(row -> assertThat(isSaturated(row))
                        .isEqualTo(row.key().params().containsValue("constant:4ms")));
    }

    /** With these seeds, the overload's queue drains in the last quarter, and the background flow's is at its longest. */
    @ParameterizedTest
    @CsvSource({
        "true, --sizes 1KiB --rates 690 --impair delay=5ms:rate=10mbit/2s;1mbit/2s:queue=2m:seed=13 -- -w 1s -r 4s",
        "false, --sizes 32 --rates 50 --impair delay=10ms:rate=10mbit/3s;2mbit/3s:queue=200k:seed=4 -- -r 6s -p background=cubic"
    })
    void shouldJudgeALoadByTheMeanRate(boolean isOverload, String options) throws IOException, InterruptedException {
        assertThat(isSaturated(run(options).get(0))).isEqualTo(isOverload);
    }

    @Test
    void shouldKeepAConnectionThroughAnOutageThatExceedsItsLivenessTimeout() throws IOException, InterruptedException {
        Row row = run(
                        1,
                        "aeron-udp",
                        "--sizes 1KiB --rates 100 --impair delay=10ms:rate=10mbit/4s;0bit/4s:seed=12 -- -w 1s -r 8s")
                .get(0);

        assertThat(row.successfulForks()).hasSize(1);
        assertThat(isSaturated(row)).isFalse();
    }

    @Test
    void shouldNotLetTheBucketOfAPolicerHideAnOverload() throws IOException, InterruptedException {
        List<Row> rows = run("--sizes 1KiB --rates 50,200 --impair delay=5ms:rate=1mbit:police=4m -- -w 1s -r 2s");

        assertThat(rows)
                .hasSize(2)
                .allSatisfy(row -> assertThat(isSaturated(row))
                        .isEqualTo(row.key().params().containsValue("200")));
    }

    /** 40 KiB take a third of a second, and a tenth of the messages are that large. */
    @Test
    void shouldKeepSmallMessagesFromWaitingBehindLargeOnesAndRepeatFromTheRunFolder()
            throws IOException, InterruptedException {
        Path trace = Files.writeString(home.resolve("steady.trace"), "12\n");
        List<Row> rows = run("--sizes 64@90%+40KiB/64@10% --rates 15 --impair delay=5ms:up.rate=@" + trace
                + ":up.queue=8k -- -w 1s -r 6s -p connections=1,per-size");
        Files.delete(trace);

        Map<String, Double> latenciesNs = rows.stream()
                .collect(Collectors.toMap(
                        row -> row.key().params().getOrDefault("connections", "1"),
                        row -> RowMetrics.value(row, SizeClass.UP_TO_64.percentile("p90"))
                                .value()));
        assertThat(latenciesNs.get("per-size")).isLessThan(latenciesNs.getOrDefault("1", 0.0) / 2);
        assertThat(DryRun.of(home, "run", runFolder().resolve("experiment.yaml").toString())
                        .status())
                .isZero();
    }

    @Test
    void shouldDrawOtherSizesInEachRound() throws IOException, InterruptedException {
        Row row = run(
                        2,
                        "tcp-nio",
                        "--sizes 64@50%+200@50% --rates 1000 --impair delay=1ms:rate=10mbit/1s;20mbit/1s -- -w 500ms -r 2s")
                .get(0);

        assertThat(row.forks())
                .extracting(fork -> MetricValue.of(RowMetrics.read(row, SizeClass.UP_TO_64.messages()), List.of(fork))
                        .value())
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    private static boolean isSaturated(Row row) {
        return Saturation.isSaturated(row.forks().get(0));
    }

    private List<Row> run(String options) throws IOException, InterruptedException {
        return run(1, "tcp-nio", options);
    }

    private List<Row> run(int rounds, String transport, String options) throws IOException, InterruptedException {
        assumeTun();
        String command = "run --suites openloop --transports " + transport + " --rounds " + rounds
                + " --seed 1 --skip-tck " + options;
        try (FizeauProcess fizeau = FizeauProcess.start(home, command.split(" ", -1))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
        return RunReader.read(runFolder()).rows();
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }
}
