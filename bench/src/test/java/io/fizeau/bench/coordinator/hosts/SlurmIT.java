package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Runs the parts of an experiment on a real Slurm cluster. One node fails, and the job detects that before Slurm does. */
@Tag("hosts")
class SlurmIT {
    private static final List<String> SHORT_RUN = List.of(
            "--transports",
            "tls-blocking",
            "--suites",
            "roundtrip",
            "--rounds",
            "1",
            "--",
            "-wi",
            "1",
            "-w",
            "100ms",
            "-i",
            "1",
            "-r",
            "1s");

    @Test
    void shouldRunEachPartOnTwoNodesAndRequeueAfterNodeFailure() throws Exception {
        try (NamespaceHosts hosts = NamespaceHosts.startSlurm(3)) {
            FizeauProcess submitted = hosts.fizeau("run --slurm 2 --against self", SHORT_RUN);
            assertThat(submitted.exitStatus()).as(submitted.out()).isZero();
            Path run = hosts.runFolder();
            await().forever().until(() -> hosts.processes(2).contains("ServerMain"));

            hosts.sh("kill", 2);

            await().forever().pollInterval(Duration.ofSeconds(1)).until(() -> {
                hosts.sh("hurry", 2);
                return hosts.isQueueEmpty();
            });
            String logs = hosts.jobLogs();
            FizeauProcess progress = hosts.fizeau("show --progress", List.of(run.toString()));
            assertThat(progress.exitStatus()).as(progress.out() + logs).isZero();
            FizeauProcess shown = hosts.fizeau("show", List.of(run.toString()));
            assertThat(shown.exitStatus()).as(shown.out()).isZero();
            assertThat(shown.out()).containsPattern("client box[13]").doesNotContain("localhost", "ignored");
            JsonNode manifest = RunReader.manifestJson(RunFiles.open(run));
            assertThat(manifest.path("complete").asBoolean()).isTrue();
            assertThat(RunReader.read(run).rows())
                    .map(row -> row.key().param("variant"))
                    .containsExactlyInAnyOrder("base", "candidate");
            assertThat(StreamSupport.stream(manifest.path("forks").spliterator(), false))
                    .hasSize(4)
                    .allSatisfy(fork -> {
                        assertThat(fork.path("status").asString())
                                .as(fork + logs)
                                .isEqualTo("OK");
                        assertThat(fork.path("round").asString())
                                .isEqualTo(fork.path("notes").path("part").asString());
                        assertThat(run.resolve(fork.path("file").asString())).exists();
                    });
        }
    }
}
