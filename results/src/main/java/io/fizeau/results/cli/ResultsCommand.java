package io.fizeau.results.cli;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of {@code results.jar}: the commands of {@code fizeau} that need no transport. */
@Command(
        name = "fizeau",
        description = "Reads run folders and JMH JSON files.",
        subcommands = {ShowCommand.class, CompareCommand.class, ExportCommand.class, QueryCommand.class},
        mixinStandardHelpOptions = true)
public final class ResultsCommand {
    private ResultsCommand() {}

    static CommandLine commandLine() {
        return CommandErrors.install(new CommandLine(new ResultsCommand()), failure -> false);
    }

    /** Runs a command and exits with its {@link ExitStatus}. */
    public static void main(final String[] args) {
        System.exit(commandLine().execute(args));
    }
}
