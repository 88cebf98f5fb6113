package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests runs over an impaired link in their own network namespace. */
@Tag("ci")
class LinkRunIT {
    @TempDir
    Path home;

    @BeforeEach
    void requireTheLink() {
        assumeTun();
    }

    /** The iteration ends with the blackout, and no backlog is gone within one RTT. */
    @Tag("release")
    @ParameterizedTest
    @CsvSource({"0s, false", "60s, true"})
    void shouldObserveABlackoutUntilItsBacklogIsGoneOrInvalidateTheRow(String limit, boolean isValid) throws Exception {
        String command =
                "run --rounds 1 --suites blackout --transports tcp-nio --impair delay=20ms -- -wi 0 -i 1 -r 100ms -p maxExtension="
                        + limit;
        try (FizeauProcess fizeau = FizeauProcess.start(home, command.split(" ", -1))) {
            fizeau.exitStatus();

            assertThat(manifest().at("/forks/0/status").asString()).isEqualTo("OK");
            assertThat(manifest()
                            .at("/forks/0/findings")
                            .findValuesAsString("impact")
                            .contains("CENSORED"))
                    .as(fizeau.out())
                    .isNotEqualTo(isValid);
            assertThat(fizeau.out().contains("the backlog was not gone"))
                    .as(fizeau.out())
                    .isNotEqualTo(isValid);
        }
    }

    @Test
    void shouldMeasureOverLinkAndRecordItsCounters() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                "run",
                "--impair",
                // High enough to lose packets even if few are sent.
                "loss=10%:delay=2ms",
                "--suites",
                "roundtrip",
                "--transports",
                "tcp-nio",
                "--rounds",
                "2",
                "--seed",
                "1",
                "--",
                "-wi",
                "0",
                "-i",
                "1",
                "-r",
                "2s",
                "-p",
                "rtoMin=5ms",
                "-p",
                "maxExtension=0s")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            final JsonNode manifest = manifest();
            assertThat(manifest.get("impairment").asString()).isEqualTo("loss=10%:delay=2ms over tun");
            final List<JsonNode> notes = StreamSupport.stream(
                            manifest.get("forks").spliterator(), false)
                    .map(fork -> fork.get("notes"))
                    .toList();
            assertThat(notes).hasSize(2);
            assertThat(notes).allSatisfy(note -> {
                assertThat(note.get("link").asString()).isEqualTo("tun");
                assertThat(note.get("link.unscheduled").asLong()).isZero();
                assertThat(note.get("link.toServer.seen").asLong()).isGreaterThan(40);
                assertThat(note.get("link.toServer.lostByLoss").asLong()).isPositive();
                assertThat(note.get("link.tcp").asString()).contains("cubic").contains("5ms");
            });
            assertThat(notes.get(0).get("impairment").asString())
                    .startsWith("loss=10%:delay=2ms:seed=")
                    .isNotEqualTo(notes.get(1).get("impairment").asString());
        }
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(strings = {"throughput", "competing"})
    void shouldNameTheTimesOfAFlowThatWasTooShort(String suite) throws IOException, InterruptedException {
        String command = "run --suites " + suite + " --transports tcp-nio --sizes 1KiB --rounds 1 --skip-tck"
                + " --impair up.loss=10%:delay=50ms:rate=100mbit -- -p congestion=reno -w 100ms -r 200ms";
        try (FizeauProcess fizeau = FizeauProcess.start(home, command.split(" ", -1))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out().replaceAll("\\s+", " "))
                    .containsPattern("invalid .*: too short for its steady state: use '-- -w \\d+s");
        }
    }

    @Test
    void shouldLeaveNoProcessBehindWhenItIsKilled() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                "run",
                "--impair",
                "delay=2ms",
                "--suites",
                "roundtrip",
                "--transports",
                "tcp-nio",
                "--",
                "-r",
                "20s")) {
            fizeau.whileRunning()
                    .until(() -> fizeau.handle().descendants().count() >= 4
                            && fizeau.handle().descendants().anyMatch(LinkRunIT::isFork));
            final List<ProcessHandle> descendants =
                    fizeau.handle().descendants().toList();
            fizeau.signal("KILL");
            FizeauProcess.assertExited(descendants);
        }
    }

    private static boolean isFork(ProcessHandle process) {
        try {
            // ProcessHandle.Info truncates a command line with a long class path.
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .contains("ForkedMain");
        } catch (IOException hasExited) {
            return false;
        }
    }

    private JsonNode manifest() throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve("results/runs"))) {
            final Path folder = folders.findFirst().orElseThrow();
            return new ObjectMapper().readTree(folder.resolve("manifest.json").toFile());
        }
    }
}
