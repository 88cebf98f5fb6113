package io.fizeau.bench.coordinator.plain;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the packaged jar as a user does. */
@Tag("ci")
class BenchmarksMainIT {
    private static final Path JAR = Path.of("target/benchmarks.jar").toAbsolutePath();
    private static final String SHORT = " -f 1 -wi 0 -i 1 -r 200ms";

    /** A value for each option of JMH that the jar accepts, and what its output then contains. */
    private static final Map<String, String> EFFECTS = Map.ofEntries(
            entry("-i 2", "Measurement: 2 iterations"),
            entry("-r 110ms", "110 ms each"),
            entry("-wi 1", "Warmup: 1 iterations"),
            entry("-w 120ms", "120 ms each"),
            entry("-to 77s", "Timeout: 77 s"),
            entry("-bm thrpt", "mode thrpt"),
            entry("-tu ms", "ops/ms"),
            entry("-gc true", "System.gc()"),
            entry("-foe true", "Result"),
            entry("-v EXTRA", "Forking using command"),
            entry("-f 1", "# Fork: 1 of 1"),
            entry("-wf 1", "# Warmup Fork"),
            entry("-o log.txt", "Round trip, 32 B"),
            entry("-rf scsv", "\"Benchmark\";"),
            entry("-rff result.txt", "service:p50"),
            entry("-prof comp", "compiler.time"),
            entry("-jvm " + System.getProperty("java.home") + "/bin/../bin/java", "bin/../bin/java"),
            entry("-jvmArgs -Xmx300m", "-Xmx300m"),
            entry("-jvmArgsAppend -Xlog:gc", "Using Serial"),
            entry("-jvmArgsPrepend -Dmine=1", "-Dmine=1"),
            entry("-e openloop", "Measuring 1 row"),
            entry("-p transport=inproc", "transport = inproc"));

    private static final Map<String, String> LISTINGS =
            Map.of("-l", "openloop", "-lp", "param", "-lrf", "json", "-lprof", "stack", "-h", "--plugin");
    private static final List<String> REFUSED =
            List.of("-t 2", "-tg 1,1", "-opi 2", "-bs 2", "-wbs 2", "-wm BULK", "-wmb closed", "-si false");
    private static final List<String> FOR_FIZEAU_RUN = List.of(
            "-p",
            "-i",
            "-r",
            "-wi",
            "-w",
            "-to",
            "-prof",
            "-gc",
            "-jvm",
            "-jvmArgs",
            "-jvmArgsAppend",
            "-jvmArgsPrepend");

    @TempDir
    Path directory;

    @Test
    void shouldPrintOneMedianAndWriteJmhsResultFile() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("RoundTrip -p transport=inproc -rf json -rff result.json" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            List<Row> rows = RunReader.read(directory.resolve("result.json")).rows();
            assertThat(rows).hasSize(1);
            assertThat(rows.get(0).key().params())
                    .as("the parameters with which 'fizeau run' stores the row")
                    .containsOnlyKeys("transport", "messageBytes", "server", "service", "clientCpu", "serverCpu");
            String median = NumberFormats.duration(
                    RowMetrics.value(rows.get(0), Metrics.P50).value());
            assertThat(RowMetrics.value(rows.get(0), Metrics.P99).value())
                    .as("the p99 of all messages, not that of JMH's samples")
                    .isEqualTo(rows.get(0)
                            .forks()
                            .get(0)
                            .result()
                            .orElseThrow()
                            .secondary("service:p99")
                            .orElseThrow()
                            .score());
            assertThat(jar.out())
                    .contains("Round trip, 32 B")
                    .containsOnlyOnce("p50")
                    .doesNotContain("p0.50")
                    .containsPattern("\ninproc +~?" + median + " ");
            assertThat(jar.out().lines()).hasSizeLessThan(12).allMatch(line -> line.length() <= 100);
        }
    }

    @Tag("release")
    @Test
    void shouldDropColumnsThatDoNotFitAndReportAFailedRow() throws IOException, InterruptedException {
        String spec = "tcp-nio?sendBuffer=262144&receiveBuffer=262144";
        try (FizeauProcess jar = start("openloop -p rate=1k -p transport=tls-nio?connectTimeout=1ms," + spec + SHORT)) {
            assertThat(jar.exitStatus()).isEqualTo(1);

            assertThat(jar.err())
                    .contains("TransportException", "1 of 2 rows failed")
                    .doesNotContain("\tat ");
            assertThat(jar.out()).contains(spec, "p99");
            assertThat(jar.out().lines()).allMatch(line -> line.length() <= 100);
        }
    }

    @Tag("release")
    @Test
    void shouldMeasureEachImpairmentOverItsOwnLink() throws IOException, InterruptedException {
        HostRequirements.assumeTun();
        try (FizeauProcess jar = start(
                "roundtrip -p transport=http1 -p impair=delay=5ms,delay=40ms -rf json -rff result.json" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(RunReader.read(directory.resolve("result.json")).rows())
                    .hasSize(2)
                    .allSatisfy(
                            row -> assertThat(RowMetrics.value(row, Metrics.P50).value())
                                    .isGreaterThan(2 * row.key().link().delayNs()));
            assertThat(jar.out()).doesNotContain("without the impairment");
            assertThat(jar.err()).doesNotContain("ForkHooksProfiler");
        }
    }

    @Tag("release")
    @Test
    void shouldInvalidateARowWhoseDelayTheLinkCannotKeep() throws IOException, InterruptedException {
        HostRequirements.assumeTun();
        try (FizeauProcess jar = start("roundtrip -p transport=tcp-nio -p impair=delay=1us" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out()).contains("Invalid: tcp-nio: emulated link: the delay");
        }
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"-f 0", "-f 2 -wf 1"})
    void shouldInvalidateARowByWhatItsForksReport(String forks) throws IOException, InterruptedException {
        String arguments = "ConnectionBenchmark.setUp -p transport=tls-nio -wi 0 -i 1 -r 200ms -rf json " + forks;
        try (FizeauProcess jar = start(JAR, arguments, "-XX:TieredStopAtLevel=4")) { // only C2 needs priming
            assertThat(jar.exitStatus()).as(jar::err).isZero();
            assertThat(jar.out()).contains("Invalid: tls-nio: the warm-up had");
        }

        Run run = RunReader.read(directory.resolve("jmh-result.json"));
        assertThat(Validity.of(run, run.rows().get(0)).isValid()).isFalse();
        assertThat(run.rows().get(0).forks())
                .allMatch(fork -> !fork.note(Notes.WAITS.client()).isEmpty());
    }

    @Test
    void shouldPrintJmhsOutputWithAProfiler() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("roundtrip -p transport=inproc -prof gc" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out())
                    .contains("closed:gc.alloc.rate.norm", "Round trip, 32 B")
                    .doesNotContain("service:", "client:", "server:");
            assertThat(jar.out().substring(jar.out().indexOf("\nBenchmark ")).lines())
                    .hasSizeLessThan(30)
                    .allMatch(line -> line.length() <= 110);
        }
    }

    @Test
    void shouldPrintARateInAnotherMode() throws IOException, InterruptedException {
        assertThat(output("throughput -p transport=inproc -bm avgt" + SHORT, 0))
                .containsPattern("\ninproc +~?[\\d.]+[kM]?/s");
    }

    @Tag("release")
    @Test
    void shouldApplyOrRefuseEveryOptionOfJmh() throws IOException, InterruptedException {
        List<String> all = Stream.of(EFFECTS.keySet(), LISTINGS.keySet(), REFUSED)
                .flatMap(Collection::stream)
                .map(words -> words.split(" ", -1)[0])
                .toList();
        assertThat(Pattern.compile("(?m)^  (-\\w+)")
                        .matcher(output("-h", 0))
                        .results()
                        .map(match -> match.group(1)))
                .containsExactlyInAnyOrderElementsOf(all);

        assertThat(output("roundtrip openloop " + String.join(" ", EFFECTS.keySet()), 0)
                        + Files.readString(directory.resolve("log.txt"))
                        + Files.readString(directory.resolve("result.txt")))
                .contains(EFFECTS.values());
        for (String option : LISTINGS.keySet()) {
            assertThat(output(option, 0)).contains(LISTINGS.get(option));
        }
        String notSupported = output("-h", 0).replaceFirst("(?s).*Not supported", "");
        for (String option : REFUSED) {
            assertThat(notSupported).containsPattern(option.split(" ", -1)[0] + "\\b");
            assertThat(output("roundtrip " + option, 2))
                    .contains("is not supported")
                    .hasLineCount(1);
        }
        assertThat(DryRun.of(directory, "run", "--suites", "openloop", "--", "-prof", "jfr")
                        .error())
                .contains("--flamegraph");
        for (String option : all) {
            if (!FOR_FIZEAU_RUN.contains(option)) {
                assertThat(DryRun.of(directory, "run", "--", option, "2").error())
                        .contains(option + " is not supported");
            }
        }
    }

    private String output(String arguments, int status) throws IOException, InterruptedException {
        try (FizeauProcess jar = start(arguments)) {
            assertThat(jar.exitStatus()).as(jar::err).isEqualTo(status);
            return jar.out() + jar.err();
        }
    }

    @Test
    void shouldMeasureAUsersPlugin() throws IOException, InterruptedException {
        Path copy = Files.copy(JAR, directory.resolve("benchmarks.jar")); // finds no bundled plug-in
        Path plugin = Path.of("../transports/plugins/netty/target/plugin").toRealPath();

        try (FizeauProcess jar = start(copy, "roundtrip --plugin " + plugin + " -p transport=netty" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();
            assertThat(jar.out()).containsPattern("\nnetty +~?[\\d.]+ [mu]s");
        }
        try (FizeauProcess jar = start(copy, "roundtrip -lp --plugin " + plugin)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();
            assertThat(jar.out()).containsPattern("\\{tcp-nio, .*netty");
        }
    }

    @Test
    void shouldMeasureATransportOfABundledPlugin() throws IOException, InterruptedException {
        try (FizeauProcess jar = start("roundtrip -p transport=http1" + SHORT)) {
            assertThat(jar.exitStatus()).as(jar::err).isZero();

            assertThat(jar.out()).containsPattern("\nhttp1 +~?[\\d.]+ [mu]s");
        }
    }

    @Tag("release")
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

            assertThat(jar.out()).contains("-Dmine=1", "-Dinherited=1", "Round trip, 32 B");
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

    private FizeauProcess start(Path jar, String arguments, String... jvmOptions) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Djmh.ignoreLock=true", "-Dinherited=1"));
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(List.of(arguments.split(" ")));
        return FizeauProcess.start(directory, new ProcessBuilder(command).directory(directory.toFile()));
    }
}
