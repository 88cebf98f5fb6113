package io.fizeau.results.store;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.store.CsvExport.ExportReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads many runs one after the other, so that no more than one is in memory, and goes on past those that cannot be used. One thread; not
 * reusable.
 */
final class Ingestion {
    private static final List<String> REWRITTEN = List.of("manifest.json", "jmh.json", "noise.json");

    private final RunTarget target;
    private final Progress progress;
    private final Map<String, Path> taken = new HashMap<>();
    private final List<String> notices = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private int read;
    private int unchanged;

    Ingestion(final RunTarget target, final Progress progress) {
        this.target = target;
        this.progress = progress;
    }

    /**
     * {@return what became of them}
     *
     * @param locations run folders and JMH JSON files.
     */
    ExportReport of(final List<Path> locations) {
        for (int i = 0; i < locations.size(); i++) {
            one(locations.get(i));
            progress.tell(i + 1, locations.size());
        }
        return new ExportReport(read, unchanged, 0, notices, problems);
    }

    private void one(final Path location) {
        try {
            final Path real = PackedRun.file(location).orElse(location).toRealPath();
            final String name = String.valueOf(PackedRun.shortName(real).getFileName());
            final Path before = taken.get(name);
            if (before != null) {
                if (before.equals(real)) {
                    notices.add(location + ": was named twice and is taken once");
                } else {
                    problems.add(location + ": left out, for another run of that name was taken, " + before);
                }
                return;
            }
            source(new RunTarget.Source(name, real, stamp(real)));
            taken.put(name, real);
        } catch (final ResultsException e) {
            (e.holdsNothing() ? notices : problems).add(String.valueOf(e.getMessage()));
        } catch (final IOException e) {
            problems.add(location + ": there is no such run folder or file");
        }
    }

    private void source(final RunTarget.Source source) {
        if (target.holds(source)) {
            unchanged++;
            return;
        }
        final Run run = RunReader.read(source.location());
        final String hash = hash(run);
        notices.addAll(run.files().warnings());
        final Optional<String> same = target.sameAs(source, hash);
        if (same.isPresent()) {
            notices.add(source.location() + ": left out, for it is the same run as " + same.get());
            return;
        }
        Stream.concat(run.problems().stream(), target.accept(source, hash, run).stream())
                .forEach(problem -> notices.add(source.name() + ": " + problem));
        read++;
    }

    /**
     * {@return the sizes and times of its files as text; equal as long as nothing was added to the run}
     *
     * @param location a run folder or a JMH JSON file.
     */
    private static String stamp(final Path location) {
        final StringBuilder stamp = new StringBuilder();
        for (final String name : REWRITTEN) {
            add(stamp, location.resolve(name));
        }
        if (Files.exists(location.resolve("job.json"))) {
            stamp.append(hash(location, partManifests(RunFiles.open(location))));
        }
        if (stamp.isEmpty()) {
            // A file, or a folder with nothing but the files of forks: each that is added changes the time of the
            // folder.
            add(stamp, location);
            add(stamp, location.resolve("jmh"));
        }
        return stamp.toString();
    }

    private static void add(final StringBuilder stamp, final Path file) {
        try {
            final BasicFileAttributes attributes =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            stamp.append(file.getFileName())
                    .append(' ')
                    .append(attributes.size())
                    .append(' ')
                    .append(attributes.lastModifiedTime())
                    .append(' ');
        } catch (final IOException ignored) {
            // What is not there, or cannot be read, is no part of it: the reader says what is wrong.
            return;
        }
    }

    /**
     * {@return the SHA-256 of the manifest and of the results of all forks: two folders that agree in it hold the same run}
     */
    private static String hash(final Run run) {
        final RunFiles files = run.files();
        final List<RunFile> content = new ArrayList<>(partManifests(files));
        if (run.hasManifest() && files.contains("manifest.json")) {
            content.add(files.file("manifest.json"));
        }
        content.addAll(files.jmhResults());
        return hash(run.location(), content);
    }

    private static String hash(final Path location, final List<RunFile> content) {
        try {
            return RunFile.sha256(content);
        } catch (final IOException e) {
            throw ResultsException.unreadable(location, e);
        }
    }

    private static List<RunFile> partManifests(final RunFiles files) {
        return files.list("parts/").stream()
                .filter(file -> file.name().endsWith("/manifest.json"))
                .toList();
    }

    /** Where runs go that were read. */
    interface RunTarget {
        /**
         * A run before it is read.
         *
         * @param name of its folder.
         * @param location where it is.
         * @param stamp of its files, as {@link Ingestion#stamp} has it.
         */
        record Source(String name, Path location, String stamp) {}

        /** {@return whether the run is there already as it is now, so that it need not be read} */
        boolean holds(Source source);

        /**
         * {@return the name of another run, there before, that has the same content; empty if there is none}
         *
         * @param source of a run.
         * @param hash of its content.
         */
        Optional<String> sameAs(Source source, String hash);

        /**
         * Takes a run, in place of what was there under its name.
         *
         * @param source where it was read from.
         * @param hash of its content.
         * @param run what was read.
         * @return what could not be read of it, one line each.
         */
        List<String> accept(Source source, String hash, Run run);
    }
}
