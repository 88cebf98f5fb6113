package io.fizeau.bench.common.host;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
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

    private static final Optional<InputStream> LOG = open();

    private GcPauseLog() {}

    /**
     * Returns the pauses since the previous call, as pairs of start and end on the {@link System#nanoTime()} clock. The first
     * call starts the log, which takes about 100 ms. The result is empty if the JVM has no such log.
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

    private static Optional<InputStream> open() {
        try {
            final Path file = Files.createTempFile("fizeau-gc", ".log");
            try {
                DiagnosticCommands.run(
                        "vmLog",
                        "output='file=\"" + file + "\"'",
                        "what=gc,gc+phases",
                        "decorators=timenanos",
                        "output_options=filecount=0");
                return Optional.of(new FileInputStream(file.toFile()));
            } finally {
                Files.delete(file);
            }
        } catch (final IOException e) {
            System.err.println("cannot log GC pauses: " + e);
            return Optional.empty();
        }
    }
}
