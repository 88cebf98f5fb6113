package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Tests complete sweeps in a child process. The rates depend on the host, so only termination and the stored results
 * are checked.
 */
@Tag("ci")
class SweepCommandIT {
    @TempDir
    Path home;

    @Test
    void shouldReportNoSustainedRateForUnreachableSlo() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = sweep("--slo", "max=1ns", "--duration", "4s", "--rounds", "1", "--redact")) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(1);

            JsonNode manifest = json("manifest.json");
            assertThat(manifest.get("preset").asString()).isEqualTo("sweep");
            assertThat(manifest.get("complete").asBoolean()).isTrue();
            assertThat(manifest.get("host").get("hostName").asString()).isEqualTo("<host>");
            // A busy host can be saturated at the first rate, and the sweep then tries lower ones.
            // Any step can be inconclusive after a pause, or have too few messages to judge the schedule lag.
            JsonNode forks = manifest.get("forks");
            List<String> outcomes = forks.findValuesAsString("sweep");
            assertThat(outcomes).contains("fail").isSubsetOf("fail", "inconclusive", "extended", "confirming");
            JsonNode fork = forks.get(0);
            assertThat(fork.get("params").get("rate").asString()).isEqualTo("2000");
            assertThat(runFolder().resolve(fork.get("file").asString())).exists();
            assertThat(fork.at("/notes/sharedFork").asString()).isEqualTo("search");
            assertThat(forks.get(forks.size() - 1).at("/notes/sharedFork").asString())
                    .matches("round [0-9]+");
            JsonNode bracket = manifest.get("sweep").get("brackets").get(0);
            assertThat(bracket.get("state").asString()).isEqualTo("NONE_SUSTAINED");
            assertThat(bracket.get("failedPerSecond").asDouble())
                    .isEqualTo(forks.get(outcomes.lastIndexOf("fail"))
                            .get("params")
                            .get("rate")
                            .asDouble());
            assertThat(bracket.get("params").has("rate")).isFalse();
            assertThat(json("jmh.json")).hasSameSizeAs(Set.copyOf(forks.findValuesAsString("rate")));
            // On a busy host, the reason may be schedule lag instead of the SLO.
            assertThat(fizeau.out()).contains("the rate or max=1ns");
            assertThat(fizeau.err()).contains("32 B at 2000/s ... ", " fail: ");
        }
    }

    @Test
    void shouldKeepResultsWhenInterrupted() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = sweep()) {
            fizeau.whileRunning()
                    .until(() -> fizeau.err().contains("[2, ")
                            && fizeau.handle().descendants().count() > 0);

            fizeau.signal("INT");

            assertThat(fizeau.exitStatus()).isEqualTo(130);
            JsonNode manifest = json("manifest.json");
            assertThat(manifest.get("complete").asBoolean()).isFalse();
            assertThat(manifest.get("incompleteReason").asString()).startsWith("interrupted after");
            assertThat(manifest.get("forks").get(0).get("status").asString()).isEqualTo("OK");
            assertThat(manifest.get("sweep").get("brackets").get(0).get("state").asString())
                    .isEqualTo("UNFINISHED");
            assertThat(runFolder().resolve("histograms/000-response.hlog")).exists();
            assertThat(fizeau.out()).contains("INCOMPLETE");
            assertThat(RunReader.read(runFolder()).rows())
                    .flatMap(Row::forks)
                    .allMatch(fork -> fork.entry().ok());
        }
    }

    private FizeauProcess sweep(String... more) throws IOException {
        String[] arguments = {"sweep", "--transports", "inproc", "--server", "thread", "--from", "2k", "--seed", "1"};
        return FizeauProcess.start(
                home, Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new));
    }

    private Path runFolder() throws IOException {
        try (Stream<Path> folders = Files.list(home.resolve("results/runs"))) {
            return folders.findFirst().orElseThrow();
        }
    }

    private JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(Files.readString(runFolder().resolve(file)));
    }
}
