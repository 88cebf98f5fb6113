package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.link.UnimpairedRunLink;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.results.run.DeclaredServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests forks that start from a CDS archive, which HotSpot creates only for jars. */
@Timeout(120)
@Tag("ci")
class ForkRunnerIT {
    private static final Path JAR = Path.of("target/benchmarks.jar").toAbsolutePath();

    @TempDir
    Path directory;

    @Test
    void shouldMapClassesFromCdsArchive() throws IOException {
        RunFolder folder = RunFolder.create(directory, Instant.EPOCH, "classes");
        SuitePlan plan = Plans.plan(
                Plans.SIX_ROUNDS,
                "roundtrip",
                Plans.settings("tcp-nio", "32", "", "", "-wi", "0", "-i", "1", "-r", "50ms"));
        ForkPlan fork = plan.fork(plan.rows().get(0));
        PlannedRow row = TransportRows.of(
                "io.fizeau.bench.suite.RoundTripBenchmark.closed",
                Map.of("transport", "tcp-nio", "messageBytes", "32"),
                "closed",
                1,
                DeclaredServerOptions.NONE);
        ForkLaunch build =
                new ForkLaunch("", List.of("-Xlog:class+load"), JAR.toString(), "", BenchmarkEntries.installed());
        try (WarmClients clients = new WarmClients(Optional.empty());
                ForkRunner runner = new ForkRunner(any -> fork, folder, UnimpairedRunLink.LOOPBACK, build, clients)) {
            CdsArchive archive = new CdsArchive(directory.resolve("cache/classes.jsa"), JAR.toString());
            assertThat(archive.isCurrent()).isFalse();
            archive.create();
            assertThat(archive.isCurrent()).isTrue();
            Path otherBuild = Files.copy(JAR, directory.resolve("other.jar"));
            assertThat(new CdsArchive(archive.file(), otherBuild.toString()).isCurrent())
                    .isFalse();
            for (String option : List.of("-XX:+UseZGC", "-Xshare:off")) {
                assertThat(archive.isAcceptedBy(build.java(row.benchmark()), List.of(option), JAR.toString()))
                        .as(option)
                        .isFalse();
            }
            runner.use(archive);

            ForkOutcome outcome = runner.run(row, 0);

            assertThat(outcome.reason()).isEmpty();
            assertThat(Files.readString(folder.jmhLog())).contains("TcpNioTransport source: shared objects file");
            assertThat(JmhJson.normalize(outcome.result().getParams()).getJvmArgs())
                    .as("recorded JVM options are reproducible")
                    .noneMatch(argument -> argument.contains("classes.jsa"));
            assertThat(outcome.files()).anyMatch(file -> file.endsWith("0-service.hlog"));
        }
        assertThat(folder.histogramDirectory())
                .as("the files of a fork that was not recorded")
                .doesNotExist();
    }
}
