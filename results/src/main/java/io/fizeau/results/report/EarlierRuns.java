package io.fizeau.results.report;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the runs for the history section of a report. Stateless. */
public final class EarlierRuns {
    /** Limits the time that a report takes. */
    private static final int MAX_RUNS = 24;

    private EarlierRuns() {}

    /** Returns the latest runs in the same parent folder that started before a run, oldest first; none for a JMH file. */
    public static List<Path> of(final Path run) {
        final Path directory = run.toAbsolutePath().normalize();
        final Path parent = directory.getParent();
        if (parent == null || Files.isRegularFile(directory)) {
            return List.of();
        }
        try (Stream<Path> siblings = Files.list(parent)) {
            final List<Path> earlier = siblings.filter(path -> Files.isDirectory(path)
                            || !PackedRun.shortName(path).equals(path))
                    .map(PackedRun::shortName)
                    .filter(path -> path.getFileName().toString().matches("\\d{8}T\\d{6}Z-.*"))
                    .filter(path -> path.compareTo(directory) < 0)
                    .sorted()
                    .toList();
            return earlier.subList(Math.max(0, earlier.size() - MAX_RUNS), earlier.size());
        } catch (final IOException e) {
            throw ResultsException.unreadable(parent, e);
        }
    }
}
