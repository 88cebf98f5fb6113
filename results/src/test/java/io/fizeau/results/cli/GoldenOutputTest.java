package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.cli.RunCommands.CliOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares a few outputs for stored runs with {@code src/test/resources/golden}. The files are small, so that a
 * reviewer can read every change. {@code -Dgolden.update=true} rewrites them.
 */
class GoldenOutputTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final int MAX_CHARACTERS = 8_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            first-screen | show src/test/runs/quick
            full         | show src/test/runs/quick --full
            baseline     | show src/test/runs/kinds --baseline uds --fail-on-regression
            layers       | show src/test/runs/security
            failover     | show src/test/runs/failover
            parameter    | show src/test/runs/caching --format markdown --full
            link         | show src/test/runs/after --full
            csv          | show src/test/runs/by-hand-aeron-ipc --format csv
            why          | show src/test/runs/kinds --why shm
            slo          | show src/test/runs/quick --slo p50=15us,p99=5ms --needs ordered
            sweep        | show src/test/runs/sweep
            compare      | compare src/test/runs/before src/test/runs/after --fail-on-regression
            """)
    void shouldPrintTheReviewedOutput(final String name, final String command) throws IOException {
        final CliOutcome outcome = RunCommands.execute((Object[]) command.split(" ", -1));
        final StringBuilder printed = new StringBuilder("$ fizeau " + command + '\n' + outcome.out());
        outcome.errors().forEach(line -> printed.append("stderr: ").append(line).append('\n'));
        printed.append("exit status ").append(outcome.status()).append('\n');
        final Path file = GOLDEN.resolve(name + ".txt");
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(GOLDEN);
            Files.writeString(file, printed);
        }
        assertThat(printed.toString()).isEqualTo(Files.readString(file)).hasSizeLessThan(MAX_CHARACTERS);
    }
}
