package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SizeClass;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Black-box tests of workloads, from the command line to the run folder. */
@Tag("alone")
@Tag("release")
class WorkloadIT {
    /** The time of 60,000 B at 10 Mbit/s. Packet headers add 4 to 5%. */
    private static final double SERIALISATION_NS = 48e6;

    @TempDir
    Path home;

    private String output = "";

    /** The three messages are in different size classes. Only the one that follows the large message may wait. */
    @Test
    void shouldDelayASmallMessageByTheSerialisationTimeOfTheLargeOneBeforeIt() throws Exception {
        assumeTun();
        StringBuilder trace = new StringBuilder();
        // Longer than the minimum time over a link, so that the trace sets the duration.
        for (int ms = 0; ms < 6_000; ms += 125) {
            trace.append(ms + "e-3,60000,32\n" + ms + ".01e-3,64,32\n" + (ms + 100) + "e-3,200,32\n");
        }

        Row row = run(
                List.of(),
                "--suites openloop --transports tcp-nio --impair up.rate=10mbit:up.queue=256k --replay "
                        + Files.writeString(home.resolve("trace.csv"), trace));

        double behindLargeNs = value(row, SizeClass.UP_TO_64.percentile("p50"));
        double aloneNs = value(row, SizeClass.UP_TO_256.percentile("p50"));
        assertThat(behindLargeNs).as(output).isGreaterThan(SERIALISATION_NS);
        assertThat(behindLargeNs - aloneNs).as(output).isBetween(0.9 * SERIALISATION_NS, 1.25 * SERIALISATION_NS);
        assertThat(value(row, Metrics.REPLAY_FRACTION)).as(output).isBetween(1.0, 1.1);
        assertThat(output).contains("<= 64 B", "16-64 KiB").doesNotContain("saturated");
    }

    /** A response of 60,000 B crosses the link faster than its serialisation time only if the server compressed it. */
    @Test
    void shouldFillResponsesWithTheSamplesAndKeepThemOutOfTheRunFolder() throws Exception {
        assumeTun();
        Path samples = Files.writeString(home.resolve("private-name"), "private-content ".repeat(5_000));
        String arguments = "--suites roundtrip --transports tcp-nio+lz4 --sizes 200/60000 --redact"
                + " --impair down.rate=10mbit:down.queue=256k";

        assertThat(value(run(List.of(), arguments + " --payload " + samples), Metrics.P50))
                .as(output)
                .isLessThan(SERIALISATION_NS / 2);
        assertThat(output).contains("200 B requests, 60000 B responses, samples ");
        try (Stream<Path> files = Files.walk(home.resolve("results/runs"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain("private-name", "private-content"));
        }
    }

    @Test
    void shouldReplayALongTraceInASmallHeapWithoutAllocation() throws Exception {
        // Even at 16 B per row, these rows exceed both heaps.
        Path trace = home.resolve("long.csv");
        try (Writer writer = Files.newBufferedWriter(trace)) {
            for (int row = 0; row < 5_000_000; row++) {
                writer.write(row + (row % 10 == 0 ? "e-4,64,4000\n" : "e-4,200,40\n"));
            }
        }

        Row row = run(
                List.of("-Xmx64m"), "--transports tcp-nio --jvm-args=-Xmx64m --speed 2 --replay " + trace, "-r", "1s");

        assertThat(value(row, Metrics.REPLAY_SPEED)).isEqualTo(2);
        assertThat(value(row, Metrics.CLIENT_ALLOCATION)).as(output).isLessThan(8);
        assertThat(value(row, Metrics.SERVER_ALLOCATION)).as(output).isLessThan(8);
        assertThat(value(row, SizeClass.UP_TO_256.messages()) / value(row, SizeClass.UP_TO_4K.messages()))
                .isBetween(8.9, 9.1);
        assertThat(output).containsPattern("only the first 0\\.4\\d* %");
    }

    private Row run(List<String> jvmFlags, String arguments, String... jmhArguments)
            throws IOException, InterruptedException {
        String command = "run --rounds 1 " + arguments + " -- -wi 1 -w 300ms " + String.join(" ", jmhArguments);
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, jvmFlags, command.strip().split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            output = fizeau.out();
        }
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return RunReader.read(runs.findFirst().orElseThrow()).rows().get(0);
        }
    }

    private static double value(Row row, Metric metric) {
        return RowMetrics.read(row, metric).valueIn(row.successfulForks().get(0));
    }
}
