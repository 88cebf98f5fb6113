package io.fizeau.core.process;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.UserFiles;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A program that runs as long as a transport's server does, at that server's address: a broker, or the whole server of a
 * client-only transport. Immutable.
 *
 * @param command a command line for {@code sh} that stays in the foreground.
 * @param config the path of a configuration file, or empty. The command gets a copy as {@value #CONFIG}. The command or the file must
 *     contain {@value #PORT}, and both may contain {@value #HOST} and {@value #TMP}.
 * @param directory the working directory; empty for that of this JVM.
 * @param readyPattern a regular expression that a line of the output matches once the program serves. If it is empty,
 *     the program is ready when its port accepts a TCP connection.
 * @param startTimeout the time within which the program must be ready.
 */
public record ManagedProcess(
        String command, String config, String directory, String readyPattern, Duration startTimeout) {
    /** The placeholder for the port on which the program must listen. */
    public static final String PORT = "{port}";

    /** The placeholder for the IP address on which the program must listen. */
    public static final String HOST = "{host}";

    /** The placeholder for the path of the configuration file's copy, in which the other placeholders are replaced. */
    public static final String CONFIG = "{config}";

    /** The placeholder for a directory that only this process uses, and that is deleted when it ends. */
    public static final String TMP = "{tmp}";

    /** The option that sets the working directory. */
    public static final Option<String> DIRECTORY = Option.text(
                    "directory", "", "working directory of the managed process")
            .describingServer();

    private static final Option<String> CONFIG_FILE = Option.text(
                    "config", "", "configuration file with placeholders; the command names it as " + CONFIG)
            .describingServer();

    private static final Option<Duration> START_TIMEOUT = Option.duration(
                    "startTimeout",
                    Duration.ofSeconds(20),
                    Duration.ofMillis(1),
                    Duration.ofMinutes(1),
                    "time within which the managed process must be ready")
            .describingServer();

    /** Validates the command and the pattern. */
    public ManagedProcess {
        if (config.isEmpty() == command.contains(CONFIG)) {
            throw TransportException.badRequest(
                    config.isEmpty()
                            ? "the command contains " + CONFIG + ", but config is not set"
                            : "config has no effect unless the command contains " + CONFIG);
        }
        if (config.isEmpty() && !command.contains(PORT)) {
            throw TransportException.badRequest(
                    command.isEmpty()
                            ? "there is no server to measure: add '?command=my-server --port {port}' to the transport, or use 'fizeau run --server HOST:PORT'"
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

    /** Declares a program without a configuration file, in the working directory of this JVM. */
    public ManagedProcess(final String command, final String readyPattern, final Duration startTimeout) {
        this(command, "", "", readyPattern, startTimeout);
    }

    /** Returns the options with which a user replaces the given defaults. */
    public static List<Option<?>> options(final String defaultCommand, final String defaultReadyPattern) {
        return List.of(
                commandOption(defaultCommand), CONFIG_FILE, DIRECTORY, readyOption(defaultReadyPattern), START_TIMEOUT);
    }

    /**
     * Reads the values of the {@link #options}.
     *
     * @throws TransportException if the command or the pattern is invalid.
     */
    public static ManagedProcess of(final Settings settings) {
        return new ManagedProcess(
                settings.get(commandOption("")),
                settings.get(CONFIG_FILE),
                settings.get(DIRECTORY),
                settings.get(readyOption("")),
                settings.get(START_TIMEOUT));
    }

    /** Returns whether a spec sets any of the {@link #options}. */
    public static boolean isConfigured(final Settings settings) {
        return options("", "").stream().anyMatch(settings::isExplicit);
    }

    /** Returns the content of the configuration file, with one character for each byte; empty without a file. */
    String readConfig() {
        try {
            final String text =
                    config.isEmpty() ? "" : new String(UserFiles.read(Path.of(config)), StandardCharsets.ISO_8859_1);
            if (!text.contains(PORT) && !command.contains(PORT)) {
                throw TransportException.badRequest(config + " or the command must contain " + PORT
                        + ", because the servers of a comparison run at the same time");
            }
            return text;
        } catch (final IOException e) {
            throw TransportException.badRequest(
                    "config " + config + " is not a readable file of at most " + UserFiles.MAX_MIB + " MiB", e);
        }
    }

    private static Option<String> commandOption(final String defaultCommand) {
        return Option.text(
                        "command",
                        defaultCommand,
                        "shell command of the managed process, with " + HOST + " and " + PORT)
                .describingServer();
    }

    private static Option<String> readyOption(final String defaultPattern) {
        return Option.text(
                        "ready",
                        defaultPattern,
                        "regular expression for the output that shows readiness; else the TCP port does")
                .describingServer();
    }
}
