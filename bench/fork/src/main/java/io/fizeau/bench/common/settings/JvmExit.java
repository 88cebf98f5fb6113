package io.fizeau.bench.common.settings;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why a JVM has ended, from its exit status and its last output. Stateless. */
public final class JvmExit {
    /** {@link Process} and shells report the death by a signal as this number plus that of the signal. */
    private static final int SIGNAL_BASE = 128;

    private static final int MAX_SIGNAL = 64;

    /** The signals that end a process and have the same number on Linux and macOS. */
    private static final Map<Integer, String> SIGNALS = Map.of(
            1, "SIGHUP", 2, "SIGINT", 4, "SIGILL", 6, "SIGABRT", 8, "SIGFPE", 9, "SIGKILL", 11, "SIGSEGV", 13,
            "SIGPIPE", 15, "SIGTERM", 24, "SIGXCPU");

    private static final int SIGABRT = 6;

    /** What HotSpot prints when the heap or the native memory is exhausted, and when it crashes. */
    private static final Pattern FATAL_ERROR = Pattern.compile("java\\.lang\\.OutOfMemoryError.*"
            + "|There is insufficient memory for the Java Runtime Environment"
            + "|(?<=^#  )(?:SIG[A-Z]+ \\(0x\\p{XDigit}+\\)|Internal Error \\(.*\\))");

    /** Warnings, stack frames, and JMH's comments and progress. */
    private static final Pattern NO_CAUSE =
            Pattern.compile("WARNING:|.* VM warning:|\\s+(?:at|\\.{3}) |#|Iteration +\\d+:");

    /** JMH does not end the line of an iteration before the fork's own output. */
    private static final Pattern ITERATION_PREFIX = Pattern.compile("^(?:# Warmup )?Iteration +\\d+: +(?=[A-Za-z])");

    private static final Pattern ERROR = Pattern.compile("(?i)\\berror\\b");

    private JvmExit() {}

    /** Returns a text such as {@code exit status 137 (SIGKILL)}. */
    public static String status(final int status) {
        final int signal = status - SIGNAL_BASE;
        return "exit status " + status
                + (isSignal(status) ? " (" + SIGNALS.getOrDefault(signal, "signal " + signal) + ')' : "");
    }

    /** Returns the {@link #status}, and the cause if the output has one. */
    public static String describe(final int status, final List<String> output) {
        // A signal from outside has nothing to do with what the JVM printed before.
        final boolean isKilled = isSignal(status) && status != SIGNAL_BASE + SIGABRT;
        final Optional<String> cause = isKilled
                ? Optional.empty()
                : fatalError(output).or(() -> isSignal(status) ? Optional.empty() : lastError(output));
        return status(status) + cause.map(text -> ": " + text).orElse("");
    }

    private static boolean isSignal(final int status) {
        return status > SIGNAL_BASE && status <= SIGNAL_BASE + MAX_SIGNAL;
    }

    /** Returns the first report that the JVM ran out of memory or crashed. */
    public static Optional<String> fatalError(final List<String> output) {
        return output.stream()
                .map(FATAL_ERROR::matcher)
                .filter(Matcher::find)
                .map(error -> error.group().strip())
                .findFirst();
    }

    /** Returns whether a line of output may state the cause of an exit. */
    public static boolean mayBeCause(final String line) {
        return BenchmarkJvm.isDiagnosticLine(line) && !NO_CAUSE.matcher(line).lookingAt();
    }

    /** Returns the first line with an error and the next one, which has its cause; or else the last line. */
    private static Optional<String> lastError(final List<String> output) {
        final List<String> lines = output.stream()
                .map(line -> ITERATION_PREFIX.matcher(line).replaceFirst(""))
                .filter(JvmExit::mayBeCause)
                .map(String::strip)
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            if (ERROR.matcher(lines.get(i)).find()) {
                return Optional.of(String.join(": ", lines.subList(i, Math.min(lines.size(), i + 2)))
                        + BenchmarkJvm.describeEnvironmentOptions());
            }
        }
        return lines.stream().reduce((earlier, later) -> later);
    }
}
