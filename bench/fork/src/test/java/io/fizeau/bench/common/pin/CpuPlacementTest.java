package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuPlacementTest {
    @Test
    void shouldNotPinWithSingleCpu() {
        final CpuPlacement placement = CpuPlacement.choose("auto", "auto", CpuSet.of(0));
        assertThat(placement).isEqualTo(new CpuPlacement(OptionalInt.empty(), OptionalInt.empty()));
    }

    @Test
    void shouldUseExplicitCpus() {
        final CpuPlacement placement = CpuPlacement.choose("none", "0", CpuSet.of(0, 1));
        assertThat(placement).isEqualTo(new CpuPlacement(OptionalInt.empty(), OptionalInt.of(0)));
    }

    @Test
    void shouldNotShareCpuUnlessRequested() {
        // These CPU numbers do not exist, so each counts as its own core.
        final CpuSet allowed = CpuSet.of(900, 901);
        assertThat(CpuPlacement.choose("901", "auto", allowed))
                .isEqualTo(new CpuPlacement(OptionalInt.of(901), OptionalInt.of(900)));
        assertThat(CpuPlacement.choose("auto", "900", allowed))
                .isEqualTo(new CpuPlacement(OptionalInt.of(901), OptionalInt.of(900)));
        assertThat(CpuPlacement.choose("900", "900", allowed))
                .isEqualTo(new CpuPlacement(OptionalInt.of(900), OptionalInt.of(900)));
    }

    @Test
    void shouldAvoidFirstCpuIfPossible() {
        assertThat(CpuPlacement.choose("auto", "auto", CpuSet.of(900, 901, 902)))
                .isEqualTo(new CpuPlacement(OptionalInt.of(901), OptionalInt.of(902)));
    }

    @ParameterizedTest
    @CsvSource({"7, clientCpu=7 is not among the CPUs that this process may use: 0-1", "x, clientCpu=x must be auto"})
    void shouldRejectInvalidCpu(final String cpu, final String message) {
        assertThatThrownBy(() -> CpuPlacement.choose(cpu, "auto", CpuSet.of(0, 1)))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"'0-3,8', '0-3,8'", "'5', '5'", "'3,1,2', '1-3'", "'', ''"})
    void shouldParseAndFormatCpuList(final String text, final String formatted) {
        assertThat(CpuSet.parse(text)).hasToString(formatted);
    }

    @Test
    void shouldPinAThreadAndNotTheOthers() throws InterruptedException {
        final CpuSet allowed = CpuAffinity.allowed();
        final PinnedThreads threads = new PinnedThreads("test", allowed);
        final String[] error = {""};
        final Thread thread = threads.newThread(
                () -> error[0] = CpuAffinity.set(CpuSet.of(allowed.get(0))), CpuSet.of(allowed.get(0)));
        thread.start();
        thread.join();
        assertThat(threads.pinningError()).isEqualTo(error[0]);
        assertThat(CpuAffinity.allowed()).isEqualTo(allowed);
    }

    @Test
    void shouldReportPinningFailure() {
        assertThat(CpuAffinity.set(CpuSet.of(1023))).isNotEmpty();
        assertThat(CpuAffinity.set(CpuSet.of(2_000))).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"900, none, 900", "900-902, none, 900-902", "900-903, 901, '900,902-903'"})
    void shouldKeepACoreFromAnUnpinnedServerFromFourCoresOn(
            String allowed, String client, String server, @TempDir Path root) {
        CpuTopology topology = new CpuTopology(new HostFiles(root));
        CpuPlacement placement = CpuPlacement.besideUnpinnedServer("auto", CpuSet.parse(allowed), topology);

        assertThat(CpuPlacement.text(placement.client())).isEqualTo(client);
        assertThat(placement.unpinnedServerCpus(CpuSet.parse(allowed), topology))
                .hasToString(server);
    }
}
