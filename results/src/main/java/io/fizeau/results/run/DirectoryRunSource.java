package io.fizeau.results.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A run folder. The folder itself may be a symlink, but no symlink inside it is followed. */
final class DirectoryRunSource implements RunSource {
    private static final int MAX_DEPTH = 16;

    private final Path root;

    DirectoryRunSource(final Path directory) throws IOException {
        this.root = directory.toRealPath();
    }

    /** Returns whether a directory has one of the top-level entries of a run. */
    static boolean isRun(final Path directory) {
        return Stream.of("manifest.json", "job.json", "jmh.json", "jmh")
                .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS));
    }

    @Override
    public List<String> scan(final IgnoredEntries ignored, final RunMemoryBudget budget) throws IOException {
        final List<String> names = new ArrayList<>();
        // Do not walk a directory that is not a run: a mistyped argument could name a home directory.
        if (!isRun(root)) {
            return names;
        }
        Files.walkFileTree(root, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                final String name = reserveName(file, budget);
                if (attributes.isSymbolicLink()) {
                    ignored.add(name, "symlink");
                } else if (!attributes.isRegularFile()) {
                    ignored.add(name, attributes.isDirectory() ? "nested too deeply" : "not a regular file");
                } else if (name.contains("\\")) {
                    // Once packed, ..\x would be a path traversal on Windows.
                    ignored.add(name, "backslash in the name");
                } else if (!ignored.addIfDesktopMetadata(name)) {
                    names.add(name);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(final Path file, final IOException e) {
                // A run in progress renames its temporary files.
                if (!(e instanceof NoSuchFileException)) {
                    ignored.add(reserveName(file, budget), "unreadable");
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return names;
    }

    private String reserveName(final Path file, final RunMemoryBudget budget) {
        final String name =
                root.relativize(file).toString().replace(root.getFileSystem().getSeparator(), "/");
        budget.reserve(RunSource.indexBytes(name));
        return name;
    }

    @Override
    public InputStream open(final String name) throws IOException {
        return Files.newInputStream(resolve(name), LinkOption.NOFOLLOW_LINKS);
    }

    @Override
    public long sizeBytes(final String name) throws IOException {
        return Files.size(resolve(name));
    }

    /**
     * Resolves a name to a regular file inside the run. Does not rely on the scan, because the manifest of a run in
     * progress may name a newer file.
     */
    private Path resolve(final String name) throws IOException {
        try {
            final Path file = root.resolve(name).normalize();
            if (file.startsWith(root)
                    && Files.isRegularFile(file)
                    && file.toRealPath().equals(file)) {
                return file;
            }
            throw new NoSuchFileException(name);
        } catch (final InvalidPathException e) {
            throw new NoSuchFileException(name, null, e.getReason());
        }
    }
}
