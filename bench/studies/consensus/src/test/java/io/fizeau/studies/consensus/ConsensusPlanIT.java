package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.DryRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsensusPlanIT {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --transports tcp-nio+raft --suites roundtrip | needs --suites consensus or failover, not roundtrip",
                "run --suites failover --hosts localhost,b -- -p fault=leader-isolated | a partition needs the emulated link",
                "run --suites consensus -- -p leader=3 | leader=3",
                "run --suites consensus -- -p window=129 | window=129",
                "run --suites failover -- -p nodes=1 | tolerates no fault"
            })
    void shouldNameTheReasonOfARejection(String arguments, String reason) {
        assertThat(DryRun.of(home, arguments.split(" ")).error()).contains(reason);
    }

    @Test
    void shouldMeasureConsensusOverTheSelectedTransports() {
        assertThat(DryRun.of(home, "run", "--suites", "consensus", "--transports", "tcp-nio,arq-selective")
                        .plan())
                .contains(
                        "  tcp-nio+raft consensus (commit)",
                        "  tcp-nio+multi-paxos consensus (commit)",
                        "  arq-selective+raft consensus (commit)",
                        "  arq-selective+multi-paxos consensus (commit)");
    }

    @Test
    void shouldRejectVariantsOfWhichOnlySomeGetALayer() throws IOException {
        Path file = Files.writeString(
                home.resolve("e.yaml"),
                "suites: consensus\nvariants:\n  a: {transport: tcp-nio}\n  b: {transport: tcp-nio+raft}\n");

        assertThat(DryRun.of(home, "run", file.toString()).error()).contains(":1: suite consensus adds its layers");
    }
}
