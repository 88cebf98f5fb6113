package io.fizeau.bench.cli;

import io.fizeau.bench.runfolder.BuildFacts;
import io.fizeau.bench.runner.Rounds.RunOutcome;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ControlCharacters;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands of {@code bench} behind one name. What concerns finished runs is in {@code results}; the launcher knows which is where. */
@Command(
        name = "fizeau",
        description = "Measures what a message transport costs.",
        mixinStandardHelpOptions = true,
        versionProvider = FizeauCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND")
public final class FizeauCommand {
    static final int OK = 0;
    static final int FAILED = 1;
    static final int BAD_INPUT = 2;
    /** The results' own status for an invalid row too. */
    static final int INVALID = 3;

    /** A full disk, or one that fails: what was measured until then is kept. */
    static final int UNWRITABLE = 4;

    static final int INTERRUPTED = 130;

    private FizeauCommand() {}

    /**
     * Runs one command and ends the process: 0 if all went well, 1 if something measured or checked failed, 2 for bad input, 4 if a
     * result could not be written.
     *
     * @param arguments the command and its arguments.
     */
    public static void main(final String[] arguments) {
        System.exit(execute(LaunchSettings.fromSystem(arguments)));
    }

    /** The exit status of a run, whatever its rows show. */
    static int status(final RunOutcome outcome) {
        if (!outcome.isComplete()) {
            return outcome.unwritable().isEmpty() ? INTERRUPTED : UNWRITABLE;
        }
        return outcome.failedForks() > 0 ? FAILED : OK;
    }

    static int execute(final LaunchSettings settings) {
        final CommandLine line = new CommandLine(new FizeauCommand())
                .addSubcommand(new RunCommand(settings))
                .addSubcommand(new AaCommand(settings))
                .addSubcommand(new SweepCommand(settings))
                .addSubcommand(new SubmitCommand(settings))
                .addSubcommand(new ListCommand(settings))
                .addSubcommand(new ServeCommand(settings))
                .addSubcommand(new DoctorCommand(settings))
                .addSubcommand(new KeysCommand(settings))
                .addSubcommand(new CheckCommand(settings))
                .addSubcommand(new NewCommand(settings))
                .addSubcommand(new ExplainCommand(settings))
                .addSubcommand(new VerifyInstrumentCommand(settings));
        line.setParameterExceptionHandler(new OneLineErrors())
                .setExecutionExceptionHandler(new OneLineErrors())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(false);
        // What follows is for the command that is submitted.
        Objects.requireNonNull(line.getSubcommands().get("submit")).setStopAtPositional(true);
        if (settings.commandLine().isEmpty()) {
            line.usage(System.err);
            return BAD_INPUT;
        }
        return line.execute(settings.commandLine().toArray(String[]::new));
    }

    /** Reads the version that the build wrote down. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"fizeau " + BuildFacts.currentVersion()};
        }
    }

    /** A mistake of the user's is one line on standard error and exit status 2; a mistake of ours says how to see more of it. */
    private static final class OneLineErrors implements IParameterExceptionHandler, IExecutionExceptionHandler {
        private static final String DEBUG = "--debug";

        @Override
        public int handleParseException(final ParameterException e, final String[] arguments) {
            final CommandLine line = e.getCommandLine();
            final String name = line.getCommandSpec().qualifiedName();
            final StringBuilder text =
                    new StringBuilder(name).append(": ").append(oneLine(String.valueOf(e.getMessage())));
            if (e instanceof UnmatchedArgumentException unmatched) {
                final List<String> suggestions = unmatched.getSuggestions();
                if (!suggestions.isEmpty()) {
                    text.append("; did you mean ")
                            .append(String.join(" or ", suggestions))
                            .append('?');
                }
            }
            print(line, text.append("; see '").append(name).append(" --help'").toString());
            return FizeauCommand.BAD_INPUT;
        }

        @Override
        public int handleExecutionException(final Exception e, final CommandLine line, final ParseResult parsed) {
            final boolean isDebug = parsed.originalArgs().contains(DEBUG);
            if (isDebug) {
                final PrintWriter err = line.getErr();
                e.printStackTrace(err);
                err.flush();
            }
            final String name = line.getCommandSpec().qualifiedName();
            if (e instanceof TransportException || e instanceof UncheckedIOException) {
                print(line, name + ": " + oneLine(String.valueOf(e.getMessage())));
                return e instanceof TransportException ? FizeauCommand.BAD_INPUT : FizeauCommand.UNWRITABLE;
            }
            print(
                    line,
                    name + ": internal error: " + oneLine(e.toString())
                            + (isDebug ? "" : "; run it again with " + DEBUG + " to see where"));
            return FizeauCommand.FAILED;
        }

        private static void print(final CommandLine line, final String text) {
            line.getErr().println(text);
            line.getErr().flush();
        }

        private static String oneLine(final String text) {
            return ControlCharacters.escaped(text.strip().replaceAll("\\s*\\R\\s*", " "));
        }
    }
}
