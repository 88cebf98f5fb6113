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

/** Resolves run names, labels and paths from the command line. */
final class RunResolver {
    /** The alias of the most recently started run. */
    static final String LATEST = "latest";

    private RunResolver() {}

    /**
     * Resolves the argument as a path, a name in the runs directory, {@value #LATEST}, or the label of a run (the
     * newest wins).
     *
     * @param runs the runs directory.
     */
    static Path resolve(final Path runs, final String argument) {
        try {
            final Path path = Path.of(argument);
            for (final Path candidate : List.of(path, runs.resolve(path))) {
                if (Files.exists(candidate) || PackedRun.file(candidate).isPresent()) {
                    return PackedRun.shortName(candidate);
                }
            }
            if (argument.equals(LATEST)) {
                return newest(runs, ".*").orElseThrow(() -> new ResultsException(runs + ": holds no run"));
            }
            // A number follows the label if several such runs started in one second.
            return Files.isDirectory(runs)
                    ? newest(runs, Pattern.quote(argument) + "(-\\d+)?").orElse(path)
                    : path;
        } catch (final InvalidPathException e) {
            throw new ResultsException("RUN '" + argument + "' is not a valid path: " + e.getReason());
        }
    }

    /**
     * Returns all subdirectories and packed runs, sorted by name, without validating them. Throws if there are none.
     *
     * @param runs the runs directory.
     */
    static List<Path> all(final Path runs) {
        final List<Path> locations = listRuns(runs);
        if (locations.isEmpty()) {
            throw new ResultsException(runs + ": holds no run");
        }
        return locations;
    }

    /** The name of a run folder begins with the time at which the run started. */
    private static Optional<Path> newest(final Path runs, final String label) {
        return listRuns(runs).stream()
                .filter(run -> isRun(run) && run.getFileName().toString().matches("[^-]*-" + label))
                .reduce((earlier, later) -> later);
    }

    private static boolean isRun(final Path folder) {
        return folder.getFileName().toString().matches("\\d{8}T\\d{6}Z-.*");
    }

    private static List<Path> listRuns(final Path runs) {
        if (!Files.isDirectory(runs)) {
            throw new ResultsException(
                    runs
                            + ": the directory does not exist, so there is no run yet: ./fizeau run creates one, and results/reference has examples");
        }
        try (Stream<Path> entries = Files.list(runs)) {
            return entries.filter(entry -> Files.isDirectory(entry)
                            || !PackedRun.shortName(entry).equals(entry))
                    .map(PackedRun::shortName)
                    .filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .sorted(Comparator.comparing(folder -> folder.getFileName().toString()))
                    .toList();
        } catch (final IOException e) {
            throw ResultsException.unreadable(runs, e);
        }
    }
}
