package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginPlanTest {
    @TempDir
    Path home;

    /** Every host has the UDP proxy, which cannot carry the baseline. */
    @ParameterizedTest
    @ValueSource(strings = {"--seed=1", "--transports=plugged", "--transports=plugged,tcp-nio"})
    void shouldPlanTheDefaultRunAgainstTcp(String option) throws IOException {
        assertThat(plan(option, "--link=udp-proxy"))
                .contains("Preset overview: 6 rows", "tcp-nio: recovery needs a link emulator")
                .containsSubsequence(
                        "tcp-nio roundtrip",
                        "plugged roundtrip",
                        "tcp-nio throughput",
                        "plugged throughput",
                        "plugged recovery");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--suites=roundtrip", "--sizes=64", "--preset=quick", "--flamegraph"})
    void shouldAddNothingToAFurtherSelection(String option) throws IOException {
        assertThat(plan("--transports=plugged", option))
                .contains("Preset quick")
                .doesNotContain("tcp-nio");
    }

    @Test
    void shouldPlanTheSameSuitesAgainstAnotherVersion() throws IOException {
        assertThat(plan("--against=self", "--link=udp-proxy"))
                .contains("Preset overview", "roundtrip", "throughput", "recovery")
                .doesNotContain("openloop", "tcp-nio");
    }

    @Test
    void shouldSayWhatATimeLimitCannotFit() throws IOException {
        assertThat(plan("--time-limit=60s", "--link=udp-proxy"))
                .containsPattern("cannot be met.* roundtrip .*, throughput .*, recovery ");
        assertThat(plan("--time-limit=2m", "--suites=roundtrip"))
                .contains("more rounds until a verdict")
                .doesNotContain("--time-limit");
    }

    @Test
    void shouldKeepABaselineWhoseOptionsTheUserHasChosen() throws IOException {
        assertThat(plan("--transports=tcp-nio?wait=select,plugged", "--link=udp-proxy"))
                .contains("Preset overview: 6 rows");
    }

    @Test
    void shouldExpectALongerAdaptiveWarmUpOfAPluginWithLibraries() throws IOException {
        assertThat(DryRun.of(home, "run", "--suites=roundtrip", "--rounds=1", "--transports=tcp-nio,udp")
                        .plan())
                .contains("about 9 s");
        assertThat(plan("--suites=roundtrip", "--rounds=1", "--skip-tck")).contains("about 9 s");
        Path classes = Files.createDirectories(home.resolve("library/META-INF")).getParent();
        assertThat(DryRun.of(
                                home,
                                "run",
                                "--plugin=" + PluginJar.of(home, PluginJar.ReliableUdp.class) + File.pathSeparator
                                        + classes,
                                "--suites=roundtrip",
                                "--rounds=1",
                                "--skip-tck")
                        .plan())
                .contains("about 16 s");
    }

    private String plan(String... options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("run", "--plugin=" + PluginJar.of(home, PluginJar.ReliableUdp.class)));
        command.addAll(List.of(options));
        return DryRun.of(home, command).plan();
    }
}
