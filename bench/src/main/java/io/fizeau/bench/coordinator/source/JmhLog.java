package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.JvmExit;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The log of one fork's JMH output. It also extracts the timeouts and exit details that JMH reports only as text. Used
 * by one thread.
 */
public final class JmhLog extends PrintStream {
    /** Large enough for the whole output of a sliced fork, so that the output of a group's forks is not interleaved. */
    private static final int LOG_BUFFER_BYTES = 256 << 10;

    private volatile boolean isTimedOut; // Set by print.
    private OptionalInt exitStatus = OptionalInt.empty(); // Set by println, as is isQuotingFork.
    private boolean isQuotingFork;
    private final List<String> outputAfterExit = new ArrayList<>();

    JmhLog(final OutputStream target, final boolean autoFlush) {
        super(target, autoFlush, StandardCharsets.UTF_8);
    }

    @Override
    public void print(final @Nullable String text) {
        isTimedOut |= text != null && text.startsWith("(benchmark timed out");
        super.print(text);
    }

    @Override
    public void println(final @Nullable String line) {
        super.println(line);
        if (line == null) {
            return;
        }
        if (line.startsWith("<forked VM failed with exit code ")) {
            exitStatus = OptionalInt.of(Integer.parseInt(line.replaceAll("[^-\\d]+", "")));
            isQuotingFork = true;
        } else if (line.equals("</stderr>")) {
            isQuotingFork = false;
        } else if (isQuotingFork && !line.startsWith("<")) {
            // After the exit code, JMH prints the last lines of the fork's standard output and standard error.
            outputAfterExit.add(line);
        }
    }

    /** Returns why the fork's JVM failed to start, crashed or was killed. Requires {@link #hasForkExited}. */
    public String exitReason() {
        return exitReason(exitStatus.orElseThrow(), outputAfterExit);
    }

    /** Returns that reason for any fork, given its output. */
    public static String exitReason(final int exitStatus, final List<String> output) {
        return "the fork's JVM ended with " + JvmExit.describe(exitStatus, output);
    }

    /** Opens the log of a run for appending. */
    public static JmhLog open(final RunFolder folder, final boolean autoFlush) {
        try {
            final OutputStream file =
                    Files.newOutputStream(folder.jmhLog(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return new JmhLog(folder.redaction().filter(new BufferedOutputStream(file, LOG_BUFFER_BYTES)), autoFlush);
        } catch (final IOException e) {
            // The fork runs without a log, because results matter more. If the disk is full, writing the results fails
            // too, and that error is reported.
            return new JmhLog(OutputStream.nullOutputStream(), false);
        }
    }

    /** Returns whether JMH reported that the fork's JVM exited without a result. */
    public boolean hasForkExited() {
        return exitStatus.isPresent();
    }

    /** Returns whether JMH interrupted an iteration at its timeout. */
    public boolean isTimedOut() {
        return isTimedOut;
    }
}
