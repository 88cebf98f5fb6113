package io.fizeau.bench.protocol;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A request for one step of a sweep to a warm fork. It is a file, so that the fork can poll its transport meanwhile. Immutable. */
public record SweepStep(double ratePerSecond, long timeNs) {
    /** Asks the fork to verify its messages and exit. */
    public static final SweepStep END = new SweepStep(0, 1_000_000);

    /** The shortest {@link #leadIn}. */
    public static final Duration LEAD_IN = Duration.ofMillis(250);

    private static final int LEAD_IN_DIVISOR = 8;

    /** Returns the time of the unrecorded load at a step's rate that precedes it. */
    public static Duration leadIn(final Duration stepTime) {
        return Collections.max(List.of(LEAD_IN, stepTime.dividedBy(LEAD_IN_DIVISOR)));
    }

    /** Writes the request with a zero-based index. */
    public void write(final Path directory, final int index) {
        try {
            AtomicFile.write(
                    file(directory, index),
                    ByteBuffer.allocate(Double.BYTES + Long.BYTES)
                            .putDouble(ratePerSecond)
                            .putLong(timeNs)
                            .array());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write to the temporary directory: " + e.getMessage(), e);
        }
    }

    /** Returns a request; empty until it has been written. */
    public static Optional<SweepStep> read(final Path directory, final int index) {
        final Path file = file(directory, index);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final ByteBuffer fields = ByteBuffer.wrap(Files.readAllBytes(file));
            return Optional.of(new SweepStep(fields.getDouble(), fields.getLong()));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static Path file(final Path directory, final int index) {
        return directory.resolve("step-" + index);
    }
}
