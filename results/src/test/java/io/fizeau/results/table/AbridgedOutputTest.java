package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class AbridgedOutputTest {
    @TempDir
    private Path temp;

    @Test
    void shouldListTheBestRowFirstWithItsOutcome() {
        assertThat(abridgedText(rounds(6))).contains("""
                        Round trip, 32 B      p50      p99  limited by  p50 vs tcp-nio (95% CI)
                          shm              201 ns   603 ns  unknown     40x faster (39.7-40.1)
                          tcp-nio         8.02 us  24.1 us  unknown     baseline
                          uds             8.03 us  24.1 us  unknown     same (within 3%)
                          udp             12.0 us  36.1 us  unknown     1.5x slower (1.49-1.51)
                        """);
    }

    @Test
    void shouldReportRoundsNeededForVerdict() {
        assertThat(abridgedText(rounds(2))).contains("no verdict (needs 4 rounds, has 2)");
    }

    @Test
    void shouldReportInvalidBaseline() {
        assertThat(abridgedText(rounds(6).tck(0, "FAILED", "shouldKeepOrder")))
                .containsPattern("shm .* invalid baseline")
                .contains("tcp-nio: conformance tests failed: shouldKeepOrder");
    }

    @Test
    void shouldNotSummariseRoundTripsThatWereNotMeasured() {
        final RunFolderBuilder run = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning")
                .transport("uds", "spinning")
                .oneWay(0, "tcp-nio", "batched", 1e6)
                .oneWay(0, "uds", "batched", 2e6);

        assertThat(abridgedText(run))
                .contains("2.00M")
                .doesNotContainIgnoringCase("round trip")
                .doesNotContain("p50");
    }

    @Test
    void shouldPrintBatchSizesAndWarnOnlyIfTheyDiffer() {
        final RunFolderBuilder run = rounds(1);
        run.oneWay(0, "tcp-nio", "batched", 1e6).note("clientBatchBytes", "8192");
        run.oneWay(0, "uds", "batched", 2e6).note("clientBatchBytes", "8192");
        run.oneWay(0, "shm", "batched", 3e6);
        assertThat(abridgedText(run)).doesNotContain("different batch sizes");

        run.oneWay(0, "udp", "batched", 1e6).note("clientBatchBytes", "1408");
        assertThat(abridgedText(run)).contains("different batch sizes: tcp-nio 8192 B, udp 1408 B, uds 8192 B.");
    }

    @Test
    void shouldNotWarnOfBatchSizesIfALinkLimitsTheRows() {
        final RunFolderBuilder run = rounds(1);
        Map.of("tcp-nio", "8224", "udp", "1408")
                .forEach((transport, bytes) -> run.overLink(
                                0,
                                "ThroughputBenchmark.oneWay",
                                Map.of("transport", transport, "impair", "rate=10mbit"),
                                Map.of("goodput", 9.0))
                        .note("clientBatchBytes", bytes));

        assertThat(abridgedText(run)).contains("batched").doesNotContain("different batch sizes");
    }

    @Test
    void shouldShowDriverModeOfClientAndServer() {
        assertThat(text(
                        rounds(1)
                                .note("clientDriver", "invoker")
                                .note("serverDriver", "dedicated")
                                .note("serverDriverUnpinned", "1"),
                        false))
                .contains("uds: client invoker, server dedicated (threads not pinned)");
    }

    @Test
    void shouldSayThatIdenticalVariantsMakeAnAaTest() {
        final SuiteRunBuilder aaRun = new SuiteRunBuilder(temp.resolve("aa"));
        for (final String variant : List.of("a", "b")) {
            aaRun.variant(variant);
            aaRun.row(StoredSuites.ROUND_TRIP, Map.of("variant", variant, "messageBytes", "32"), 1);
        }

        assertThat(RunResults.read(aaRun.write()).summaryText()).contains("A/A test");
    }

    @Test
    void shouldNameTheHostsOfAMultiHostRun() {
        assertThat(abridgedText(rounds(2).hosts("box1", "box2")))
                .contains("network   client box1 192.0.2.1, eth0, A Processor, JDK 17; server box2 192.0.2.2, eth0");
    }

    @Test
    void shouldNameWhatDiffersBetweenVariantsAndTheLink() {
        final SuiteRunBuilder run = new SuiteRunBuilder(temp);
        for (final String collector : List.of("G1", "Z")) {
            final ObjectNode variant =
                    run.variant(collector.toLowerCase(Locale.ROOT)).put("transport", "tcp-nio");
            variant.putArray("jvmArgs").add("-XX:+Use" + collector + "GC");
            variant.putObject("jvm").put("javaVersion", "17").put("collector", collector);
            variant.putObject("server").put("javaVersion", "17").put("collector", "G1");
            run.row(
                    StoredSuites.ROUND_TRIP,
                    Map.of("variant", collector.toLowerCase(Locale.ROOT), "impair", "delay=20ms"),
                    1);
        }

        assertThat(abridgedText(run.folder()))
                .containsPattern("Round trip, 32 B, link delay=20ms .* p50 vs g1")
                .contains("g1: G1, -XX:+UseG1GC z: ZGC (client) and G1 (server), -XX:+UseZGC\n")
                .contains("Client and server use different JVMs in z: ZGC and G1.")
                .containsPattern("z .* 1.50 us ");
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

    private static String abridgedText(final RunFolderBuilder run) {
        return text(run, true);
    }

    /** Returns the output with wrapped lines rejoined. */
    private static String text(final RunFolderBuilder run, final boolean isAbridged) {
        return OutputFormat.TEXT
                .render(RunTable.of(RunReader.read(run.write())), isAbridged)
                .replaceAll("\n {10}", " ");
    }
}
