package io.fizeau.results.validity;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostRulesTest {
    @TempDir
    private Path temp;

    private RunFolderBuilder builder;

    @BeforeEach
    void setUp() {
        builder = new RunFolderBuilder(temp).transport("tcp-nio", "spinning");
    }

    @Test
    void shouldListSpinningThreadsIfCpusAreOversubscribed() {
        spinning("0").note("clientCpu", "none").note("serverCpu", "none");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "2 spinning threads (1 client, 1 server) on 1 CPU: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldCountTheThreadsOfEachHostAgainstItsOwnCpus() {
        spinning("0").note("clientCpu", "0").note("serverCpu", "0").note("serverAllowedCpus", "0");
        assertThat(firstRowValidity().reasons()).isEmpty();

        spinning("0-63").note("serverAllowedCpus", "0-1").note("serverDriverSpins", "2");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "3 spinning threads (1 server, 2 server media driver) on 2 CPUs: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldCountTheSpinningThreadsOfTransports() {
        spinning("0,2").note("clientTransportWaits", "spin").note("serverThreading", "internal");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "3 spinning threads (1 client, 1 client transport, 1 server transport) on 2 CPUs: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldCountSpinningReceiverThreads() {
        spinning("0-1").note("clientReceivers", "1").note("clientReceiversWait", "spin");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "3 spinning threads (1 client, 1 receiver, 1 server) on 2 CPUs: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldCountOnlyReceiverThreadsThatSpin() {
        spinning("0-4").note("clientReceivers", "4").note("clientReceiversWait", "spin");
        spinning("0-5").note("clientReceivers", "4").note("clientReceiversWait", "spin");
        spinning("0-1").note("clientReceivers", "4").note("clientReceiversWait", "blocks");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "6 spinning threads (1 client, 4 receiver, 1 server) on 5 CPUs: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldCountTheSpinningThreadsOfMediaDrivers() {
        spinning("0-4").note("clientDriverSpins", "2").note("serverDriverSpins", "2");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "6 spinning threads (1 client, 1 server, 2 client media driver, 2 server media driver) on 5 CPUs: use more CPUs, or a wait strategy that blocks");
        spinning("0-1").note("clientDriverSpins", "0").note("serverDriverSpins", "0");
        assertThat(firstRowValidity().reasons()).hasSize(1);
    }

    @Test
    void shouldInvalidateTwoSpinningThreadsOnOneCpu() {
        spinning("0-3").note("clientCpu", "2").note("serverCpu", "2");
        assertThat(firstRowValidity().reasons())
                .containsExactly(
                        "2 spinning threads (1 client, 1 server) on 1 CPU: use more CPUs, or a wait strategy that blocks");
    }

    @Test
    void shouldAcceptOneSpinningThreadPerCpu() {
        spinning("0-1").note("clientCpu", "0").note("serverCpu", "1");
        assertThat(firstRowValidity().isValid()).isTrue();
        spinning("unknown");
        assertThat(firstRowValidity().isValid()).isTrue();
    }

    @Test
    void shouldSayThatSpinningThreadsLackPhysicalCores() {
        spinning("0-11").note("usableCores", "2");
        assertThat(firstRowValidity().kinds()).isEmpty();

        spinning("0-11").note("usableCores", "2").note("clientDriverSpins", "2");
        assertThat(firstRowValidity().kinds()).containsExactly(FindingKind.TOO_FEW_CORES);
    }

    private RunFolderBuilder spinning(final String allowedCpus) {
        return builder.closed(builder.manifest().get("forks").size(), "tcp-nio", 8000)
                .note("clientWaits", "spin")
                .note("serverWaits", "spin")
                .note("allowedCpus", allowedCpus);
    }

    private Validity firstRowValidity() {
        final Run run = RunReader.read(builder.write());
        return Validity.of(run, run.rows().get(0));
    }
}
