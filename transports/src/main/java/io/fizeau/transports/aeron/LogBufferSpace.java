package io.fizeau.transports.aeron;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Space checks for log buffers. They run in advance, because writing to a mapped file on a full file system crashes
 * the JVM.
 */
final class LogBufferSpace {
    private static final int TERM_COUNT = 3;
    private static final int PAGE_BYTES = 4096;

    private LogBufferSpace() {}

    /** Returns the size of the log buffer for one direction of a connection. */
    static long logBufferBytes(final int termBytes) {
        return (long) TERM_COUNT * termBytes + PAGE_BYTES;
    }

    static long usableBytes(final Path directory) {
        try {
            final Path existingPath = Files.exists(directory) ? directory : directory.getParent();
            return existingPath == null
                    ? Long.MAX_VALUE
                    : Files.getFileStore(existingPath).getUsableSpace();
        } catch (final IOException e) {
            // The free space is unknown, so skip the check and let Aeron try.
            return Long.MAX_VALUE;
        }
    }

    /**
     * Returns the exception for a file system that is too small.
     *
     * @param option the setting that determines the size, or null if the size is fixed.
     */
    static TransportException insufficientSpace(
            final Path directory,
            final long requiredBytes,
            final @Nullable String option,
            final @Nullable Throwable cause) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "not enough space for Aeron's buffers in " + directory + ": " + requiredBytes + " bytes are needed, "
                        + usableBytes(directory) + " are free; " + (option == null ? "" : "lower " + option + ", or ")
                        + "enlarge the file system that holds the directory",
                cause == null ? new IOException("no space left") : cause);
    }
}
