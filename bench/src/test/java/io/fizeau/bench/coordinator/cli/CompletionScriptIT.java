package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.settings.LaunchSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Types a command line and a tab into an interactive bash, in which {@code fizeau} prints its arguments. */
@Tag("ci")
class CompletionScriptIT {
    @TempDir
    static Path directory;

    @BeforeAll
    static void writeScript() throws IOException {
        Files.writeString(
                directory.resolve("bashrc"),
                CompletionScript.of(FizeauCommand.commandLine(LaunchSettings.fromSystem())));
        Files.writeString(directory.resolve("fizeau"), "#!/bin/sh\necho \"$*\"\n");
        assertThat(directory.resolve("fizeau").toFile().setExecutable(true)).isTrue();
        Files.createFile(directory.resolve("experiment.yaml"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "swe                               | sweep",
                "help doc                          | help doctor",
                "doctor --hos                      | doctor --hosts",
                "run --rounds 2 --transp           | run --rounds 2 --transports",
                "run --suites roundt               | run --suites roundtrip",
                "run --transports tcp-nio,aeron-i  | run --transports tcp-nio,aeron-ipc",
                "check tcp-bl                      | check tcp-blocking",
                "new la                            | new layer",
                "export --format z                 | export --format zip",
                "run exp                           | run experiment.yaml",
                "show --html --out exp             | show --html --out experiment.yaml",
                "run --rounds --transp             | run --rounds --transp"
            })
    void shouldComplete(String typed, String completed) throws IOException, InterruptedException {
        // Without a session of its own, an interactive shell takes over the terminal of the build.
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setsid")), "needs setsid");
        Path input = Files.writeString(directory.resolve("input"), "./fizeau " + typed + "\t\n");
        ProcessBuilder builder = new ProcessBuilder("/usr/bin/setsid", "-w", "bash", "--rcfile", "bashrc", "-i")
                .directory(directory.toFile())
                .redirectInput(input.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("TERM", "dumb");

        Process bash = builder.start();

        assertThat(new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .last()
                .isEqualTo(completed);
        assertThat(bash.waitFor()).isZero();
    }
}
