package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.CommandErrors;
import io.fizeau.results.cli.ExitStatus;
import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The root of the command line. {@link Commands} lists its subcommands. */
@Command(name = "fizeau", mixinStandardHelpOptions = true)
public final class FizeauCommand implements Callable<Integer> {
    private static final String CLASS_PATH = "java.class.path";
    private static final int HELP_COLUMNS = 100;

    @Parameters(hidden = true)
    private List<String> unknownCommand = new ArrayList<>();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private FizeauCommand() {}

    /** Runs one command and exits with its {@link ExitStatus}. */
    public static void main(final String[] arguments) {
        // Forks and servers take their class path from this property.
        System.setProperty(CLASS_PATH, forkClassPath(System.getProperty(CLASS_PATH, "")));
        System.exit(execute(LaunchSettings.fromSystem(arguments)));
    }

    /** Returns a class path without {@code results.jar}, which the launcher adds only for DuckDB. */
    static String forkClassPath(final String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.endsWith(File.separator + "results.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    static int execute(final LaunchSettings settings) {
        final List<String> arguments = settings.commandLine();
        // Picocli inspects every registered command by reflection, so startup is faster if only the commands on the
        // command line are registered.
        final List<CommandEntry> namedCommands = Commands.all().stream()
                .filter(entry -> arguments.contains(entry.name()))
                .toList();
        return commandLine(settings, namedCommands).execute(arguments.toArray(String[]::new));
    }

    /** Returns the picocli model with all commands. */
    static CommandLine commandLine(final LaunchSettings settings) {
        return commandLine(settings, Commands.all());
    }

    private static CommandLine commandLine(final LaunchSettings settings, final List<CommandEntry> commands) {
        final IVersionProvider version = () -> new String[] {"fizeau " + BuildInfo.currentVersion()};
        final CommandLine root = new CommandLine(new FizeauCommand())
                .setStopAtPositional(true)
                .setHelpSectionKeys(List.of("overview"))
                .setHelpSectionMap(Map.of("overview", help -> HelpCommand.overview()));
        root.getCommandSpec().versionProvider(version);
        for (final CommandEntry entry : commands) {
            final CommandLine command = new CommandLine(entry.factory().apply(settings));
            command.getCommandSpec().versionProvider(version).usageMessage().abbreviateSynopsis(true);
            CommandHelp.install(command, entry.summary());
            root.addSubcommand(entry.name(), command);
        }
        return CommandErrors.install(
                        root, error -> error instanceof TransportException || error instanceof ExperimentException)
                .setExpandAtFiles(false) // @FILE is a class path
                .setUsageHelpWidth(HELP_COLUMNS)
                .setOut(new PrintWriter(settings.terminal().out(), true, Charset.defaultCharset()));
    }

    @Override
    public Integer call() {
        if (!unknownCommand.isEmpty()) {
            throw new ParameterException(spec.commandLine(), Commands.unknownCommandMessage(unknownCommand.get(0)));
        }
        spec.commandLine().usage(spec.commandLine().getOut());
        return ExitStatus.OK;
    }
}
