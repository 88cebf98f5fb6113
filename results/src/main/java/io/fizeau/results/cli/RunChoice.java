package io.fizeau.results.cli;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the run that was meant. */
final class RunChoice {
    /** Means the run that was started last. */
    static final String LATEST = "latest";

    private RunChoice() {}

    /**
     * {@return a path as given, the folder of that name among the runs, the newest run with that label, or the newest run}
     *
     * @param runs the folder that holds the runs.
     * @param given what the user said.
     */
    static Path resolve(final Path runs, final String given) {
        try {
            final Path path = Path.of(given);
            for (final Path found : List.of(path, runs.resolve(path))) {
                if (Files.exists(found) || PackedRun.file(found).isPresent()) {
                    return PackedRun.shortName(found);
                }
            }
            if (given.equals(LATEST)) {
                return newest(runs, ".*").orElseThrow(() -> new ResultsException(runs + ": holds no run"));
            }
            // A number follows the label if several such runs started in one second.
            return Files.isDirectory(runs)
                    ? newest(runs, Pattern.quote(given) + "(-\\d+)?").orElse(path)
                    : path;
        } catch (final InvalidPathException e) {
            throw new ResultsException("RUN '" + given + "' is no path: " + e.getReason());
        }
    }

    /**
     * {@return all folders and packed runs among the runs, whatever is in them, by name; at least one}
     *
     * @param runs the folder that holds the runs.
     */
    static List<Path> all(final Path runs) {
        final List<Path> folders = folders(runs);
        if (folders.isEmpty()) {
            throw new ResultsException(runs + ": holds no run");
        }
        return folders;
    }

    /** The name of a run folder begins with the time at which the run started. */
    private static Optional<Path> newest(final Path runs, final String label) {
        return folders(runs).stream()
                .filter(run -> isRun(run) && run.getFileName().toString().matches("[^-]*-" + label))
                .reduce((earlier, later) -> later);
    }

    private static boolean isRun(final Path folder) {
        return folder.getFileName().toString().matches("\\d{8}T\\d{6}Z-.*");
    }

    private static List<Path> folders(final Path runs) {
        if (!Files.isDirectory(runs)) {
            throw new ResultsException(
                    runs
                            + ": there is no such folder, so there is no run yet: ./fizeau run makes one, and some are in results/reference");
        }
        try (Stream<Path> inside = Files.list(runs)) {
            return inside.filter(each -> Files.isDirectory(each)
                            || !PackedRun.shortName(each).equals(each))
                    .map(PackedRun::shortName)
                    .filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .sorted(Comparator.comparing(folder -> folder.getFileName().toString()))
                    .toList();
        } catch (final IOException e) {
            throw ResultsException.unreadable(runs, e);
        }
    }
}
