package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** The error handling of all commands: one line on standard error, and an {@link ExitStatus}. Immutable. */
public final class CommandErrors {
    /** The option of every command that prints the stack trace of an error. */
    public static final String DEBUG_OPTION = "--debug";

    private static final int MAX_EDIT_DISTANCE = 2;
    private static final int S_IFMT = 0xf000;
    private static final int S_IFIFO = 0x1000;

    private final Predicate<Throwable> isBadInput;

    private CommandErrors(final Predicate<Throwable> isBadInput) {
        this.isBadInput = isBadInput.or(ResultsException.class::isInstance);
    }

    /**
     * Installs the error handlers and the common parser settings. Call it after adding the subcommands.
     *
     * @param isBadInput selects the exceptions that report a user's error, in addition to {@link ResultsException}.
     * @return {@code root}.
     */
    public static CommandLine install(final CommandLine root, final Predicate<Throwable> isBadInput) {
        final CommandErrors errors = new CommandErrors(isBadInput);
        addDebugOption(root.getCommandSpec());
        root.getSubcommands().values().forEach(command -> addDebugOption(command.getCommandSpec()));
        return root.setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((e, arguments) -> onUsageError(e))
                .setExecutionStrategy(parseResult -> errors.execute(root, parseResult));
    }

    private static void addDebugOption(final CommandSpec command) {
        command.addOption(OptionSpec.builder(DEBUG_OPTION)
                .description("print the stack trace of an error")
                .build());
    }

    /** Returns the text that suggests the name closest to a misspelled name, or an empty string if no name is close. */
    public static String suggestion(final String misspelledName, final Collection<String> names) {
        return names.stream()
                .filter(name ->
                        name.startsWith(misspelledName) || editDistance(misspelledName, name) <= MAX_EDIT_DISTANCE)
                .min(Comparator.comparingInt(name -> editDistance(misspelledName, name)))
                .map(name -> " Did you mean '" + name + "'?")
                .orElse("");
    }

    /** Returns the Levenshtein distance. */
    private static int editDistance(final String source, final String target) {
        final int[] row = IntStream.rangeClosed(0, target.length()).toArray();
        for (int i = 0; i < source.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < target.length(); j++) {
                final int substitution = diagonal + (source.charAt(i) == target.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(substitution, Math.min(row[j], diagonal) + 1);
            }
        }
        return row[target.length()];
    }

    private static int onUsageError(final ParameterException e) {
        final CommandLine command = e.getCommandLine();
        // Picocli reports a missing argument first, but a misspelt option is often its cause.
        final Optional<String> unknownOption = command.getUnmatchedArguments().stream()
                .filter(argument -> argument.matches("--?\\p{Alpha}.*"))
                .map(argument -> argument.split("=", 2)[0])
                .filter(name -> !command.getCommandSpec().optionsMap().containsKey(name))
                .findFirst();
        final String message = unknownOption
                .map(name -> "Unknown option '" + name + "'."
                        + (name.equals("-p")
                                ? " JMH options go after '--'."
                                : suggestion(name, longOptionNames(command))))
                .orElseGet(() -> String.valueOf(e.getMessage()).replaceFirst("(?<![.?])\\z", "."));
        print(command, message + " See '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitStatus.BAD_INPUT;
    }

    private static List<String> longOptionNames(final CommandLine command) {
        return command.getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(OptionSpec::longestName)
                .toList();
    }

    private int execute(final CommandLine root, final ParseResult parseResult) {
        try {
            final int status = new RunLast().execute(parseResult);
            // Both only remember an error. Each check also flushes.
            final boolean hasWriterFailed = root.getOut().checkError();
            if (System.out.checkError() ? !isOutputAPipe() : hasWriterFailed) {
                print(root, "the standard output cannot be written, so it is incomplete");
                return ExitStatus.IO_ERROR;
            }
            return status;
        } catch (final ExecutionException e) {
            return onFailure(
                    root, parseResult, Optional.ofNullable(e.getCause()).orElse(e));
        } catch (final VirtualMachineError | LinkageError e) {
            // An uncaught error would exit with 1, which reports a regression.
            return onFailure(root, parseResult, e);
        }
    }

    /** A pipe fails only if its reader, such as {@code head}, wants no more. */
    private static boolean isOutputAPipe() {
        try {
            return ((Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & S_IFMT) == S_IFIFO;
        } catch (final IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private int onFailure(final CommandLine root, final ParseResult parseResult, final Throwable failure) {
        final boolean isDebug = parseResult.originalArgs().contains(DEBUG_OPTION);
        if (isDebug) {
            failure.printStackTrace(root.getErr());
        }
        if (isBadInput.test(failure) || failure instanceof UncheckedIOException) {
            print(root, String.valueOf(failure.getMessage()));
            return failure instanceof UncheckedIOException ? ExitStatus.IO_ERROR : ExitStatus.BAD_INPUT;
        }
        if (failure instanceof OutOfMemoryError || failure instanceof StackOverflowError) {
            print(root, failure + ": raise -Xmx or -Xss in _JAVA_OPTIONS");
        } else {
            print(
                    root,
                    "internal error: " + failure + (isDebug ? "" : "; add " + DEBUG_OPTION + " for the stack trace"));
        }
        return ExitStatus.INTERNAL_ERROR;
    }

    private static void print(final CommandLine command, final String message) {
        ConsoleMessages.printErrors(command.getErr(), List.of(message.strip().replaceAll("\\s*\\R\\s*", " ")));
    }
}
