package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.results.cli.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The behaviour that all registered commands share. */
class FizeauCommandTest {
    @TempDir
    Path home;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final PrintStream originalErr = System.err;

    @BeforeEach
    void captureErrors() {
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreErrors() {
        System.setErr(originalErr);
    }

    static List<String> commands() {
        return Commands.names();
    }

    @Test
    void shouldListAllCommandsOnOneScreen() {
        String overview = output();

        assertThat(output("help")).isEqualTo(overview);
        assertThat(output("--help")).isEqualTo(overview);
        assertThat(overview.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        commands().forEach(name -> assertThat(overview).contains("\n  " + name + ' '));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldPrintHelp(String command) {
        assertThat(output("help", command))
                .startsWith("Usage: fizeau " + command + ' ')
                .contains("--help", "--debug")
                .isEqualTo(output(command, "--help"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameEveryOptionOnOneScreen(String command) {
        String brief = output(command, "-h");

        assertThat(brief.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(brief.split("\\s+", -1))
                .containsAll(Pattern.compile("(?m)^  (?:-., |    )(--[\\w-]+)")
                        .matcher(output(command, "--help"))
                        .results()
                        .map(option -> option.group(1))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldRejectAMisspeltOptionWithASuggestion(String command) {
        assertThat(error(command, "--dbeug")).contains("Unknown option '--dbeug'. Did you mean '--debug'?");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldRejectAMisspeltCommandWithASuggestion(String command) {
        assertThat(error(command + 'x', "--rounds", "1")).contains("Did you mean '" + command + "'?");
        assertThat(error("help", command + 'x')).contains("Did you mean '" + command + "'?");
    }

    @Test
    void shouldPrintTheStackTraceOnlyWithDebug() {
        assertThat(error("check", "nope")).startsWith("fizeau: ");

        assertThat(execute("check", "nope", "--debug")).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("\tat io.fizeau.");
    }

    @Test
    void shouldExcludeDuckDbFromTheClassPathOfForks() {
        String benchmarks = Path.of("lib", "benchmarks.jar").toString();

        assertThat(FizeauCommand.forkClassPath(benchmarks + File.pathSeparator + Path.of("lib", "results.jar")))
                .isEqualTo(benchmarks);
    }

    private String output(String... arguments) {
        assertThat(execute(arguments)).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
        return out.toString(StandardCharsets.UTF_8);
    }

    private String error(String... arguments) {
        assertThat(execute(arguments)).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(err.toString(StandardCharsets.UTF_8)).hasLineCount(1);
        return err.toString(StandardCharsets.UTF_8);
    }

    private int execute(String... arguments) {
        out.reset();
        err.reset();
        Terminal terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, 120);
        return FizeauCommand.execute(new LaunchSettings(home, terminal, List.of(arguments)));
    }
}
