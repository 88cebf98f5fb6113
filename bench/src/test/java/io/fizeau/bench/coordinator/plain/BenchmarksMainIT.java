package io.fizeau.bench.coordinator.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged jar as a user does. */
@Tag("ci")
class BenchmarksMainIT {
    private static final Path JAR = Path.of("target/benchmarks.jar").toAbsolutePath();
    private static final String SHORT = " -f 1 -wi 0 -i 1 -r 200ms";

    @TempDir
    Path directory;

    @Test
    void shouldPrintOneMedianAndWriteJmhsResultFile() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("RoundTrip -p transport=inproc -rf json -rff result.json" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            List<Row> rows = RunReader.read(directory.resolve("result.json")).rows();
            assertThat(rows).hasSize(1);
            String median = NumberFormats.duration(
                    RowMetrics.value(rows.get(0), Metrics.P50).value());
            assertThat(jar.out())
                    .contains("Round trip, 32 B")
                    .containsOnlyOnce("p50")
                    .doesNotContain("p0.50")
                    .containsPattern("\ninproc +~?" + median + " ");
            assertThat(jar.out().lines()).hasSizeLessThan(12).allMatch(line -> line.length() <= 100);
        }
    }

    @Test
    void shouldDropColumnsThatDoNotFitAndReportAFailedRow() throws IOException, InterruptedException {
        String spec = "tcp-nio?sendBuffer=262144&receiveBuffer=262144";
        try (FizeauProcess jar = start("openloop -p rate=1k -p transport=unknown," + spec + SHORT)) {
            assertThat(jar.exitStatus()).isEqualTo(1);

            assertThat(jar.err())
                    .contains("unknown transport 'unknown'", "1 of 2 rows failed")
                    .doesNotContain("\tat ");
            assertThat(jar.out()).contains(spec, "p99");
            assertThat(jar.out().lines()).allMatch(line -> line.length() <= 100);
        }
    }

    @Test
    void shouldMeasureEachImpairmentOverItsOwnLink() throws IOException, InterruptedException {
        HostRequirements.assumeTun();
        try (FizeauProcess jar = start(
                "roundtrip -p transport=http1 -p impair=delay=5ms,delay=40ms -rf json -rff result.json" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(RunReader.read(directory.resolve("result.json")).rows())
                    .hasSize(2)
                    .allSatisfy(row -> assertThat(
                                    RowMetrics.value(row, Metrics.P50).value())
                            .isGreaterThan(2 * LinkParameter.of(row.key()).delayNs()));
            assertThat(jar.out()).doesNotContain("without the impairment");
            assertThat(jar.err()).doesNotContain("LinkProfiler");
        }
    }

    @Test
    void shouldInvalidateARowWhoseDelayTheLinkCannotKeep() throws IOException, InterruptedException {
        HostRequirements.assumeTun();
        try (FizeauProcess jar = start("roundtrip -p transport=tcp-nio -p impair=delay=1us" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.err()).contains("emulated link: the delay");
            assertThat(jar.out()).contains("Invalid: tcp-nio: the emulated link was inaccurate");
        }
    }

    @Test
    void shouldPrintJmhsOutputWithAProfiler() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("roundtrip -p transport=inproc -prof gc" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out()).contains("closed:gc.alloc.rate.norm", "closed:service:p50");
        }
    }

    @Test
    void shouldPrintWhyAProfilerFailed() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("roundtrip -p transport=inproc -prof absent" + SHORT)) {
            assertThat(jar.exitStatus()).isEqualTo(1);

            assertThat(jar.err()).contains("absent");
        }
    }

    @Test
    void shouldMeasureATransportOfABundledPlugin() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("roundtrip -p transport=http1" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out()).containsPattern("\nhttp1 +~?[\\d.]+ [mu]s");
        }
    }

    @Test
    void shouldFindTheBundledPluginsOfARelease() throws IOException, InterruptedException {
        Path lib = directory.resolve("release/lib");
        Files.createSymbolicLink(
                Files.createDirectories(lib.resolve("plugins")).resolve("netty"),
                Path.of("../transports/plugins/netty/target/plugin").toRealPath());
        Path copy = Files.copy(JAR, lib.resolve("benchmarks.jar"));

        try (FizeauProcess jar =
                start(copy, "roundtrip -p transport=http2 -v NORMAL -jvmArgsPrepend -Dmine=1" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out()).contains("-Dmine=1", "closed:service:p50");
        }
    }

    @Test
    void shouldListOnlyTheParametersOfBenchmarksThatNeedNoLink() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("-lp")) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out())
                    .contains("RoundTripBenchmark.closed", "param \"transport\"")
                    .doesNotContain("BlackoutBenchmark");
        }
    }

    private FizeauProcess start(String arguments) throws IOException {
        return start(JAR, arguments);
    }

    private FizeauProcess start(Path jar, String arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Djmh.ignoreLock=true", "-jar", jar.toString()));
        command.addAll(List.of(arguments.split(" ")));
        return FizeauProcess.start(directory, new ProcessBuilder(command).directory(directory.toFile()));
    }
}
