package io.fizeau.results.compare;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects a run that was given twice, which would compare as equivalent to itself. A result file inside a run folder
 * counts as that run. Stateless.
 */
final class DuplicateRunDetector {
    private DuplicateRunDetector() {}

    /** Throws if any two runs are the same, including copies and files within a run folder. */
    static void check(final List<Run> runs) {
        for (int i = 0; i < runs.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (isSame(runs.get(i), runs.get(j))) {
                    final Path first = runs.get(j).location();
                    final Path second = runs.get(i).location();
                    throw new ResultsException(second + ": is the same run"
                            + (first.equals(second) ? " given twice" : " as " + first)
                            + "; 'fizeau run --against self' compares a build with itself");
                }
            }
        }
    }

    private static boolean isSame(final Run first, final Run second) {
        try {
            if (Files.isSameFile(enclosingRunFolder(first), enclosingRunFolder(second))) {
                return true;
            }
            if (!first.hasManifest() && !second.hasManifest()) {
                return isSameContent(hashes(first), hashes(second));
            }
        } catch (final IOException e) {
            throw ResultsException.unreadable(second.location(), e);
        }
        return first.identity().equals(second.identity());
    }

    /**
     * Returns the run folder that contains a result file, up to two levels above it, or else the run's own location.
     */
    private static Path enclosingRunFolder(final Run run) throws IOException {
        final Path location = run.location();
        if (!run.files().isSingleFile()) {
            return PackedRun.resolveArchive(location).orElse(location);
        }
        final Optional<Path> parent = Optional.ofNullable(location.toRealPath().getParent());
        for (final Path folder : Stream.concat(parent.stream(), parent.map(Path::getParent).stream())
                .toList()) {
            if (hasManifest(folder)) {
                return folder;
            }
        }
        return location;
    }

    private static boolean hasManifest(final Path folder) {
        try {
            return Files.exists(folder.resolve("manifest.json"))
                    && RunReader.manifestJson(RunFiles.open(folder)).isObject();
        } catch (final ResultsException e) {
            // Other projects have files of this name too.
            return false;
        }
    }

    private static List<String> hashes(final Run run) throws IOException {
        final List<String> hashes = new ArrayList<>();
        for (final RunFile file : run.files().jmhResults()) {
            hashes.add(RunFile.checksum(List.of(file)));
        }
        return hashes;
    }

    /** Returns whether the hash lists are equal, or one list consists of a single hash that the other list contains. */
    private static boolean isSameContent(final List<String> first, final List<String> second) {
        return first.equals(second)
                || (first.size() == 1 && second.containsAll(first))
                || (second.size() == 1 && first.containsAll(second));
    }
}
