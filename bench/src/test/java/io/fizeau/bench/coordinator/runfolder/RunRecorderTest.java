package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.results.run.ComparisonPlan;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ManifestHost;
import io.fizeau.results.run.ManifestPath;
import io.fizeau.results.run.ManifestScenario;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.MeasurementMethod;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.ProjectCommit;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.run.TckOutcome;
import io.fizeau.results.run.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;
import tools.jackson.databind.JsonNode;

class RunRecorderTest {
    private static final BuildInfo BUILD = new BuildInfo("1", "c", "false", "h", Map.of("jmh", "1.37"));

    @TempDir
    Path runs;

    private static List<ManifestTransport> transports() {
        return List.of(
                new ManifestTransport(
                        "t+l",
                        "t",
                        List.of("reliable"),
                        "blocking",
                        false,
                        "no driver",
                        new TckOutcome("FAILED", 5, 2, 3, "shouldEcho"),
                        true,
                        "t",
                        List.of("url"),
                        "url",
                        "t?a=1+l"),
                new ManifestTransport(
                        "t",
                        "t",
                        List.of(),
                        "spinning",
                        true,
                        "",
                        TckOutcome.notRun("x"),
                        false,
                        "",
                        List.of(),
                        "",
                        ""));
    }

    private static Manifest manifestWithEveryField() {
        List<ManifestTransport> transports = transports();
        RoundCounts rounds = new RoundCounts(6, 4, Long.MAX_VALUE - 1);
        List<SkippedTransport> skipped =
                List.of(new SkippedTransport("u", "a"), new SkippedTransport("B.c", "b", true));
        List<ManifestHost> hosts = List.of(new ManifestHost("client", "box", "192.0.2.1", "eth0", true));
        ManifestPath path = new ManifestPath("delay=1ms", "2.00 ms RTT", true);
        List<Variant> variants = List.of(new Variant(
                "v",
                "t",
                "main",
                List.of("p.jar"),
                "21",
                List.of("-Da=b c"),
                "hash",
                BUILD.fields(),
                Map.of("collector", "G1"),
                Map.of("collector", "Z"),
                transports));
        ProjectCommit project = new ProjectCommit("abc", "2027-01-08T00:00:00Z", true);
        List<ManifestScenario> scenarios = List.of(new ManifestScenario(
                1, 5, MeasurementMethod.BLOCKS, "why", List.of(new RowKey("a.B.c", Map.of("p", "1")))));
        RowKey key = new RowKey("a.B.c", Map.of("p", "1"));
        return new Manifest(
                "x",
                true,
                "why",
                "2027-01-08T00:00:00Z",
                "2027-01-08T00:01:00Z",
                "quick",
                "LOOPBACK",
                List.of("run"),
                BUILD.fields(),
                Map.of("cpu", "c"),
                Map.of("collector", "G1"),
                rounds,
                transports,
                skipped,
                hosts,
                Optional.of(path),
                Optional.of(project),
                scenarios,
                List.of(new ForkEntry(
                        3,
                        2,
                        1,
                        "",
                        key,
                        false,
                        "broken",
                        "2027-01-08T00:00:01Z",
                        "2027-01-08T00:00:02Z",
                        Map.of(Notes.UNSLICED, "why"),
                        List.of(new ForkFinding("KIND", ForkImpact.DISTORTION, "label", "text")))),
                Optional.of(new StoppingStatus(0.01, 60, StoppingState.TIME_LIMIT)),
                Optional.of(new SweepResult(
                        List.of("p99=1ms"),
                        List.of("encrypted"),
                        List.of(2000.0),
                        1000,
                        0.05,
                        2,
                        List.of(new SweepBracket(key.params(), 500, Double.NaN, "NO_LIMIT", "why", true, 0)))),
                List.of(),
                Map.of("collector", "Z"),
                "none",
                new ComparisonPlan(
                        "old", variants, Map.of("p", List.of("1", "2")), List.of("p"), RunChecks.DEFAULT, true));
    }

    @Test
    void shouldReadBackTheRecordsOfTheManifest() {
        Manifest written = manifestWithEveryField();
        RunFolder folder = RunFolder.create(runs, Instant.EPOCH, "x");
        folder.writeManifest(written);

        Run run = folder.reader().readAllForks();

        assertThat(run.manifest()).isEqualTo(written);
        JsonNode json = RunReader.manifestJson(run.files());
        assertThat(json.at("/variants/0/build")).isEqualTo(json.get("build"));
        assertThat(json.propertyNames())
                .containsExactlyInAnyOrder(
                        "schema",
                        "label",
                        "complete",
                        "incompleteReason",
                        "startedAt",
                        "endedAt",
                        "preset",
                        "topology",
                        "commandLine",
                        "build",
                        "host",
                        "jvm",
                        "server",
                        "impairment",
                        "rounds",
                        "transports",
                        "skipped",
                        "hosts",
                        "networkPath",
                        "project",
                        "scenarios",
                        "forks",
                        "stopping",
                        "sweep",
                        "baseline",
                        "checks",
                        "variants",
                        "order",
                        "selectedParams",
                        "byHostState");
        assertThat(json.at("/forks/0").propertyNames())
                .containsExactlyInAnyOrder(
                        "index",
                        "round",
                        "orderInRound",
                        "file",
                        "benchmark",
                        "params",
                        "status",
                        "reason",
                        "startedAt",
                        "endedAt",
                        "notes",
                        "findings");
        assertThat(json.at("/sweep/brackets/0").toString())
                .isEqualTo(
                        "{\"params\":{\"p\":\"1\"},\"sustainedPerSecond\":500.0,\"failedPerSecond\":null,\"state\":\"NO_LIMIT\",\"reason\":\"why\",\"generatorLimited\":true}");
        assertThat(json.at("/hosts/0/host").asString()).isEqualTo("box");
        assertThat(json.at("/skipped/0").propertyNames()).containsExactly("spec", "reason");
        assertThat(json.at("/transports/1").propertyNames())
                .containsExactly("spec", "name", "guarantees", "waitStrategy", "available", "reason", "tck");
        assertThat(json.at("/transports/1/tck").propertyNames())
                .containsExactly("verdict", "passed", "failed", "skipped", "detail");
    }

    @Test
    void shouldDescribeTheSameJvmsWhicheverForkRanFirst() {
        List<String> plain = List.of("-Da=1", "-XX:+UseSerialGC", "-Xmx64m");
        List<String> own = List.of("-Da=1", "-XX:+UseParallelGC", "-Xmx32m", "-XX:+AlwaysPreTouch");

        Run first = record(Redaction.ofSecrets(List.of()), List.of(plain, own));
        Run second = record(Redaction.ofSecrets(List.of()), List.of(own, plain));

        assertThat(first.manifest().jvm())
                .isEqualTo(second.manifest().jvm())
                .containsEntry(JvmDescription.OPTIONS_KEY, "-Da=1")
                .doesNotContainKeys("collector", "flag.MaxHeapSize", "flag.AlwaysPreTouch");
        assertThat(first.manifest().server())
                .isEqualTo(second.manifest().server())
                .containsOnlyKeys("javaVersion");
        assertThat(first.rows().get(0).jvm()).isEqualTo(second.rows().get(1).jvm());
        JvmDescription jvm = second.rows().get(0).jvm().orElseThrow();
        assertThat(jvm.options()).isEqualTo(own);
        assertThat(jvm.collector()).isEqualTo("Parallel GC");
        assertThat(jvm.maxHeapBytes()).hasValue(32 << 20);
    }

    @Test
    void shouldRedactTheOptionsOfARow() throws IOException {
        Run run = record(
                Redaction.of(List.of("lab"), new UserIdentity("alice", "/home/alice")),
                List.of(List.of("-Dpeer=lab", "-Dlog=/home/alice/x")));

        assertThat(run.rows().get(0).jvm().orElseThrow().options()).containsExactly("-Dpeer=<host>", "-Dlog=~/x");
        assertThat(run.rows().get(0).serverJvm().orElseThrow().options()).containsExactly("-Dpeer=<host>", "-Dlog=~/x");
        try (Stream<Path> files = Files.walk(run.location())) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("alice", "=lab"));
        }
    }

    /** Records one row for each list of JVM options. Only the first server reports its metadata, as in a real run. */
    private Run record(Redaction redaction, List<List<String>> optionsByRow) {
        List<PlannedRow> rows = optionsByRow.stream()
                .map(options -> new PlannedRow("a.B.c" + options.size(), Map.of(), "", "", 1))
                .toList();
        RunFolder folder = RunFolder.create(runs, Instant.EPOCH, "x", redaction);
        RunRecorder recorder = new RunRecorder(
                folder,
                new Schedule(List.of(PlannedScenario.alone(rows, "")), 1, false, 1, Map.of()),
                "",
                List.of(),
                List.of(),
                new RunMetadata(
                        "x",
                        Instant.EPOCH,
                        "",
                        "LOOPBACK",
                        "none",
                        List.of(),
                        BUILD,
                        Map.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        RunChecks.DEFAULT));
        String firstOptions = String.join(" ", optionsByRow.get(0));
        Map<String, String> server = Map.of(
                "javaVersion", "17", "arguments", firstOptions, "collector", firstOptions, "flag.A", firstOptions);
        for (int i = 0; i < rows.size(); i++) {
            List<String> options = optionsByRow.get(i);
            Map<Note, String> notes =
                    Map.of(Notes.JVM.server(), "17 G1 heap 64m", Notes.JVM_ARGS.server(), String.join(" ", options));
            recorder.add(
                    rows.get(i),
                    0,
                    i,
                    new ForkOutcome(
                            result(rows.get(i), options),
                            "",
                            notes,
                            List.of(),
                            server,
                            List.of(),
                            Instant.EPOCH,
                            Instant.EPOCH));
        }
        recorder.finish(new RunOutcome(true, "", 0));
        return folder.reader().readAllForks();
    }

    private static RunResult result(PlannedRow row, List<String> options) {
        IterationParams once = new IterationParams(IterationType.MEASUREMENT, 1, TimeValue.seconds(1), 1);
        BenchmarkParams params = new BenchmarkParams(
                row.benchmark(),
                "",
                true,
                1,
                new int[] {1},
                List.of(),
                1,
                0,
                once,
                once,
                Mode.AverageTime,
                new WorkloadParams(),
                TimeUnit.NANOSECONDS,
                1,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                options,
                "17",
                "VM",
                "17",
                "1.37",
                TimeValue.NONE);
        IterationResult iteration = new IterationResult(params, once, null);
        iteration.addResult(new AverageTimeResult(ResultRole.PRIMARY, "", 1_000, 1_000, TimeUnit.NANOSECONDS));
        return new RunResult(params, List.of(new BenchmarkResult(params, List.of(iteration))));
    }
}
