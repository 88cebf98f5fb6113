package io.fizeau.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The packed runs in the repository. */
public final class StoredRuns {
    private StoredRuns() {}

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
