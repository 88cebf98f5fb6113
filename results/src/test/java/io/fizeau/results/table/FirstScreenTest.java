package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstScreenTest {
    @TempDir
    private Path temp;

    @Test
    void shouldAnswerInOneSentenceForEachGroup() {
        assertThat(screen(rounds(6)))
                .contains("round trip, 32 B, spinning: compared with tcp-nio, shm is 39.9 times as fast;"
                        + " udp takes 50 % more time. As fast as tcp-nio: uds.")
                .contains("39.9 times as fast (", "50 % more time (")
                .contains(" as fast\n");
    }

    @Test
    void shouldSayHowManyRoundsAVerdictNeeds() {
        assertThat(screen(rounds(2)))
                .contains("no verdict from 2 rounds with a value of both. A verdict needs 6: give more --rounds.")
                .contains("39.9 times as fast, no verdict");
    }

    @Test
    void shouldSayWhyThereIsNothingToCompareWith() {
        assertThat(screen(rounds(6).kit(0, "FAILED", "shouldKeepOrder")))
                .contains("no verdict, because tcp-nio is invalid: conformance kit FAILED.")
                .contains("tcp-nio: conformance kit FAILED: shouldKeepOrder");
    }

    @Test
    void shouldNotSummariseRoundTripsThatWereNotMeasured() {
        final RunFolderBuilder run = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning")
                .transport("uds", "spinning")
                .oneWay(0, "tcp-nio", "gathered", 1e6)
                .oneWay(0, "uds", "gathered", 2e6);

        assertThat(screen(run)).contains("2.00M").doesNotContain("raw p50 of a round trip");
    }

    @Test
    void shouldPrintBatchSizesAndWarnOnlyIfTheyDiffer() {
        final RunFolderBuilder run = rounds(1);
        run.oneWay(0, "tcp-nio", "gathered", 1e6).note("clientBatchBytes", "8192");
        run.oneWay(0, "uds", "gathered", 2e6).note("clientBatchBytes", "8192");
        run.oneWay(0, "shm", "gathered", 3e6);
        assertThat(screen(run)).containsPattern("2.00M +8192 B").doesNotContain("different batch sizes");

        run.oneWay(0, "udp", "gathered", 1e6).note("clientBatchBytes", "1408");
        assertThat(screen(run)).contains("different batch sizes: tcp-nio 8192 B, udp 1408 B, uds 8192 B.");
    }

    @Test
    void shouldShowTheDriverModeOfBothEnds() {
        assertThat(screen(rounds(1)
                        .note("clientDriver", "invoker")
                        .note("serverDriver", "dedicated")
                        .note("serverDriverUnpinned", "1")))
                .contains("uds: client invoker, server dedicated (threads not pinned)");
    }

    private RunFolderBuilder rounds(final int rounds) {
        final RunFolderBuilder run = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning", "reliable")
                .transport("shm", "spinning", "reliable")
                .transport("udp", "spinning")
                .transport("uds", "spinning", "reliable");
        for (int round = 0; round < rounds; round++) {
            final double tcpNs = 8_000 + 10 * round;
            run.closed(round, "tcp-nio", tcpNs)
                    .closed(round, "shm", tcpNs / 40 + round % 2)
                    .closed(round, "udp", tcpNs * 1.5 + round % 3)
                    .closed(round, "uds", tcpNs + round % 2);
        }
        return run;
    }

    /** With the breaks of long lines taken out. */
    private static String screen(final RunFolderBuilder run) {
        return OutputFormat.TEXT
                .write(RunTable.of(RunReader.read(run.write())), true)
                .replaceAll("\n {10}", " ");
    }
}
