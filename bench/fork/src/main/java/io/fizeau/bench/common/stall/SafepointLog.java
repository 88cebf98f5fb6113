package io.fizeau.bench.common.stall;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * The stop-the-world pauses of this JVM. HotSpot's unified logging writes them to an unlinked temporary
 * file. Unlike GC notifications, this runs no Java code after a pause, which would preempt the measuring threads. Thread-safe.
 */
public final class SafepointLog {
    /** ZGC logs its pauses with the tags gc+phases, and the other collectors with gc. The timestamp is the end. */
    private static final Pattern PAUSE =
            Pattern.compile("\\[(\\d+)ns *] GC\\(\\d+\\) (?:\\w: )?Pause .* (\\d+)[.,](\\d{3})ms");

    /** The total includes the time to reach the safepoint. The line follows that of a GC pause within it. */
    private static final Pattern SAFEPOINT = Pattern.compile("\\[(\\d+)ns *] Safepoint .* Total: (\\d+) ns.*");

    private static final String OPTION_PREFIX = "-Xlog:gc,gc+phases,safepoint:file=\"";
    private static final String OPTION_SUFFIX = ".gc\":timenanos:filecount=0";
    private static final Optional<InputStream> LOG = open();

    private SafepointLog() {}

    /** Returns the pauses since the previous call; none if the JVM lacks the {@link #jvmOption}. */
    public static synchronized Safepoints drain() {
        try {
            return LOG.isEmpty()
                    ? Safepoints.NONE
                    : parse(new String(LOG.get().readAllBytes(), StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the GC log", e);
        }
    }

    static Safepoints parse(final String log) {
        final LongStream.Builder gc = LongStream.builder();
        final LongStream.Builder other = LongStream.builder();
        long gcEndNs = Long.MIN_VALUE;
        for (final String line : log.lines().toList()) {
            final Matcher pause = PAUSE.matcher(line);
            final Matcher safepoint = SAFEPOINT.matcher(line);
            if (pause.matches()) {
                gcEndNs = Long.parseLong(pause.group(1));
                final long durationUs = Long.parseLong(pause.group(2) + pause.group(3));
                gc.add(gcEndNs - TimeUnit.MICROSECONDS.toNanos(durationUs)).add(gcEndNs);
            } else if (safepoint.matches()) {
                final long endNs = Long.parseLong(safepoint.group(1));
                final long startNs = endNs - Long.parseLong(safepoint.group(2));
                if (startNs < gcEndNs) {
                    // The resumed threads can preempt the VM thread before it logs the safepoint's end.
                    gc.add(startNs).add(gcEndNs);
                } else {
                    other.add(startNs).add(endNs);
                }
            }
        }
        return new Safepoints(
                new StallLog(gc.build().toArray()), new StallLog(other.build().toArray()));
    }

    /** Returns the JVM option with which each process writes its log into a directory. */
    public static String jvmOption(final Path directory) {
        return OPTION_PREFIX + directory + "/%p" + OPTION_SUFFIX;
    }

    /** Returns whether a JVM option is a {@link #jvmOption}. */
    public static boolean isOwnOption(final String option) {
        return option.startsWith(OPTION_PREFIX) && option.endsWith(OPTION_SUFFIX);
    }

    private static Optional<InputStream> open() {
        for (final String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (isOwnOption(option)) {
                final String directory = option.substring(OPTION_PREFIX.length(), option.lastIndexOf('/'));
                final Path file = Path.of(directory, ProcessHandle.current().pid() + ".gc");
                try {
                    final InputStream log = new FileInputStream(file.toFile());
                    Files.delete(file);
                    return Optional.of(log);
                } catch (final IOException e) {
                    System.err.println("cannot read the GC log: " + e);
                }
            }
        }
        return Optional.empty();
    }
}
