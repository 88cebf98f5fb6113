package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans the commands that {@code fizeau choose} suggests. {@code NextRunPlannerTest} checks that the file holds its output. */
class ChosenCommandTest {
    private static final Path COMMANDS = Path.of("..", "results", "src", "test", "resources", "choose", "commands.txt");

    @TempDir
    Path home;

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream originalErr = System.err;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restore() {
        System.setErr(originalErr);
    }

    static Stream<String> commands() throws IOException {
        return Files.readAllLines(COMMANDS).stream();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldPlanTheSuggestedCommand(final String command) {
        assertThat(command).startsWith("./fizeau ");
        final List<String> arguments = new ArrayList<>(Arrays.stream(command.split(" "))
                .skip(1)
                .map(word -> word.replace("'", ""))
                .toList());
        arguments.add(1, "--dry-run");

        final PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        final int status = FizeauCommand.execute(new LaunchSettings(home, new Terminal(out, false, 120), arguments));

        final String errors = err.toString(StandardCharsets.UTF_8);
        assumeFalse(errors.contains("no link supports this impairment on this host"), errors);
        assertThat(status).as(errors).isZero();
    }
}
