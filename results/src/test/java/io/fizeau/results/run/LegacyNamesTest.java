package io.fizeau.results.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LegacyNamesTest {
    @ParameterizedTest
    @CsvSource({
        "sends, gathered, batched",
        "transport, aeron-udp?window=64k&threading=shared, aeron-udp?windowBytes=64k&driverThreading=shared",
        "transport, aeron-ipc?driving=own, aeron-ipc?threading=internal",
        "transport, arq-selective?window=8+raft?timeout=1s, arq-selective?windowDatagrams=8+raft?electionTimeout=1s",
        "transport, my-wire?window=8&timeout=1s&sends=gathered, my-wire?window=8&timeout=1s&sends=batched",
        "variant, old tcp-nio+raft?members=5, old tcp-nio+raft?nodes=5",
        "impair, reorder=1%:places=2, reorder=1%:distance=2",
        "transport, arq-acme?window=8&mode=MORE, arq-acme?window=8&mode=MORE",
        "better, LESS, LOWER",
        "serverThreading, own, internal",
        "id, ledger:due, messages:scheduled",
        "id, hit.estimated:share, affected.estimated:fraction",
        "id, gc.alloc.rate, gc.alloc.rate"
    })
    void shouldMapOldValuesAndKeepCurrentOnes(String field, String old, String current) {
        assertThat(LegacyNames.value(field, old)).isEqualTo(current);
        assertThat(LegacyNames.value(field, current)).isEqualTo(current);
    }

    @Test
    void shouldReadAnOldRunWithCurrentNames() {
        Run run = RunReader.read(Path.of("src/test/runs/connections.zip"));
        List<String> paramNames = run.rows().stream()
                .flatMap(row -> row.key().params().keySet().stream())
                .toList();

        assertThat(run.problems()).isEmpty();
        assertThat(paramNames).contains("inFlight").doesNotContain("underWay");
        assertThat(run.rows()).anyMatch(row -> row.key().benchmark().endsWith(".fanOut"));
    }

    @ParameterizedTest
    @CsvSource({"fizeau.manifest/1, messages:scheduled", "fizeau.manifest/2, ledger:due"})
    void shouldMapThePluginSuitesOfOldRunsOnly(String schema, String label, @TempDir Path directory)
            throws IOException {
        Files.writeString(directory.resolve("manifest.json"), """
                {"schema": "SCHEMA", "forks": [{"index": 0, "round": 0, "status": "OK", "file": "jmh/000.json",
                 "benchmark": "org.example.Queue.offer"}]}
                """.replace("SCHEMA", schema));
        Files.writeString(Files.createDirectory(directory.resolve("jmh")).resolve("000.json"), """
                [{"benchmark": "org.example.Queue.offer", "mode": "thrpt",
                  "primaryMetric": {"score": 1, "scoreUnit": "ops/s", "rawData": [[1]]},
                  "secondaryMetrics": {"ledger:due": {"score": 1, "scoreUnit": "#", "rawData": [[1]]}}}]
                """);

        assertThat(RunReader.read(directory)
                        .rows()
                        .get(0)
                        .successfulForks()
                        .get(0)
                        .secondary(label))
                .isPresent();
    }

    @Test
    void shouldKeepTheNamesOfOtherProjects(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("jmh.json"), """
                [{"benchmark": "org.example.Queue.offer", "mode": "thrpt", "params": {"sends": "gathered"},
                  "primaryMetric": {"score": 1, "scoreUnit": "ops/s", "rawData": [[1]]}}]
                """);

        assertThat(RunReader.read(file).rows().get(0).key().params()).containsEntry("sends", "gathered");
    }
}
