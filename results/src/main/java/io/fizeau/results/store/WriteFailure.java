package io.fizeau.results.store;

import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Decides whether an export failed for its path, which is bad input, or for an I/O error such as a full disk. Stateless. */
public final class WriteFailure {
    private WriteFailure() {}

    /** Returns a {@link ResultsException} if the path cannot be used, and otherwise an {@link UncheckedIOException}. */
    public static RuntimeException of(final Path target, final IOException e) {
        // Java reports a write that fails as a plain IOException, and has no type for a creation that lacks space.
        return e instanceof FileSystemException && !isFull(target)
                ? ResultsException.unwritable(target, e)
                : ioError(target, e);
    }

    static UncheckedIOException ioError(final Path target, final IOException e) {
        return new UncheckedIOException(target + ": cannot be written to (" + e.getMessage() + ')', e);
    }

    private static boolean isFull(final Path target) {
        for (Path path = target.toAbsolutePath(); path != null; path = path.getParent()) {
            if (Files.exists(path)) {
                return Files.isWritable(path)
                        && path.toFile().getTotalSpace() > 0
                        && path.toFile().getUsableSpace() == 0;
            }
        }
        return false;
    }
}
