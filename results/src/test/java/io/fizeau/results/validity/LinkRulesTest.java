package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkRulesTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
    }

    @Test
    void shouldAcceptRowOverFaultlessLink() {
        builder.closed(0, "tcp-nio", 8000).note("link", "tun").note("link.status", "OK");
        assertThat(validity().reasons()).isEmpty();
    }

    @Test
    void shouldInvalidateRowIfLinkLostPacketsInOneFork() {
        builder.closed(0, "tcp-nio", 8000)
                .note("link", "tun")
                .note("link.status", "FAILED")
                .note("link.verdict", "3 packets vanished");
        builder.closed(1, "tcp-nio", 8000).note("link", "tun").note("link.status", "OK");
        assertThat(validity().reasons()).containsExactly("emulated link: 3 packets vanished");
    }

    @Test
    void shouldInvalidateRowWithoutLinkReport() {
        builder.closed(0, "tcp-nio", 8000).note("link", "tun");
        assertThat(validity().reasons()).containsExactly("emulated link: no report");
    }

    @Test
    void shouldOnlyWarnOfMissedDeadlineOverImpairedLink() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning", "reliable");
        builder.openLoop(0, "tcp-nio", "1k", 10_000, 9_999, 1, 8_000, 9_000)
                .note("link", "tun")
                .note("link.status", "OK")
                .note("impairment", "loss=20%:seed=42");
        assertThat(validity().reasons()).isEmpty();
        assertThat(validity().warnings()).containsExactly("1 message without a response before the deadline");
    }

    @Test
    void shouldWarnOfReceiveBufferOverrun() {
        builder.closed(0, "tcp-nio", 8000)
                .note("link", "tun")
                .note("link.status", "OK")
                .note("link.receiverOverruns", "7");
        assertThat(validity().reasons()).isEmpty();
        assertThat(validity().warnings()).hasSize(1).first().asString().contains("receive buffer");
    }

    @Test
    void shouldDecideByTheStatusOfTheLinkAndNotByItsMessage() {
        builder.closed(0, "tcp-nio", 8000)
                .note("link", "tun")
                .note("link.status", "DELAY_INACCURATE")
                .note("link.verdict", "any wording");
        assertThat(validity().kinds()).containsExactly(FindingKind.LINK_EMULATOR_LIMITED);
    }

    @Test
    void shouldInvalidateARowUnlessAtMostAQuarterOfItsForksHadAnInaccurateDelay() {
        for (int round = 0; round < 4; round++) {
            builder.closed(round, "tcp-nio", 8000)
                    .note("link", "tun")
                    .note("link.status", round == 0 ? "DELAY_INACCURATE" : "OK");
        }
        assertThat(validity().reasons()).isEmpty();
        assertThat(validity().warnings()).hasSize(1);

        builder.closed(4, "tcp-nio", 8000).note("link", "tun").note("link.status", "DELAY_INACCURATE");
        assertThat(validity().reasons()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "RoundTripBenchmark.closed, 0.9, true",
        "OpenLoopBenchmark.offered, 0.9, true",
        "OpenLoopBenchmark.offered, 0.2, false",
        "ThroughputBenchmark.oneWay, 0.9, false"
    })
    void shouldInvalidateALatencyIfTheEmulatorProlongsMostTransfers(String benchmark, double late, boolean isInvalid) {
        builder.overLink(
                0,
                benchmark,
                Map.of("transport", "tcp-nio", "impair", "delay=5ms"),
                Map.of("link:relayBusy", 0.1, "link:lateTransfers", late));

        assertThat(validity().findings().stream()
                        .filter(Finding::invalidates)
                        .anyMatch(finding -> finding.kind().equals(FindingKind.LINK_EMULATOR_LIMITED)))
                .isEqualTo(isInvalid);
    }

    private Validity validity() {
        final Run run = RunReader.read(builder.write());
        return Validity.of(run, run.rows().get(0));
    }
}
