package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.OptionGroup;
import io.fizeau.bench.coordinator.experiment.ValueArity;
import io.fizeau.bench.coordinator.hosts.NamespaceHosts;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares JMH jars that know nothing of Fizeau. */
class JarRunIT {
    private static final String SHORT_FORKS = " -wi 1 -w 100ms -i 1 -r 150ms";
    private static final String BENCHMARKS = """
            @State(Scope.Thread) public static class Opaque { @Param("a,b c") public String transport; @Param("7") public int variant; }
            @State(Scope.Thread) public static class Fresh { @Setup(Level.Iteration) public void reset() {} }
            static void spin(long ms) { for (long t = System.nanoTime(); System.nanoTime() - t < ms * 1_000_000; ) {} }
            public static class Library { public static long work() { return WORK; } }

            @Benchmark @BenchmarkMode(Mode.AverageTime) @Fork(jvmArgs = "-Dreplaced=true", jvmArgsAppend = "-Ddeclared=yes")
            public void planted(Opaque params) {
                if (!params.transport.equals("a,b c") || params.variant != 7 || System.getProperty("declared") == null
                        || Boolean.getBoolean("replaced") == Boolean.getBoolean("given")
                        || Demo.class.getResource("/tools/jackson/databind/JsonNode.class") != null) {
                    throw new AssertionError();
                }
                spin(Library.work());
            }
            @Benchmark @BenchmarkMode(Mode.SampleTime) @Threads(2) public void sampled() { spin(1); }
            @Benchmark @Warmup(iterations = 2, time = 3) @Measurement(iterations = 4, time = 1) public void annotated() {}
            @State(Scope.Thread) @AuxCounters public static class Counters { public long hits; }
            @Benchmark @Group("pair") public void read(Counters counters) { counters.hits += 3; spin(1); }
            @Benchmark @Group("pair") public void write() { spin(WORK); }
            @Benchmark @Threads(Threads.MAX) public void everyCpu() {}
            @Benchmark @Measurement(batchSize = WORK) public void batch() {}
            @Benchmark @Warmup(iterations = 1) @Measurement(time = 2) public void fixture(Fresh state) {}
            @Benchmark @BenchmarkMode(Mode.SingleShotTime) public void once() {}
            @Benchmark public void slow() { spin(250); }
            @Benchmark public void throwing() { if (WORK > 1) throw new NoSuchMethodError("int demo.Gone.size()"); }
            @Benchmark public void exiting() { if (WORK > 1) Runtime.getRuntime().halt(9); }
            @Benchmark public void hanging() { while (WORK > 1 && System.nanoTime() != 0) {} }
            """;

    @TempDir
    static Path jars;

    @TempDir
    Path home;

    @BeforeAll
    static void compile() throws IOException {
        JmhJar.write(
                jars.resolve("old.jar"),
                BENCHMARKS.replace("WORK", "1")
                        + "@Benchmark public void removed() {} @Benchmark public void changed() {}");
        JmhJar.write(
                jars.resolve("new.jar"),
                BENCHMARKS.replace("WORK", "10") + "@Benchmark @Threads(2) public void changed() {}");
        Files.writeString(jars.resolve("text.jar"), "text");
        PluginJar.withoutServices(jars);
        Files.writeString(Files.createDirectory(jars.resolve("ancient")).resolve("jmh.properties"), "jmh.version=1.19");
    }

    private static String[] arguments(String text) {
        return text.replace("JARS", jars.toString()).split(" ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run JARS/new.jar --fail-on-regression | needs either one --against",
                "run JARS/new.jar --affected | needs either one --against",
                "run JARS/none.jar --against self | does not exist",
                "run JARS/text.jar --against self | is not a jar",
                "run JARS/new.jar --against JARS/bare.jar | is not a JMH jar",
                "run JARS/new.jar JARS/old.jar | --against names the baseline",
                "run JARS/new.jar --against main | is not in a git working tree",
                "run JARS/new.jar --against self --build-command make | has no effect",
                "run JARS/new.jar --against self --jvm-args=-Xbad -- once | does not start",
                "run JARS/new.jar --against self -- nothing | no benchmark matches",
                "run JARS/new.jar --against self -- -p size=1 | no selected benchmark has that parameter",
                "run JARS/new.jar --against self -- -f 2 | use --rounds",
                "run JARS/new.jar --against self -- -rf json | jmh.json",
                "run JARS/new.jar --against self --metric hits | hits=higher",
                "run JARS/new.jar --baseline fast -- slow once | known: once, slow",
                "run JARS/new.jar --against JARS/old.jar -- batch | its batch size changed",
                "run JARS/ancient:JARS/new.jar --against self | has JMH 1.19: build it with JMH 1.21 or later",
                "run JARS/new.jar --against self --flamegraph -- -prof gc | one profiler in each run",
                "run JARS/new.jar --against self --slurm 2 --strict | after the job",
                "run JARS/ancient --against self | add the annotation processor",
                "run JARS/new.jar --against self --affected | needs two builds",
                "run JARS/new.jar --against self --part 0/2 | --part needs --out",
                "run JARS/new.jar --against self --part 2/2 --out runs | from 0 to N - 1",
                "sweep JARS/new.jar | takes no jar"
            })
    void shouldRejectBeforeMeasuring(String command, String reason) {
        assertThat(DryRun.of(home, arguments(command)).error()).contains(reason);
    }

    @Test
    void shouldRejectEveryOptionOfTheTransportSuites() {
        List<ExperimentKey<?>> keys = ExperimentKeys.ofCommand(ExperimentKind.JAR).stream()
                .filter(key -> !key.appliesTo(ExperimentKind.JAR) && key.group() != OptionGroup.FILE_ONLY)
                .toList();

        assertThat(keys).contains(TRANSPORTS, SUITES, HOSTS).allSatisfy(key -> {
            String option = key.option() + (key.arity() == ValueArity.FLAG ? "" : "=2");
            assertThat(DryRun.of(home, arguments("run JARS/new.jar --against self " + option))
                            .error())
                    .contains(key.option() + " does not apply to a jar");
        });
    }

    @Test
    void shouldPlanAJarWithoutABaseline() {
        assertThat(DryRun.of(home, arguments("run JARS/new.jar")).plan())
                .contains("Demo.annotated: warm-up 2 x 3000 ms")
                .doesNotContain("identical", "Not measured");
    }

    @Test
    void shouldPlanFromTheAnnotations() {
        assertThat(DryRun.of(home, arguments("run JARS/new.jar --against JARS/old.jar"))
                        .plan())
                .contains(
                        "Demo.removed: only in base",
                        "Demo.annotated: warm-up 2 x 3000 ms, measurement 4 x 1000 ms, time-sliced",
                        "Demo.sampled (2 threads)",
                        "Demo.planted: ",
                        "Demo.fixture: warm-up 1 x 10000 ms, measurement 5 x 2000 ms",
                        "not sliced: a single shot")
                .containsPattern("Demo.everyCpu.*not sliced: with a thread on every CPU")
                .containsPattern("Demo.fixture: .*not sliced: .*Level.Iteration")
                .doesNotContain("A/A");
    }

    @Test
    void shouldOfferToReplaceLongAnnotations() {
        String command = "run JARS/new.jar --against self --rounds 40 -- annotated";

        assertThat(DryRun.of(home, arguments(command)).plan())
                .contains("Note: --adaptive replaces")
                .doesNotContain("--affected");
        assertThat(DryRun.of(home, arguments(command.replace("self", "JARS/old.jar")))
                        .plan())
                .contains("Note: --affected measures");
        assertThat(DryRun.of(home, arguments(command.replace(" -- ", " --adaptive -- ")))
                        .plan())
                .contains("Demo.annotated: adaptive warm-up, measurement 3 x 500 ms")
                .doesNotContain("--adaptive");
    }

    @Tag("release")
    @Test
    void shouldReportTheMethodsAndCountersOfAGroup() throws Exception {
        run("run JARS/new.jar --against JARS/old.jar --rounds 1 -- pair" + SHORT_FORKS, 0);

        Map<String, Double> rates = RunEvaluation.of(RunReader.read(runFolder())).comparisons().stream()
                .collect(Collectors.toMap(
                        comparison -> comparison.metric().id(),
                        comparison -> comparison.value().value()));
        assertThat(rates).containsOnlyKeys("throughput", ":read", ":write", ":hits");
        assertThat(rates.get(":read") + rates.get(":write")).isCloseTo(rates.get("throughput"), withinPercentage(0.01));
        assertThat(rates.get(":hits")).isGreaterThan(2.99 * rates.get(":read"));
    }

    @Tag("ci")
    @Test
    void shouldListTheCountersOfOneJarAndCompareTheSelectedOne() throws Exception {
        JmhJar.write(jars.resolve("inbox.jar"), """
                @State(Scope.Thread) public static class Queue { @Param({"1", "1000"}) public int acceptEvery; long calls; }
                @State(Scope.Thread) @AuxCounters(AuxCounters.Type.EVENTS) public static class Outcomes { public long delivered; }
                @Benchmark @BenchmarkMode(Mode.SingleShotTime) @Measurement(batchSize = 5000)
                public void offer(Queue queue, Outcomes outcomes) { if (++queue.calls % queue.acceptEvery == 0) outcomes.delivered++; }
                """);

        String output = run("run JARS/inbox.jar --rounds 1 --metric delivered=higher --baseline 1000 -- -wi 0 -i 1", 0);

        assertThat(output.replaceAll("\\s+", " "))
                .containsPattern("effect on delivered .* acceptEvery=1 1000 1000x higher")
                .containsPattern("offer 1000 [\\d.]+ .?s 1 :delivered 5 ");
        assertThat(OutputFormat.CSV.render(RunTable.of(RunReader.read(runFolder())), false))
                .contains(",:delivered,false,#,higher,");
    }

    @Test
    void shouldFailTheGateOnAPlantedRegression() throws Exception {
        String output = run(
                "run JARS/new.jar --against JARS/old.jar --fail-on-regression -- planted -jvmArgs -Dgiven=true"
                        + SHORT_FORKS,
                1);

        assertThat(output).containsPattern("Demo.planted +time .* slower").contains("REGRESSED");
        assertThat(output.toLowerCase(Locale.ROOT)).doesNotContain("server", "loopback");
        assertThat(runFolder().resolve("report.html")).isNotEmptyFile();
        assertThat(runFolder().resolve("jmh.json")).content().contains("-Dgiven=true");
        assertThat(RunReader.read(runFolder().resolve("jmh.json")).rows()).hasSize(2);
        assertThat(DryRun.of(home, arguments("run JARS/new.jar " + runFolder().resolve("experiment.yaml")))
                        .plan())
                .contains("1 benchmark, ", "old.jar");
    }

    @Tag("ci")
    @Test
    void shouldNotPassALaterGateWithoutAChangedBenchmark() throws Exception {
        run("run JARS/new.jar --against JARS/old.jar --rounds 1 -- once changed" + SHORT_FORKS, 0);

        assertThat(RunEvaluation.of(RunReader.read(runFolder())).gate().lines())
                .anyMatch(line -> line.startsWith("Undecided: Demo.changed was not compared: only in "));
    }

    @Tag("release")
    @Test
    void shouldKeepTheOtherResultsIfBenchmarksFail() throws Exception {
        String output = run(
                "run JARS/new.jar --against JARS/old.jar --rounds 1 -- -e everyCpu -e planted -e annotated -e fixture -e pair -to 1s"
                        + SHORT_FORKS,
                1);

        assertThat(output.replaceAll("\\s+", " "))
                .contains(
                        "Demo.throwing [candidate]: 1 of 1 fork failed: NoSuchMethodError: int demo.Gone.size() (Demo.java:",
                        "Demo.exiting [candidate]: 1 of 1 fork failed: the fork's JVM ended with exit status 9",
                        "Demo.hanging [candidate]: 1 of 1 fork failed: an iteration was killed at its time limit");
        assertThat(RunReader.read(runFolder()).rows())
                .filteredOn(row -> !row.successfulForks().isEmpty())
                .hasSize(9);
        // JMH's SampleBuffer rounds down to 10 bits, so a spin of 1 ms can read as 999,424 ns.
        assertThat(output).containsPattern("Demo.sampled \\(2 threads\\) +p50 +(999 us|[\\d.]+ ms)");
    }

    @Test
    @Tag("alone") // the CPU time of a spin varies if other tests take its CPU
    void shouldNameTheFrameThatGrew() throws Exception {
        String output =
                run("run JARS/new.jar --against JARS/old.jar --rounds 1 --flamegraph -- planted" + SHORT_FORKS, 0);

        assertThat(output.replaceAll("\\s+", " ")).containsPattern("grew Demo.planted .*: Demo.spin \\+[\\d.]+ ms");
        assertThat(runFolder().resolve("report.html"))
                .content()
                .contains("Flame graphs", "Per operation")
                .doesNotContain("Per message");
    }

    @Test
    @Tag("hosts")
    void shouldDivideTheBenchmarksAmongSlurmNodes() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.startSlurm(2)) {
            Path jar = hosts.share(jars.resolve("old.jar"));
            FizeauProcess submitted = hosts.fizeau(
                    "run " + jar + " --against self --slurm 2 --rounds 1 -- planted once removed" + SHORT_FORKS,
                    List.of());
            assertThat(submitted.exitStatus()).as(submitted.out()).isZero();
            await().forever().pollInterval(Duration.ofSeconds(1)).until(hosts::isQueueEmpty);

            Run merged = RunReader.read(hosts.runFolder());
            assertThat(merged.isIntact()).as(hosts.jobLogs()).isTrue();
            assertThat(merged.rows())
                    .allMatch(row -> row.successfulForks().size() == 1)
                    .map(row ->
                            row.key().simpleName() + ' ' + row.forks().get(0).note(Notes.PART))
                    .containsExactlyInAnyOrder(
                            "Demo.once 0",
                            "Demo.once 0",
                            "Demo.planted 1",
                            "Demo.planted 1",
                            "Demo.removed 0",
                            "Demo.removed 0");
        }
    }

    @Tag("ci")
    @Test
    void shouldLeaveNoForkRunningIfTheCoordinatorIsKilled() throws Exception {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, arguments("run JARS/new.jar --against self --no-slices -- hanging"))) {
            fizeau.whileRunning()
                    .until(() -> fizeau.handle()
                            .descendants()
                            .anyMatch(process ->
                                    process.info().commandLine().orElse("").contains("ForkedMain")));
            List<ProcessHandle> processes = fizeau.handle().descendants().toList();
            fizeau.signal("KILL");

            FizeauProcess.assertExited(processes);
        }
    }

    /** A script stands in for Maven, and resolves every artifact to one of the jars. */
    @Tag("release")
    @ParameterizedTest
    @CsvSource({"old.jar, base used old.jar", "bare.jar, this is an A/A test"})
    void shouldStateWhetherAReplacedLibraryRan(String library, String statement) throws Exception {
        Path maven = Files.writeString(
                home.resolve("mvn"),
                "#!/bin/sh\nfor a; do case $a in -Dmdep.outputFile=*) echo '" + jars.resolve(library)
                        + "' > \"${a#*=}\";; esac; done\n");
        assertThat(maven.toFile().setExecutable(true)).isTrue();

        assertThat(run("run JARS/new.jar --against demo:library:1 --rounds 1 -- planted" + SHORT_FORKS, 0))
                .contains(statement);
        assertThat(RunEvaluation.of(RunReader.read(runFolder()))
                        .gate()
                        .lines()
                        .contains("Undecided: base never loaded the library that it replaces."))
                .isEqualTo(library.equals("bare.jar"));
    }

    @Tag("ci")
    @Test
    void shouldEndAForkThatLeavesAThreadRunningAndRunItsShutdownHooks() throws Exception {
        Path marker = home.resolve("hook");
        JmhJar.write(jars.resolve("stray.jar"), """
                static {
                    Thread stray = new Thread(new java.util.concurrent.Semaphore(0)::acquireUninterruptibly);
                    stray.setDaemon(false);
                    stray.start();
                    Runtime.getRuntime().addShutdownHook(new Thread(new java.io.File("%s")::mkdir));
                }
                @Benchmark @BenchmarkMode(Mode.SingleShotTime) public void once() {}
                """.formatted(marker));

        run("run JARS/stray.jar --against self --rounds 1 --" + SHORT_FORKS, 0);

        assertThat(runFolder().resolve("jmh.log")).content().doesNotContain("shutdown timeout");
        assertThat(marker).exists();
    }

    private String run(String command, int status) throws Exception {
        Function<List<String>, ProcessBuilder> withHomeOnPath = words -> {
            ProcessBuilder builder = new ProcessBuilder(words);
            builder.environment().put("PATH", home + File.pathSeparator + System.getenv("PATH"));
            return builder;
        };
        try (FizeauProcess fizeau = FizeauProcess.start(home, withHomeOnPath, arguments(command))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            return fizeau.out();
        }
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }
}
