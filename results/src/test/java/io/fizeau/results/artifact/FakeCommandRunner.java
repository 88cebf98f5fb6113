package io.fizeau.results.artifact;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Records commands and returns the results that the test specifies. */
final class FakeCommandRunner implements CommandRunner {
    final List<String> commands = new ArrayList<>();
    private final Function<List<String>, CommandExit> handler;

    FakeCommandRunner(final Function<List<String>, CommandExit> handler) {
        this.handler = handler;
    }

    @Override
    public CommandExit run(
            final List<String> command,
            final Path log,
            final Duration inactivityTimeout,
            final Consumer<String> progress) {
        commands.add(
                Path.of(command.get(0)).getFileName() + " " + String.join(" ", command.subList(1, command.size())));
        return handler.apply(command);
    }

    /** Returns the value of a command-line option. */
    static String option(final List<String> command, final String name) {
        return command.get(command.indexOf(name) + 1);
    }
}
