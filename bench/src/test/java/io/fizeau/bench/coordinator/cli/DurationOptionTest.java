package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationOptionTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seed: 1 | --suites openloop | 4 rounds | 1 x 7500 ms",
                "seed: 1 | --suites openloop --against self | 4 rounds | 1 x 7500 ms",
                "seed: 1 | --suites openloop --rounds 2 -- -i 3 | 2 rounds | 3 x 5 s",
                "seed: 1 | --suites openloop --preset thorough | 20 rounds | 1 x 10 s",
                "seed: 1 | --suites openloop -- -r 2s | 4 rounds | 1 x 2 s",
                "seed: 1 | --suites openloop --duration 2s | 4 rounds | 1 x 500 ms",
                "seed: 1 | --suites roundtrip --no-slices | 6 rounds | 1 x 1 s",
                "seed: 1 | --suites roundtrip --no-slices --duration 1m | 6 rounds | 1 x 10 s",
                "duration: 1m | --suites openloop -- -r 2s | 4 rounds | 1 x 2 s",
                "jmh: -r 2s | --suites openloop --duration 2s | 4 rounds | 1 x 500 ms",
                "perSuite: {openloop: {jmh: -r 2s}} | --suites openloop --duration 2s | 4 rounds | 1 x 500 ms"
            })
    void shouldDivideTheTimeOfARowAmongItsRounds(String yaml, String options, String rounds, String iterations)
            throws IOException {
        Path file = Files.writeString(home.resolve("e.yaml"), yaml);
        List<String> arguments = new ArrayList<>(List.of("run", file.toString()));
        arguments.addAll(List.of(options.split(" ", -1)));

        assertThat(DryRun.of(home, arguments).plan()).contains(", " + rounds, iterations + " measurement");
    }

    @Test
    void shouldRejectADurationWithoutEffect() {
        assertThat(DryRun.of(home, "run", "--suites=openloop", "--duration=2s", "--", "-r", "1s")
                        .error())
                .contains("--duration cannot be combined with JMH's -r");
    }
}
