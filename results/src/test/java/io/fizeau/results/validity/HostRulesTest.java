package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostRulesTest {
    private static final String QUIET_PROCESS = "{\"hiccup.max\": 9.9, \"gc\": 10, \"safepoint\": 10}";
    private static final String QUIET_HOST = "{\"steal\": 10, \"udp.drops\": 0, \"softnet.drops\": 0}";

    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning").transport("aeron-udp", "spinning");
    }

    @Test
    void shouldFindNothingWrongWithAQuietRow() {
        builder.closed(0, "tcp-nio", 8000).noise(QUIET_PROCESS, QUIET_PROCESS, QUIET_HOST);
        assertThat(firstRowValidity()).isEqualTo(new Validity(List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"hiccup.max\": 24.2} | {} | {} | a hiccup of up to 24.2 ms in the client",
                "{} | {\"hiccup.max\": 11} | {} | a hiccup of up to 11.0 ms in the server",
                "{} | {} | {\"steal\": 30} | CPU steal of up to 3.0 %",
                "{\"gc\": 5, \"safepoint\": 12} | {} | {} | JVM pauses of up to 1.2 % of the time in the client",
                "{} | {\"gc\": 50} | {} | JVM pauses of up to 5.0 % of the time in the server"
            })
    void shouldWarnOfNoiseBeyondALimit(final String fork, final String server, final String host, final String text) {
        builder.closed(0, "tcp-nio", 8000).noise(fork, server, host);
        assertThat(firstRowValidity().warnings()).containsExactly("noise: " + text + " in 1 of 1 fork");
    }

    @ParameterizedTest
    @CsvSource({"0.15, false", "0.75, true"})
    void shouldWarnIfThroughputWasMeasuredUnderCpuContention(final double stalledFraction, final boolean warns) {
        builder.customMetrics(
                0,
                "ThroughputBenchmark.oneWay",
                Map.of("transport", "tcp-nio", "messageBytes", "32", "sends", "batched"),
                1e6,
                Map.of(StallMetrics.FRACTION, stalledFraction));
        assertThat(firstRowValidity().has(FindingKind.CPU_CONTENTION)).isEqualTo(warns);
    }

    @Test
    void shouldReportNumberOfNoisyForks() {
        for (int round = 0; round < 7; round++) {
            builder.closed(round, "tcp-nio", 8000)
                    .noise(
                            round == 0 ? "{\"hiccup.max\": 24}" : QUIET_PROCESS,
                            QUIET_PROCESS,
                            round == 1 ? "{\"steal\": 500}" : QUIET_HOST);
        }
        assertThat(firstRowValidity().warnings())
                .containsExactly(
                        "noise: a hiccup of up to 24.0 ms in the client in 1 of 7 forks",
                        "noise: CPU steal of up to 50 % in 1 of 7 forks");
        assertThat(firstRowValidity().isValid()).isTrue();
    }

    @Test
    void shouldUseDatagramFlagOfManifestInsteadOfName() {
        final String drops = "{\"udp.drops\": 2}";
        final RunFolderBuilder declared = new RunFolderBuilder(temp.resolve("said"))
                .transport("arq-selective", "spinning")
                .transport("not-udp", "spinning")
                .datagrams("arq-selective", true)
                .datagrams("not-udp", false);
        declared.closed(0, "arq-selective", 8000).noise(QUIET_PROCESS, QUIET_PROCESS, drops);
        declared.closed(0, "not-udp", "32", "[[7000, 2000]]").noise(QUIET_PROCESS, QUIET_PROCESS, drops);
        final Run run = RunReader.read(declared.write());
        assertThat(validity(run, 0).warnings()).hasSize(1);
        assertThat(validity(run, 1).warnings()).isEmpty();
    }

    @Test
    void shouldWarnOfHostDropsOnlyForDatagramTransports() {
        final String drops = "{\"udp.drops\": 2, \"softnet.drops\": 1}";
        builder.closed(0, "tcp-nio", 8000).noise(QUIET_PROCESS, QUIET_PROCESS, drops);
        builder.closed(0, "aeron-udp", "32", "[[7000, 2000]]").noise(QUIET_PROCESS, QUIET_PROCESS, drops);
        final Run run = RunReader.read(builder.write());
        assertThat(validity(run, 0).warnings()).isEmpty();
        assertThat(validity(run, 1).warnings())
                .containsExactly("noise: the host dropped up to 3 datagrams in 1 of 1 fork");
    }

    @Test
    void shouldIgnoreUnavailableCounters() {
        final String none = "\"unavailable: the server shares the fork's process\"";
        builder.closed(0, "tcp-nio", 8000).noise("{\"hiccup.max\": \"unavailable: why\"}", none, "{}");
        assertThat(firstRowValidity()).isEqualTo(new Validity(List.of()));
    }

    @Test
    void shouldReportUnreadableNoiseFileAndKeepRunValid() {
        builder.closed(0, "tcp-nio", 8000).write("noise.json", "{\"schema\": \"fizeau.noise/2\"}");
        final Run run = RunReader.read(builder.write());
        assertThat(run.problems())
                .containsExactly("noise.json: has schema \"fizeau.noise/2\"; this version reads \"fizeau.noise/1\"");
        assertThat(validity(run, 0).isValid()).isTrue();
    }

    @Test
    void shouldListSpinningThreadsIfCpusAreOversubscribed() {
        spinning("0").note("clientCpu", "none").note("serverCpu", "none");
        assertThat(firstRowValidity().reasons()).containsExactly("2 spinning threads (1 client, 1 server) on 1 CPU");
    }

    @Test
    void shouldCountTheSpinningThreadsOfTransports() {
        spinning("0,2").note("clientTransportWaits", "spin").note("serverThreading", "internal");
        assertThat(firstRowValidity().reasons())
                .containsExactly("3 spinning threads (1 client, 1 client transport, 1 server transport) on 2 CPUs");
    }

    @Test
    void shouldCountSpinningReceiverThreads() {
        spinning("0-1").note("clientReceivers", "1").note("clientReceiversWait", "spin");
        assertThat(firstRowValidity().reasons())
                .containsExactly("3 spinning threads (1 client, 1 receiver, 1 server) on 2 CPUs");
    }

    @Test
    void shouldCountOnlyReceiverThreadsThatSpin() {
        spinning("0-4").note("clientReceivers", "4").note("clientReceiversWait", "spin");
        spinning("0-5").note("clientReceivers", "4").note("clientReceiversWait", "spin");
        spinning("0-1").note("clientReceivers", "4").note("clientReceiversWait", "blocks");
        assertThat(firstRowValidity().reasons())
                .containsExactly("6 spinning threads (1 client, 4 receiver, 1 server) on 5 CPUs");
    }

    @Test
    void shouldCountTheSpinningThreadsOfMediaDrivers() {
        spinning("0-4").note("clientDriverSpins", "2").note("serverDriverSpins", "2");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "6 spinning threads (1 client, 1 server, 2 client media driver, 2 server media driver) on 5 CPUs");
        spinning("0-1").note("clientDriverSpins", "0").note("serverDriverSpins", "0");
        assertThat(firstRowValidity().reasons()).hasSize(1);
    }

    @Test
    void shouldWarnThatExternalDriverIsNotCounted() {
        spinning("0-1").note("clientDriver", "external").note("serverDriver", "external");
        assertThat(firstRowValidity().findings()).containsExactly(Finding.warning(FindingKind.EXTERNAL_DRIVER));
    }

    @Test
    void shouldInvalidateTwoSpinningThreadsOnOneCpu() {
        spinning("0-3").note("clientCpu", "2").note("serverCpu", "2");
        assertThat(firstRowValidity().reasons()).containsExactly("the client and the server thread both spin on CPU 2");
    }

    @Test
    void shouldAcceptOneSpinningThreadPerCpu() {
        spinning("0-1").note("clientCpu", "0").note("serverCpu", "1");
        assertThat(firstRowValidity().isValid()).isTrue();
        spinning("unknown");
        assertThat(firstRowValidity().isValid()).isTrue();
    }

    private RunFolderBuilder spinning(final String allowedCpus) {
        return builder.closed(builder.manifest().get("forks").size(), "tcp-nio", 8000)
                .note("clientWaits", "spin")
                .note("serverWaits", "spin")
                .note("allowedCpus", allowedCpus);
    }

    private Validity firstRowValidity() {
        return validity(RunReader.read(builder.write()), 0);
    }

    private static Validity validity(final Run run, final int row) {
        return Validity.of(run, run.rows().get(row));
    }
}
