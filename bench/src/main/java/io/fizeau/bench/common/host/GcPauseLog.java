package io.fizeau.bench.common.host;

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
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * The stop-the-world pauses of this JVM's garbage collector. HotSpot's unified logging writes them to an unlinked temporary
 * file. Unlike GC notifications, this runs no Java code after a pause, which would preempt the measuring threads. Thread-safe.
 */
public final class GcPauseLog {
    /** ZGC logs its pauses with the tags gc+phases, and the other collectors with gc. The timestamp is the end. */
    private static final Pattern PAUSE =
            Pattern.compile("(?m)^\\[(\\d+)ns *] GC\\(\\d+\\) (?:\\w: )?Pause .* (\\d+)[.,](\\d{3})ms$");

    private static final String OPTION_PREFIX = "-Xlog:gc,gc+phases:file=\"";
    private static final String OPTION_SUFFIX = ".gc\":timenanos:filecount=0";
    private static final Optional<InputStream> LOG = open();

    private GcPauseLog() {}

    /**
     * Returns the pauses since the previous call, as pairs of start and end on the {@link System#nanoTime()} clock. The
     * result is empty if the JVM lacks the {@link #jvmOption}.
     */
    public static synchronized long[] drain() {
        try {
            return LOG.isEmpty() ? new long[0] : parse(new String(LOG.get().readAllBytes(), StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the GC log", e);
        }
    }

    static long[] parse(final String log) {
        return PAUSE.matcher(log)
                .results()
                .flatMapToLong(pause -> {
                    final long endNs = Long.parseLong(pause.group(1));
                    final long durationUs = Long.parseLong(pause.group(2) + pause.group(3));
                    return LongStream.of(endNs - TimeUnit.MICROSECONDS.toNanos(durationUs), endNs);
                })
                .toArray();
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
