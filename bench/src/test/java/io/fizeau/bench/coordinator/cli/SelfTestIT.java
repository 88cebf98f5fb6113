package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the self-test in a child process. Passing needs a quiet host, so this only checks that the experiments run and
 * report well-formed metrics.
 */
@Timeout(300)
class SelfTestIT {
    @TempDir
    Path home;

    @Test
    void shouldReportExpectedAndMeasuredValues() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home, "doctor", "--self-test", "--only", "clock,burn,unreachable", "--format", "json")) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isIn(0, 1);

            final JsonNode report = new ObjectMapper().readTree(fizeau.out());
            assertThat(report.get("ok").asBoolean()).isEqualTo(fizeau.exitStatus() == 0);
            assertThat(report.get("outcomes"))
                    .hasSize(5)
                    .allSatisfy(
                            outcome -> assertThat(outcome.get("note").asText()).doesNotContain("failed"));
            final JsonNode clock = report.get("outcomes").get(0);
            assertThat(clock.get("values").get("measured").asDouble()).isPositive();
            final JsonNode burn = report.get("outcomes").get(2);
            assertThat(burn.get("values").get("expected").asDouble()).isEqualTo(500);
            // The value is a difference, so noise on a busy host can make it negative.
            assertThat(burn.get("values").get("measured").isNumber()).isTrue();
            final JsonNode unreachable = report.get("outcomes").get(3);
            assertThat(unreachable.get("note").asText()).contains("rate not reached");
            assertThat(fizeau.err()).contains("[3/3, ", " left] unreachable: ");
            assertThat(home.resolve(".fizeau/self-test")).isNotEmptyDirectory();
        }
    }

    @Test
    void shouldOversubscribeCpusWithSpinningThreads() throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, "doctor", "--self-test", "--only", "spinners", "--format", "json")) {
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isEqualTo(0);
            assertThat(new ObjectMapper().readTree(fizeau.out()).get("outcomes"))
                    .hasSize(2);
        }
        final List<JsonNode> forks = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home.resolve(".fizeau/self-test"))) {
            for (final Path file :
                    files.filter(path -> path.endsWith("manifest.json")).toList()) {
                new ObjectMapper().readTree(file.toFile()).get("forks").forEach(forks::add);
            }
        }
        assertThat(forks).extracting(fork -> fork.get("notes")).anySatisfy(notes -> {
            assertThat(notes.get("allowedCpus").asText()).matches("\\d+");
            assertThat(notes.get("clientTransportWaits").asText()).isEqualTo("spin");
            assertThat(notes.get("serverThreading").asText()).isEqualTo("internal");
            assertThat(notes.get("serverWaits").asText()).isEqualTo("spin");
        });
    }

    @Test
    void shouldEndItsChildrenWhenItIsInterrupted() throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, "doctor", "--self-test", "--only", "poisson-exponential")) {
            // A fork, and the fork's server.
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> fizeau.handle().descendants().count() > 1);
            final List<ProcessHandle> children = fizeau.handle().descendants().toList();

            fizeau.signal("INT");

            assertThat(fizeau.exitStatus()).isEqualTo(130);
            FizeauProcess.assertExited(children);
            assertThat(fizeau.out()).contains("INCOMPLETE");
        }
    }
}
