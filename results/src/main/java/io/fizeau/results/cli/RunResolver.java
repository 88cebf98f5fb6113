package io.fizeau.results.cli;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.store.ParquetStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves run names, labels and paths from the command line. */
final class RunResolver {
    /** The alias of the most recently started run. */
    static final String LATEST = "latest";

    private RunResolver() {}

    /**
     * Resolves arguments of the form {@code [NAME=]RUN}, where RUN is anything that {@link #resolve} accepts, or a
     * directory of runs and JMH JSON files, which expands to its entries in order of name. An existing path is never
     * split.
     *
     * @param runsDirectory the runs directory.
     */
    static List<RunArgument> resolveAll(final Path runsDirectory, final List<String> arguments) {
        final List<RunArgument> runs = new ArrayList<>();
        for (final String argument : arguments) {
            final int separator = argument.indexOf('=');
            final boolean isNamed = separator > 0 && !exists(resolve(runsDirectory, argument));
            if (isNamed && separator == argument.length() - 1) {
                throw new ResultsException("'" + argument + "' names no run: the form is NAME=RUN");
            }
            final String name = isNamed ? argument.substring(0, separator) : "";
            expand(resolve(runsDirectory, isNamed ? argument.substring(separator + 1) : argument))
                    .forEach(location -> runs.add(new RunArgument(name, location)));
        }
        return runs;
    }

    private static List<Path> expand(final Path location) {
        if (!Files.isDirectory(location) || RunReader.isRunFolder(location)) {
            return List.of(location);
        }
        final List<Path> runs = list(
                location,
                entry -> Files.isDirectory(entry)
                        ? RunReader.isRunFolder(entry) || Files.exists(entry.resolve("jmh.json"))
                        : isPacked(entry) || entry.toString().endsWith(".json"));
        return runs.isEmpty() ? List.of(location) : runs;
    }

    static boolean exists(final Path location) {
        return Files.exists(location) || PackedRun.resolveArchive(location).isPresent();
    }

    private static boolean isPacked(final Path entry) {
        return !PackedRun.stripExtension(entry).equals(entry);
    }

    /**
     * Resolves the argument as a path, a name in the runs directory, {@value #LATEST}, or the label of a run (the
     * newest wins).
     *
     * @param runsDirectory the runs directory.
     */
    static Path resolve(final Path runsDirectory, final String argument) {
        try {
            final Path path = BundledFiles.locate(Path.of(argument));
            for (final Path candidate : List.of(path, runsDirectory.resolve(path))) {
                if (ParquetStore.isStore(candidate)
                        && !RunReader.isRunFolder(candidate)
                        && listRuns(candidate).stream().noneMatch(RunResolver::isRun)) {
                    throw new ResultsException(
                            candidate + ": is a store, not a run: read it with 'fizeau query --store'");
                }
                if (exists(candidate)) {
                    return PackedRun.stripExtension(candidate);
                }
            }
            if (argument.equals(LATEST)) {
                return newest(runsDirectory, ".*")
                        .orElseThrow(() -> new ResultsException(runsDirectory + ": holds no run"));
            }
            // A number follows the label if several such runs started in one second.
            return Files.isDirectory(runsDirectory)
                    ? newest(runsDirectory, Pattern.quote(argument) + "(-\\d+)?")
                            .orElse(path)
                    : path;
        } catch (final InvalidPathException e) {
            throw new ResultsException("RUN '" + argument + "' is not a valid path: " + e.getReason());
        }
    }

    /**
     * Returns all subdirectories and packed runs, sorted by name, without validating them. Throws if there are none.
     *
     * @param runsDirectory the runs directory.
     */
    static List<Path> listAll(final Path runsDirectory) {
        final List<Path> locations = listRuns(runsDirectory);
        if (locations.isEmpty()) {
            throw new ResultsException(runsDirectory + ": holds no run");
        }
        return locations;
    }

    /**
     * Returns the newest run whose label matches. The name of a run folder begins with the run's start time, so the
     * last name is the newest.
     */
    private static Optional<Path> newest(final Path runsDirectory, final String labelPattern) {
        return listRuns(runsDirectory).stream()
                .filter(run -> isRun(run) && run.getFileName().toString().matches("[^-]*-" + labelPattern))
                .reduce((earlier, later) -> later);
    }

    private static boolean isRun(final Path folder) {
        return folder.getFileName().toString().matches("\\d{8}T\\d{6}Z-.*");
    }

    static List<Path> listRuns(final Path runsDirectory) {
        if (!Files.isDirectory(runsDirectory)) {
            throw new ResultsException(
                    runsDirectory
                            + ": the directory does not exist, so there is no run yet: 'fizeau run' creates one, and 'fizeau show results/reference/overview' shows an example");
        }
        return list(runsDirectory, entry -> Files.isDirectory(entry) || isPacked(entry));
    }

    private static List<Path> list(final Path directory, final Predicate<Path> isRun) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(isRun)
                    .map(PackedRun::stripExtension)
                    .filter(folder -> !folder.getFileName().toString().startsWith("."))
                    .sorted(Comparator.comparing(folder -> folder.getFileName().toString()))
                    .toList();
        } catch (final IOException e) {
            throw ResultsException.unreadable(directory, e);
        }
    }
}
