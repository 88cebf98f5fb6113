package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.results.cli.ExitStatus;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints the list of commands, the options of one command, or the shell completion script. */
@Command(
        name = "help",
        description = "Lists the commands, or describes the options of one command.",
        footer = {
            "",
            "To enable completion, add this line to ~/.bashrc or ~/.zshrc:",
            "  eval \"$(fizeau help --completion)\""
        },
        mixinStandardHelpOptions = true)
final class HelpCommand implements Callable<Integer> {
    private final LaunchSettings settings;

    @Parameters(paramLabel = "COMMAND", arity = "0..1", description = "the command to describe")
    private @Nullable String name;

    @Option(names = "--completion", description = "print the completion script for bash and zsh")
    private boolean isCompletion;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    HelpCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    /** Returns the grouped list of commands, which fits on one screen. */
    static String overview() {
        final List<String> lines = new ArrayList<>(List.of("Usage: fizeau COMMAND [OPTIONS]"));
        for (final CommandGroup group : Commands.GROUPS) {
            lines.add(group.title() + ':');
            for (final CommandEntry command : group.commands()) {
                lines.add(String.format(Locale.ROOT, "  %-9s %s", command.name(), command.summary()));
            }
        }
        lines.addAll(ExitStatus.summary());
        lines.add("FIZEAU_JAVA selects the java that is measured. --version prints the version.");
        return String.join("\n", lines) + '\n';
    }

    @Override
    public Integer call() {
        final PrintWriter out = spec.commandLine().getOut();
        if (name == null) {
            out.print(isCompletion ? CompletionScript.of(FizeauCommand.commandLine(settings)) : overview());
        } else if (isCompletion) {
            throw new ParameterException(spec.commandLine(), "--completion cannot be combined with COMMAND");
        } else {
            final CommandLine root = spec.root().commandLine();
            final CommandLine command = root.getSubcommands().get(name);
            if (command == null) {
                throw new ParameterException(root, Commands.unknownCommandMessage(name));
            }
            command.usage(out);
        }
        out.flush();
        return ExitStatus.OK;
    }
}
