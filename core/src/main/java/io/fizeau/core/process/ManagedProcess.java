package io.fizeau.core.process;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A program that runs as long as a transport's server does, at that server's address: a broker, or the whole server of a
 * client-only transport. Immutable.
 *
 * @param command a command line for {@code sh} that stays in the foreground. It must contain {@value #PORT}, and may
 *     contain {@value #HOST}.
 * @param readyPattern a regular expression that a line of the output matches once the program serves. If it is empty,
 *     the program is ready when its port accepts a TCP connection.
 * @param startTimeout the time within which the program must be ready.
 */
public record ManagedProcess(String command, String readyPattern, Duration startTimeout) {
    /** The placeholder for the port on which the program must listen. */
    public static final String PORT = "{port}";

    /** The placeholder for the IP address on which the program must listen. */
    public static final String HOST = "{host}";

    /** The name of the option that replaces the command. */
    public static final String COMMAND_OPTION = "command";

    private static final Option<Duration> START_TIMEOUT = Option.duration(
            "startTimeout",
            Duration.ofSeconds(20),
            Duration.ofMillis(1),
            Duration.ofMinutes(1),
            "time within which the managed process must be ready");

    /** Validates the command and the pattern. */
    public ManagedProcess {
        if (!command.contains(PORT)) {
            throw TransportException.badRequest(
                    command.isEmpty()
                            ? "there is no server to measure: set the option command, or name a running one with --server"
                            : "the command '" + command + "' must contain " + PORT
                                    + ", because the servers of a comparison run at the same time");
        }
        try {
            Pattern.compile(readyPattern);
        } catch (final PatternSyntaxException e) {
            throw TransportException.badRequest(
                    "ready=" + readyPattern + " is not a regular expression: " + e.getDescription(), e);
        }
    }

    /** Returns the options with which a user replaces the given defaults. */
    public static List<Option<?>> options(final String defaultCommand, final String defaultReadyPattern) {
        return List.of(commandOption(defaultCommand), readyOption(defaultReadyPattern), START_TIMEOUT);
    }

    /**
     * Reads the values of the {@link #options}.
     *
     * @throws TransportException if the command or the pattern is invalid.
     */
    public static ManagedProcess of(final Settings settings) {
        return new ManagedProcess(
                settings.get(commandOption("")), settings.get(readyOption("")), settings.get(START_TIMEOUT));
    }

    /** Returns whether a spec sets any of the {@link #options}. */
    public static boolean isConfigured(final Settings settings) {
        return options("", "").stream().anyMatch(settings::isExplicit);
    }

    private static Option<String> commandOption(final String defaultCommand) {
        return Option.text(
                COMMAND_OPTION, defaultCommand, "shell command of the managed process, with " + HOST + " and " + PORT);
    }

    private static Option<String> readyOption(final String defaultPattern) {
        return Option.text(
                "ready",
                defaultPattern,
                "regular expression for the output that shows readiness; else the TCP port does");
    }
}
