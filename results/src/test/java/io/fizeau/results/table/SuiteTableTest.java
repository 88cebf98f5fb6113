package io.fizeau.results.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.RunResults;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The derived values in the columns of the built-in suites. */
class SuiteTableTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp)
                .transport("tcp-nio", "spinning")
                .transport("tls-nio", "spinning")
                .bare("tls-nio", "tcp-nio");
    }

    @Test
    void shouldShowTheRateOfTheGoodputAndOnlyTheModelOfItsCongestionControl() {
        for (String congestion : List.of("reno", "bbr")) {
            builder.overLink(
                    0,
                    "ThroughputBenchmark.oneWay",
                    link("loss=1%", congestion),
                    Map.of("goodput", 14.0, "model:pftk", 7.0));
        }

        assertThat(text())
                .contains(
                        "tcp-nio congestion=reno 1750/s 1.75 MB/s 14.0 Mbit/s 7.00 Mbit/s pftk 2.00 ",
                        "tcp-nio congestion=bbr 1750/s 1.75 MB/s 14.0 Mbit/s - - ");
    }

    @Test
    void shouldShowTheCausesOfARecoveryInsteadOfCpuTimeInTheAbridgedTable() {
        builder.overLink(
                0,
                "LossRecoveryBenchmark.recover",
                link("delay=10ms", "cubic"),
                Map.of("recovery:time", 23e6, "recovery:rtts", 1.15, "recovery:delayed", 23.0, "recovery:rtt", 20e6));

        String abridged = RunResults.read(builder.write()).summaryText().replaceAll("\\s+", " ");

        assertThat(abridged)
                .contains("recovery time messages delayed", "23.0 ms 23")
                .doesNotContain("20.0 ms");
    }

    @Test
    void shouldPrintMillisecondsAsADuration() {
        builder.overLink(
                0,
                "BlackoutBenchmark.streamed",
                link("delay=1ms", "host"),
                Map.of("blackout:first", 0.4, "blackout:recovered", 55.0));

        assertThat(text()).contains("tcp-nio 55.0 ms 400 us ");
    }

    @Test
    void shouldStateTheLinksAndTheThreadsThatTheForksReported() {
        builder.overLink(0, "BlackoutBenchmark.streamed", link("delay=1ms", "host"), Map.of("blackout:recovered", 55.0))
                .note("clientCpu", "none")
                .note("clientWaits", "sleep");
        assertThat(RunResults.read(builder.write()).summaryText())
                .contains(", emulated link, threads not pinned.")
                .doesNotContain("loopback");

        builder.closed(0, "tcp-nio", 8000)
                .note("clientCpu", "2")
                .note("serverCpu", "3")
                .note("clientWaits", "spin");
        assertThat(RunResults.read(builder.write()).summaryText()).contains(", loopback and emulated link.");
        assertThat(text())
                .contains("client on CPU 2, server on CPU 3, wait spin (roundtrip); not pinned, wait sleep (blackout)");
    }

    @Test
    void shouldShowTheTimeThatSecurityAddsToEachMessage() {
        builder.customMetrics(
                        0,
                        "SecurityBenchmark.closed",
                        Map.of("transport", "tcp-nio"),
                        1,
                        Map.of("service:p50", 8e3, "service:max", 9e4))
                .customMetrics(
                        0,
                        "SecurityBenchmark.closed",
                        Map.of("transport", "tls-nio"),
                        1,
                        Map.of("service:p50", 12e3, "service:max", 9e4))
                .customMetrics(0, "SecurityBenchmark.oneWay", Map.of("transport", "tcp-nio"), 1_000_000, Map.of())
                .customMetrics(0, "SecurityBenchmark.oneWay", Map.of("transport", "tls-nio"), 500_000, Map.of());

        assertThat(text()).contains(" 4.00 us 1.50 ", "500k/s 1.00 us 0.500 ");
    }

    @Test
    void shouldOrderConnectionsByTheirNumberAndShowTheirMemory() {
        for (String connections : List.of("10000", "900")) {
            builder.customMetrics(
                    0,
                    "ConnectionBenchmark.echoed",
                    Map.of("transport", "tcp-nio", "connections", connections),
                    123_000,
                    Map.of("client:memory.heap", 1_500.0, "client:memory.offHeap", 400.0));
        }

        assertThat(text())
                .contains(
                        "connections=900 tcp-nio 123k/s yes connections=10000 tcp-nio",
                        "Memory per connection client heap client off-heap connections=900 tcp-nio 1500 B 400 B");
    }

    private String text() {
        return OutputFormat.TEXT
                .render(RunTable.of(RunReader.read(builder.write())), false)
                .replaceAll("\\s+", " ");
    }

    private static Map<String, String> link(String impair, String congestion) {
        return Map.of("transport", "tcp-nio", "impair", impair, "congestion", congestion, "messageBytes", "1000");
    }
}
