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
    /** The maximum number of earlier runs, which limits the time to generate a report. */
    private static final int MAX_RUNS = 24;

    private EarlierRuns() {}

    /**
     * Returns up to {@link #MAX_RUNS} runs that directly precede the given run in its parent directory, oldest first.
     * Returns an empty list for a JMH result file.
     */
    public static List<Path> of(final Path run) {
        final Path directory = run.toAbsolutePath().normalize();
        final Path parent = directory.getParent();
        if (parent == null || Files.isRegularFile(directory)) {
            return List.of();
        }
        try (Stream<Path> siblings = Files.list(parent)) {
            final List<Path> earlierRuns = siblings.filter(path -> Files.isDirectory(path)
                            || !PackedRun.stripExtension(path).equals(path))
                    .map(PackedRun::stripExtension)
                    .filter(path -> path.getFileName().toString().matches("\\d{8}T\\d{6}Z-.*"))
                    .filter(path -> path.compareTo(directory) < 0)
                    .sorted()
                    .toList();
            return earlierRuns.subList(Math.max(0, earlierRuns.size() - MAX_RUNS), earlierRuns.size());
        } catch (final IOException e) {
            throw ResultsException.unreadable(parent, e);
        }
    }
}
