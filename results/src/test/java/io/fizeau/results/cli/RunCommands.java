package io.fizeau.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Invokes every registered command that takes a run, so that a new command is tested without further work. */
final class RunCommands {
    private RunCommands() {}

    /** The outcome of a command; {@code errors} excludes progress lines. */
    record CliOutcome(int status, String out, List<String> errors) {
        /** Asserts that validation handled the input, not the fallback for unexpected exceptions. */
        CliOutcome assertNoCrash() {
            assertThat(String.join("\n", errors)).doesNotContain("cannot be processed", "\tat ");
            assertThat(out + errors).doesNotContain("\033");
            if (status == ExitStatus.INVALID) {
                // A stored run may ask for the gate, which a damaged row leaves undecided.
                assertThat(errors).anyMatch(line -> line.startsWith("Regression gate: UNDECIDED"));
            } else {
                assertThat(status).isBetween(0, 2);
            }
            return this;
        }
    }

    static List<String> names() {
        Stream<String> commands = ResultsCommand.commandLine().getSubcommands().entrySet().stream()
                .filter(command -> command.getValue().getCommandSpec().positionalParameters().stream()
                        .anyMatch(parameter -> Set.of("RUN", "[NAME=]RUN").contains(parameter.paramLabel())))
                .map(Map.Entry::getKey);
        return Stream.concat(commands, Stream.of("show --html", "show --progress", "export --format=zip"))
                .toList();
    }

    /** Runs a command on a run, and on a good one too if it takes several. Files go into the directory {@code out}. */
    static CliOutcome invoke(String command, Path run, Path good, Path out) throws IOException {
        Files.deleteIfExists(out.resolve("packed.zip"));
        return switch (command) {
            case "compare" -> execute(command, good, run);
            case "export" -> execute(command, run, good, "--format", "csv", "--out", out);
            case "show --progress" -> execute("show", "--progress", run);
            case "show --html" -> execute("show", "--html", run, "--out", out.resolve("report.html"));
            case "export --format=zip" -> execute("export", "--format=zip", run, "--out", out.resolve("packed.zip"));
            default -> execute(command, run);
        };
    }

    static CliOutcome execute(Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = ResultsCommand.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        return new CliOutcome(
                status,
                out.toString(),
                err.toString()
                        .lines()
                        .filter(line -> !line.matches("read \\d+ of \\d+ runs"))
                        .toList());
    }
}
