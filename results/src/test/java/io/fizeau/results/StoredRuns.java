package io.fizeau.results;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The packed runs in the repository. */
public final class StoredRuns {
    /** The directory of the runs and stores that earlier releases wrote. */
    public static final Path OF_EARLIER_RELEASES = Path.of("src/test/resources/stored");

    private StoredRuns() {}

    /** Unpacks an archive of an earlier release, and returns the directory. */
    public static Path unpack(final String name, final Path directory) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(OF_EARLIER_RELEASES.resolve(name));
                Stream<Path> entries = Files.walk(zip.getPath(""))) {
            for (final Path entry : entries.filter(Files::isRegularFile).toList()) {
                final Path file = directory.resolve(entry.toString());
                Files.createDirectories(file.getParent());
                Files.copy(entry, file);
            }
        }
        return directory;
    }

    /** Returns the test fixtures, followed by the reference runs. */
    public static List<Path> all() throws IOException {
        try (Stream<Path> fixtures = Files.list(Path.of("src/test/runs"));
                Stream<Path> references = Files.list(Path.of("reference"))) {
            return Stream.concat(fixtures.sorted(), references.sorted())
                    .filter(file -> file.toString().endsWith(".zip"))
                    .toList();
        }
    }
}
