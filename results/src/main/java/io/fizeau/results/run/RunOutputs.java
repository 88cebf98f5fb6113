package io.fizeau.results.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Prevents an untrusted run from redirecting the output of a command through a symlink or a special file. Stateless.
 */
public final class RunOutputs {
    private RunOutputs() {}

    /**
     * Validates the value of {@code --out}. Symlinks outside the runs are allowed, because the user controls them.
     *
     * @param out a file or directory, which need not exist.
     * @param runs the locations that the command reads.
     * @throws ResultsException if writing could follow a symlink, or open a pipe or device, inside one of the runs.
     */
    public static void check(final Path out, final List<Path> runs) {
        try {
            final List<Path> runFolders = new ArrayList<>();
            for (final Path run : runs) {
                if (DirectoryRunSource.isRun(run)) {
                    runFolders.add(run.toRealPath());
                }
            }
            final Path absolutePath = out.toAbsolutePath();
            Path current = Objects.requireNonNull(absolutePath.getRoot());
            for (final Path segment : absolutePath) {
                final Path next = current.resolve(segment).normalize();
                if (runFolders.stream().anyMatch(current::startsWith)) {
                    rejectSpecialFiles(next, 0);
                }
                current = Files.isDirectory(next) ? next.toRealPath() : next;
            }
            if (runFolders.stream().anyMatch(current::startsWith)) {
                rejectSpecialFiles(current, Integer.MAX_VALUE);
            }
        } catch (final IOException e) {
            throw ResultsException.unwritable(out, e);
        } catch (final UncheckedIOException e) {
            throw ResultsException.unwritable(out, Objects.requireNonNull(e.getCause()));
        }
    }

    private static void rejectSpecialFiles(final Path start, final int maxDepth) throws IOException {
        if (Files.exists(start, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> specialFiles = Files.find(
                    start, maxDepth, (file, attributes) -> attributes.isSymbolicLink() || attributes.isOther())) {
                specialFiles.findFirst().ifPresent(file -> {
                    throw new ResultsException(file, "is a symlink or special file inside a run: choose another --out");
                });
            }
        }
    }
}
