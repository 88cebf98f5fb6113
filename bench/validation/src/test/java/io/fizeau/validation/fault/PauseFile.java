package io.fizeau.validation.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** A file with the durations of planted pauses in nanoseconds, one per line. Fizeau does not read it. */
public final class PauseFile {
    private PauseFile() {}

    /** Appends a pause. */
    public static void append(final Path file, final long durationNs) {
        try {
            Files.write(file, List.of(Long.toString(durationNs)), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the durations. */
    public static long[] read(final Path file) throws IOException {
        return Files.readAllLines(file).stream().mapToLong(Long::parseLong).toArray();
    }
}
