package io.fizeau.bench.coordinator.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Parts of a run on the nodes of a real Slurm, one of which is lost. */
@Timeout(300)
class SlurmIT {
    private static final List<String> SHORT = List.of(
            "--transports",
            "tls-nio",
            "--suites",
            "roundtrip",
            "--skip-tck",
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
    void shouldMeasureEachPartOnAPairOfNodesAndRepeatWhatALostNodeHadMeasured() throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/slurmctld")) && Files.exists(Path.of("/usr/sbin/munged")),
                "needs Slurm: install slurmctld, slurmd, slurm-client and munge");
        try (Boxes boxes = Boxes.start(3, "")) {
            boxes.sh("slurm", 3);
            Boxes.Run submitted = boxes.fizeau("run --slurm 2 --against self", SHORT);
            assertThat(submitted.awaitEnd()).as(submitted.said()).isZero();
            Path run = boxes.runFolder();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> boxes.processes(2).contains("ServerMain"));

            boxes.sh("kill", 2);

            await().atMost(Duration.ofSeconds(200))
                    .pollInterval(Duration.ofSeconds(3))
                    .until(() -> {
                        boxes.sh("hurry", 0);
                        return boxes.fizeau("show --progress", List.of(run.toString()))
                                        .awaitEnd()
                                == 0;
                    });
            JsonNode manifest = RunReader.manifestJson(RunFiles.open(run));
            assertThat(manifest.path("complete").asBoolean()).isTrue();
            assertThat(RunReader.read(run).rows())
                    .map(row -> row.key().param("variant"))
                    .containsExactlyInAnyOrder("base", "candidate");
            assertThat(StreamSupport.stream(manifest.path("forks").spliterator(), false))
                    .hasSize(4)
                    .allSatisfy(fork -> {
                        assertThat(fork.path("status").asText())
                                .as(fork.toString())
                                .isEqualTo("OK");
                        assertThat(fork.path("round").asText())
                                .isEqualTo(fork.path("notes").path("part").asText());
                        assertThat(run.resolve(fork.path("file").asText())).exists();
                    });
        }
    }
}
