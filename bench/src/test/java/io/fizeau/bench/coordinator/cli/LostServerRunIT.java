package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests that killing the server during an open loop fails the fork promptly and keeps the earlier results. */
@Tag("ci")
class LostServerRunIT {
    private static final String SERVER = "ServerMain";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "aeron-ipc"})
    void shouldFailForkAndKeepEarlierResults(String transport) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                "run",
                "--transports",
                transport,
                "--suites",
                "openloop",
                "--sizes",
                "32",
                "--rates",
                "2k",
                "--rounds",
                "2",
                "--",
                "-wi",
                "0",
                "-i",
                "1",
                "-r",
                "4s")) {
            ProcessHandle first = fizeau.whileRunning()
                    .until(() -> server(fizeau.handle()), Optional::isPresent)
                    .orElseThrow();
            ProcessHandle second = fizeau.whileRunning()
                    .until(
                            () -> server(fizeau.handle()).filter(server -> server.pid() != first.pid()),
                            Optional::isPresent)
                    .orElseThrow();
            // This usually hits the iteration; an earlier kill fails the fork too.
            await().pollDelay(Duration.ofSeconds(2)).until(() -> true);

            List<ProcessHandle> processes = fizeau.handle().descendants().toList();

            second.destroyForcibly();

            await().atMost(Duration.ofMinutes(1)).until(() -> !fizeau.handle().isAlive());
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(1);
            JsonNode forks = json("manifest.json").get("forks");
            assertThat(forks).hasSize(2);
            assertThat(forks.get(0).get("status").asString())
                    .as(forks.toString())
                    .isEqualTo("OK");
            assertThat(forks.get(1).get("status").asString()).isEqualTo("FAILED");
            assertThat(forks.get(1).get("reason").asString()).contains("the server process ended");
            assertThat(json("jmh.json").get(0).get("forks").asInt()).isEqualTo(1);
            FizeauProcess.assertExited(processes);
        }
    }

    private static Optional<ProcessHandle> server(ProcessHandle fizeau) {
        return fizeau.descendants()
                .filter(process -> ProcessTable.commandLine(process.pid()).contains(SERVER))
                .findFirst();
    }

    private JsonNode json(String file) throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve("results/runs"))) {
            Path folder = folders.findFirst().orElseThrow();
            return new ObjectMapper().readTree(Files.readString(folder.resolve(file)));
        }
    }
}
