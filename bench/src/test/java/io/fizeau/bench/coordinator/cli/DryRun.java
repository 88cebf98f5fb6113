package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.cli.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The result of a command with {@code --dry-run}, executed in this JVM. */
public record DryRun(int status, String out, String err) {
    public static DryRun of(Path home, List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.add(1, "--dry-run");
        return execute(home, command);
    }

    /** Executes a command that has no such option, and must therefore end before it measures. */
    public static DryRun execute(Path home, List<String> command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream originalErr = System.err;
        System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
        try {
            Terminal terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), false, 120);
            int status = FizeauCommand.execute(new LaunchSettings(home, terminal, command));
            return new DryRun(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        } finally {
            System.setErr(originalErr);
            System.clearProperty(PluginLoader.PROPERTY);
        }
    }

    /** Returns the long names of the options that a command's help lists. */
    public static List<String> options(Path home, String command) {
        LaunchSettings settings = new LaunchSettings(home, new Terminal(System.out, false, 120), List.of());
        return FizeauCommand.commandLine(settings).getSubcommands().get(command).getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(option -> option.longestName())
                .toList();
    }

    public static DryRun of(Path home, String... arguments) {
        return of(home, List.of(arguments));
    }

    /** Returns the plan, and fails if the command was rejected. */
    public String plan() {
        assertThat(status).as(err).isZero();
        return out;
    }

    /** Returns the error line, and fails unless the command was rejected before it printed a plan. */
    public String error() {
        assertThat(status).as(out + err).isEqualTo(ExitStatus.BAD_INPUT);
        assertThat(out).isEmpty();
        assertThat(err.strip()).hasLineCount(1);
        return err.strip();
    }
}
