package io.fizeau.results.store;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunName;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads runs into a {@link RunTarget} one at a time, so that only one run is in memory. Unusable runs are skipped. Not
 * thread-safe or reusable.
 */
final class Ingestion {
    private static final List<String> MUTABLE_FILES = List.of("manifest.json", "jmh.json");

    private final RunTarget target;
    private final ExportProgress progress;
    private final List<String> notices = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private int readCount;
    private int unchangedCount;

    Ingestion(final RunTarget target, final ExportProgress progress) {
        this.target = target;
        this.progress = progress;
    }

    /** Ingests run folders and JMH JSON files, and returns the outcome. */
    ExportReport ingestAll(final List<RunArgument> arguments) {
        final List<RunArgument> runs = distinct(arguments);
        final List<RunName> names = target.names(runs);
        for (int i = 0; i < runs.size(); i++) {
            final Path location = runs.get(i).location();
            final Path file = PackedRun.resolveArchive(location).orElse(location);
            try {
                ingestSource(new IngestSource(names.get(i).run(), names.get(i).side(), file, fingerprint(file)));
            } catch (final ResultsException e) {
                (e.isEmptyRun() ? notices : problems).add(String.valueOf(e.getMessage()));
            }
            progress.update(i + 1, runs.size());
        }
        return new ExportReport(readCount, unchangedCount, 0, notices, problems);
    }

    /** Returns each run that exists once, with its real path. That of a packed run has no extension. */
    private List<RunArgument> distinct(final List<RunArgument> arguments) {
        final Map<Path, RunArgument> runs = new LinkedHashMap<>();
        for (final RunArgument run : arguments) {
            try {
                final Path file = PackedRun.resolveArchive(run.location())
                        .orElse(run.location())
                        .toRealPath();
                if (runs.putIfAbsent(file, new RunArgument(run.name(), PackedRun.stripExtension(file))) != null) {
                    notices.add(run.location() + ": specified twice; exported once");
                }
            } catch (final IOException e) {
                problems.add(run.location() + ": no such run folder or file");
            }
        }
        return List.copyOf(runs.values());
    }

    private void ingestSource(final IngestSource source) {
        if (target.isUpToDate(source)) {
            unchangedCount++;
            return;
        }
        final Run run = RunReader.read(source.location());
        final String hash = hash(run);
        notices.addAll(run.files().warnings());
        final Optional<String> redundant = target.describeRedundant(source, hash, run);
        if (redundant.isPresent()) {
            notices.add(source.location() + ": skipped as " + redundant.get());
            unchangedCount++;
            return;
        }
        Stream.concat(run.problems().stream(), target.accept(source, hash, run).stream())
                .forEach(problem -> notices.add(source.name() + ": " + problem));
        readCount++;
    }

    /** Returns a fingerprint of the file sizes and modification times of a run, which changes when the run grows. */
    private static String fingerprint(final Path location) {
        final StringBuilder fingerprint = new StringBuilder();
        for (final String name : MUTABLE_FILES) {
            appendFileFingerprint(fingerprint, location.resolve(name));
        }
        if (Files.exists(location.resolve("job.json"))) {
            fingerprint.append(hash(location, partManifests(RunFiles.open(location))));
        }
        if (fingerprint.isEmpty()) {
            // A single file, or a directory with only fork files, where each new file updates the directory's
            // modification time.
            appendFileFingerprint(fingerprint, location);
            appendFileFingerprint(fingerprint, location.resolve("jmh"));
        }
        appendFileFingerprint(fingerprint, location.resolve("histograms"));
        // The next result of a CI job may have the same path, size and time.
        if (Files.isRegularFile(location) && PackedRun.resolveArchive(location).isEmpty()) {
            fingerprint.append(hash(location, RunFiles.open(location).jmhResults()));
        }
        return fingerprint.toString();
    }

    private static void appendFileFingerprint(final StringBuilder fingerprint, final Path file) {
        try {
            final BasicFileAttributes attributes =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            fingerprint
                    .append(file.getFileName())
                    .append(' ')
                    .append(attributes.size())
                    .append(' ')
                    .append(attributes.lastModifiedTime())
                    .append(' ');
        } catch (final IOException ignored) {
            // Missing or unreadable files are not part of the fingerprint; the reader reports them.
            return;
        }
    }

    /** Returns the checksum of the manifest and all fork results, which identifies copies of a run. */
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
            return RunFile.checksum(content);
        } catch (final IOException e) {
            throw ResultsException.unreadable(location, e);
        }
    }

    private static List<RunFile> partManifests(final RunFiles files) {
        return files.list("parts/").stream()
                .filter(file -> file.name().endsWith("/manifest.json"))
                .toList();
    }
}
