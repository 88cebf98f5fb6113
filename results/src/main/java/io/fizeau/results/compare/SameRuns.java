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
 * Finds a run that was given twice: compared with itself it would be equivalent to anything. A file within a run folder is that run as
 * well, without what its manifest says against it. Stateless.
 */
final class SameRuns {
    private SameRuns() {}

    /** Throws if two of the runs are one and the same, also where one is a copy of the other or a file of it. */
    static void check(final List<Run> runs) {
        for (int i = 0; i < runs.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (isSame(runs.get(i), runs.get(j))) {
                    final Path one = runs.get(j).location();
                    final Path other = runs.get(i).location();
                    throw new ResultsException(other + ": is the same run"
                            + (one.equals(other) ? " given twice" : " as " + one)
                            + "; 'fizeau run --against self' measures the false-positive rate");
                }
            }
        }
    }

    private static boolean isSame(final Run one, final Run other) {
        try {
            if (Files.isSameFile(folderOf(one), folderOf(other))) {
                return true;
            }
            if (!one.hasManifest() && !other.hasManifest()) {
                return isSameContent(hashes(one), hashes(other));
            }
        } catch (final IOException e) {
            throw ResultsException.unreadable(other.location(), e);
        }
        return one.identity().equals(other.identity());
    }

    /** The run folder that a file lies in, itself or in a folder of it; else what was given. */
    private static Path folderOf(final Run run) throws IOException {
        final Path location = run.location();
        if (!run.files().isSingleFile()) {
            return PackedRun.file(location).orElse(location);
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
            hashes.add(RunFile.sha256(List.of(file)));
        }
        return hashes;
    }

    /** All files the same, or one file that is among those of the other. */
    private static boolean isSameContent(final List<String> one, final List<String> other) {
        return one.equals(other)
                || (one.size() == 1 && other.containsAll(one))
                || (other.size() == 1 && one.containsAll(other));
    }
}
