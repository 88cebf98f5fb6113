package io.fizeau.bench.coordinator.run;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_FROM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.cli.JmhJar;
import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.YamlFile;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.RowCatalog;
import io.fizeau.bench.coordinator.progress.EtaEstimator;
import io.fizeau.bench.coordinator.runfolder.GitCommand;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.source.BenchmarkSource;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.engine.FakeForks;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestScenario;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.RunReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.HdrHistogram.HistogramLogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs an experiment of each kind from code to the printed table. Only the forks are fakes. */
class PipelineIT {
    private static final double CAPACITY_PER_SECOND = 30_000;

    private final FakeForks forks = new FakeForks();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<Plan> plans = new ArrayList<>();
    private Runnable onNextSchedule = () -> {};

    @TempDir
    Path home;

    @Test
    void shouldCompareTransports() {
        forks.timeNs = row -> row.name().equals("udp") ? 3_000 : 1_000;
        forks.counters = row -> Map.of(Counter.CLIENT_BUSY, 1.0);
        Experiment experiment = Experiment.ofSuites()
                .with(SUITES, List.of("throughput"))
                .with(TRANSPORTS, List.of("tcp-nio", "udp"))
                .with(ROUNDS, 4);

        assertThat(run(experiment, ExitStatus.OK))
                .containsPattern("tcp-nio +1.00M/s .*baseline")
                .containsPattern("udp +333k/s .*3.0x slower");
        assertRepeatable(Experiment.ofSuites());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "250 | is limited by system calls | 4.0x faster",
                "970 | has no clear bottleneck | no relevant gain",
                "1000 | has no clear bottleneck | no relevant gain"
            })
    void shouldConfirmOrWithdrawADiagnosisByAnIntervention(double batchedNs, String bottleneck, String intervention) {
        forks.timeNs = row -> row.name().contains("batched") ? batchedNs : 1_000;
        forks.counters = row -> Map.of(
                Counter.CLIENT_BUSY,
                1.0,
                Counter.CLIENT_KERNEL,
                0.8,
                Counter.KERNEL_TIME,
                800.0,
                Counter.MESSAGE_INTERVAL,
                1_000.0,
                Counter.WAKE_UPS,
                0.0);
        Experiment experiment = Experiment.ofSuites()
                .with(SUITES, List.of("throughput"))
                .with(TRANSPORTS, List.of("inproc"))
                .with(ROUNDS, 1)
                .with(WHY, true)
                .withJmh(List.of("-p", "sends=each"));

        assertThat(run(experiment, ExitStatus.OK)).contains("inproc " + bottleneck, "sends=batched: " + intervention);
    }

    @Test
    void shouldFailTheGateOfAJar() throws IOException {
        Path jar = JmhJar.write(
                home.resolve("demo.jar"), "@Benchmark @BenchmarkMode(Mode.AverageTime) public void work() {}");
        forks.timeNs = row -> row.variant().equals("base") ? 100 : 200;
        Experiment experiment = Experiment.ofJar(ClassPath.parse(jar.toString()))
                .with(AGAINST, List.of("self"))
                .with(FAIL_ON_REGRESSION, true)
                .withJmh(List.of("-jvmArgs", "-Da=1", "work"));

        assertThat(run(experiment, ExitStatus.FAILED))
                .containsPattern("Demo.work .*100 ns +200 ns +2.0x slower")
                .contains("REGRESSED");
        assertRepeatable(Experiment.ofJar(ClassPath.parse(jar.toString())));
    }

    @ParameterizedTest
    @CsvSource({"0, 4, 7", "2, 2, 2"})
    void shouldRunTheForksThatAJarDeclaresUnlessTheRoundsAreSet(int rounds, int ofFew, int ofMany) throws IOException {
        Path jar = JmhJar.write(
                home.resolve("demo.jar"),
                "@Benchmark @BenchmarkMode(Mode.AverageTime) @Fork(1) public void few() {}"
                        + " @Benchmark @BenchmarkMode(Mode.AverageTime) @Fork(7) public void many() {}");
        Experiment experiment =
                Experiment.ofJar(ClassPath.parse(jar.toString())).with(AGAINST, List.of("self"));

        run(rounds == 0 ? experiment : experiment.with(ROUNDS, rounds), ExitStatus.OK);

        assertThat(RunReader.read(runFolder()).rows())
                .hasSize(4)
                .allSatisfy(row ->
                        assertThat(row.forks()).hasSize(row.key().benchmark().endsWith("few") ? ofFew : ofMany));
    }

    @Test
    void shouldStoreTheCommitOfAJarButNoRemote(@TempDir Path project) throws Exception {
        Path source = Files.writeString(project.resolve("Demo.java"), "");
        Path jar = JmhJar.write(
                Files.createDirectory(project.resolve("target")).resolve("demo.jar"),
                "@Benchmark @BenchmarkMode(Mode.AverageTime) public void work() {}");
        GitCommand.run(project, "init", "-q");
        GitCommand.run(project, "remote", "add", "origin", "https://private.invalid/demo.git");
        GitCommand.run(project, "add", "Demo.java");
        GitCommand.run(
                project,
                "-c",
                "user.name=x",
                "-c",
                "user.email=x@x.invalid",
                "-c",
                "commit.gpgSign=false",
                "commit",
                "-qm",
                "x");
        Files.writeString(source, "changed");
        Instant date = Instant.parse(GitCommand.run(project, "log", "--format=%cI"));

        run(Experiment.ofJar(ClassPath.parse(jar.toString())).with(ROUNDS, 1), ExitStatus.OK);

        assertThat(RunReader.read(runFolder()).manifest().project())
                .contains(new ProjectCommit(GitCommand.run(project, "rev-parse", "HEAD"), date.toString(), true));
        assertThat(runFolder().resolve("manifest.json")).content().doesNotContain("private.invalid");
    }

    @Test
    void shouldNotCompleteAGridBeforeItsConfirmation() {
        List<Boolean> completeStates = new ArrayList<>();
        forks.counters = row -> Map.of(Counter.CLIENT_BUSY, 1.0);
        forks.timeNs = row -> row.name().contains("512") ? 500 : 1_000;
        onNextSchedule =
                () -> completeStates.add(RunReader.readManifest(runFolder()).complete());
        Experiment experiment = Experiment.ofSuites()
                .with(SUITES, List.of("throughput"))
                .with(TRANSPORTS, List.of("udp"))
                .with(ROUNDS, 4)
                .withJmh(List.of("-p", "mtu=512,1024,2048"));

        run(experiment, ExitStatus.OK);

        Manifest manifest = RunReader.readManifest(runFolder());
        assertThat(completeStates).containsExactly(false);
        assertThat(manifest.complete()).isTrue();
        assertThat(manifest.scenarios()).extracting(ManifestScenario::stage).containsExactly(0, 1);
    }

    @Test
    void shouldBracketTheCapacityInASweep() {
        Experiment experiment = Experiment.ofSweep()
                .with(TRANSPORTS, List.of("tcp-nio"))
                .with(SWEEP_FROM, "10k")
                .with(SWEEP_PRECISION, 0.2)
                .with(SWEEP_ROUNDS, 1);

        assertThat(run(experiment, ExitStatus.OK)).contains("28.28k/s was sustained by all forks, 33.63k/s failed");
        assertRepeatable(Experiment.ofSweep());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30000 | 0 | 28.28k/s was confirmed by longer forks, 33.63k/s failed in all",
                "25000 | 0 | 23.97k/s was confirmed by longer forks, 28.28k/s failed its confirmation",
                "0 | 1 | none: 10k/s failed its confirmation (p99 over 5.00 ms)"
            })
    void shouldConfirmATailLimitWithLongerForks(double pausingRate, int status, String expected) {
        forks.pausingRatePerSecond = pausingRate;
        Experiment experiment = Experiment.ofSweep()
                .with(TRANSPORTS, List.of("tcp-nio"))
                .with(SWEEP_FROM, "10k")
                .with(SWEEP_PRECISION, 0.2)
                .with(SWEEP_ROUNDS, 1)
                .withText(SLO, List.of("p99=5ms"));

        assertThat(run(experiment, status)).containsIgnoringWhitespaces(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tcp-nio,uds | 10k | | 0 | Choose uds: it meets p99 <= 5.00 ms at 10k msg/s, with 5.6x headroom. tcp-nio meets it too, with 2.8x",
                "tcp-nio,uds | 40k | | 0 | with 1.4x headroom. tcp-nio fails: saturated",
                "tls-nio,uds | 10k | encrypted | 0 | Choose tls-nio",
                "tcp-nio,tls-nio | 10k | | 0 | Choose any of tcp-nio, tls-nio",
                "tls-nio,udp | 10k | encrypted | 0 | udp fails: does not guarantee encrypted",
                "tls-nio,uds | 40k | encrypted | 1 | Nothing meets",
                "tcp-nio,uds | 80k | | 1 | Nothing meets p99 <= 5.00 ms at 80k msg/s"
            })
    void shouldDecideASweepAtTheRequiredRate(
            String transports, String rate, String needs, int status, String expected) {
        Experiment experiment = Experiment.ofSweep()
                .with(TRANSPORTS, List.of(transports.split(",")))
                .with(ExperimentKeys.RATES, List.of(rate))
                .with(ExperimentKeys.NEEDS, needs == null ? List.of() : List.of(needs))
                .with(SWEEP_PRECISION, 0.2)
                .with(SWEEP_ROUNDS, 1)
                .withText(SLO, List.of("p99=5ms"));

        // Only TCP has this parameter.
        assertThat(run(
                        experiment.withJmh(transports.endsWith("udp") ? List.of("-p", "noDelay=true") : List.of()),
                        status))
                .containsIgnoringWhitespaces(expected);
        assertRepeatable(Experiment.ofSweep());
    }

    private Path runFolder() {
        try (Stream<Path> files = Files.list(home)) {
            return files.filter(file -> Files.exists(file.resolve(RunFolder.EXPERIMENT_FILE)))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void assertRepeatable(Experiment blank) {
        Path folder = runFolder();
        assertThat(folder.resolve("report.html")).isNotEmptyFile();
        Experiment stored =
                ExperimentYaml.read(YamlFile.of(folder.resolve(RunFolder.EXPERIMENT_FILE)), blank, Set.of());

        assertThat(pipeline(true).run(stored)).isZero();

        Function<Plan, List<Object>> content = plan -> List.of(
                plan.schedule(),
                plan.policy(),
                plan.checks(),
                plan.experiment().variants(),
                ExperimentYaml.write(plan.experiment()));
        assertThat(content.apply(plans.get(1))).isEqualTo(content.apply(plans.get(0)));
    }

    private String run(Experiment experiment, int expectedStatus) {
        int status = pipeline(false).run(experiment);
        String text = output.toString(StandardCharsets.UTF_8);
        assertThat(status).as(text).isEqualTo(expectedStatus);
        return text;
    }

    private Pipeline pipeline(boolean isDryRun) {
        Terminal terminal = new Terminal(new PrintStream(output, true, StandardCharsets.UTF_8), false, 120);
        RunContext context = new RunContext(
                new LaunchSettings(home, terminal, List.of()), home, isDryRun, false, DispatchSettings.NONE);
        RunListener listener = new RunListener() {
            @Override
            public void onPlan(Plan plan, List<PreparedVariant> variants, EtaEstimator eta) {
                plans.add(plan);
            }

            @Override
            public ProgressListener onStart(Plan plan, List<PreparedVariant> variants, EtaEstimator eta) {
                plans.add(plan);
                return new ProgressListener() {
                    @Override
                    public void onStep(String description) {}

                    @Override
                    public void onMessage(String line) {
                        terminal.out().println(line);
                    }

                    @Override
                    public void onNextSchedule(Schedule schedule) {
                        onNextSchedule.run();
                    }
                };
            }
        };
        return new Pipeline(context, listener, source -> new WithFakeForks(source, forks));
    }

    private record WithFakeForks(BenchmarkSource real, FakeForks forks) implements BenchmarkSource {
        @Override
        public Experiment experiment() {
            return real.experiment();
        }

        @Override
        public RowCatalog catalog() {
            return real.catalog();
        }

        @Override
        public List<PreparedVariant> prepare(Plan plan) {
            return real.prepare(plan);
        }

        @Override
        public Experiment repeatable(Plan plan) {
            return real.repeatable(plan);
        }

        @Override
        public Testbed open(Plan plan) {
            return new FakeTestbed(real.open(plan), plan, forks);
        }

        @Override
        public void close() {
            real.close();
        }
    }

    private record FakeTestbed(Testbed real, Plan plan, FakeForks forks) implements Testbed {
        @Override
        public RunMetadata collectMetadata(ProgressListener progress, GracefulShutdown shutdown) {
            return real.collectMetadata(progress, shutdown);
        }

        @Override
        public Map<String, FakeForks> launchers(RunFolder folder, ProgressListener progress) {
            return plan.experiment().variants().stream()
                    .collect(Collectors.toMap(PlannedVariant::name, variant -> forks));
        }

        @Override
        public ForkProfiler profiler(RunFolder folder) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ForkOutcome runStep(RunFolder folder, PlannedRow row, ForkPlan fork, int round) {
            ForkOutcome outcome = forks.runOpenLoop(
                    row,
                    fork.timing().measuredTime(),
                    CAPACITY_PER_SECOND * (row.name().equals("uds") ? 2 : 1));
            LatencyResult responses =
                    (LatencyResult) outcome.result().getSecondaryResults().get("response");
            Path file = folder.path().resolve("0-response.hlog");
            try {
                HistogramLogWriter log = new HistogramLogWriter(file.toFile());
                log.outputComment("[response in nanoseconds; benchmark=" + row.benchmark() + " transport=any]");
                log.outputLogFormatVersion();
                log.outputLegend();
                log.outputIntervalHistogram(0, 1, responses.distribution().histogram(), 1e6);
                log.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return outcome.withFiles(List.of(file));
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
