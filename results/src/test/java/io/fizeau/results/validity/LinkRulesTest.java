package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private Validity validity() {
        final Run run = RunReader.read(builder.write());
        return Validity.of(run, run.rows().get(0));
    }
}
