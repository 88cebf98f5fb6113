package io.fizeau.results.store;

import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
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
 * Reads runs into a {@link RunTarget} one at a time, so that only one run is in memory. Unusable runs are skipped. Not
 * thread-safe or reusable.
 */
final class Ingestion {
    private static final List<String> MUTABLE_FILES = List.of("manifest.json", "jmh.json");

    private final RunTarget target;
    private final ExportProgress progress;
    private final Map<String, Path> ingestedByName = new HashMap<>();
    private final List<String> notices = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private int readCount;
    private int unchangedCount;

    Ingestion(final RunTarget target, final ExportProgress progress) {
        this.target = target;
        this.progress = progress;
    }

    /** Ingests run folders and JMH JSON files, and returns the outcome. */
    ExportReport ingestAll(final List<Path> locations) {
        for (int i = 0; i < locations.size(); i++) {
            ingest(locations.get(i));
            progress.update(i + 1, locations.size());
        }
        return new ExportReport(readCount, unchangedCount, 0, notices, problems);
    }

    private void ingest(final Path location) {
        try {
            final Path realPath =
                    PackedRun.resolveArchive(location).orElse(location).toRealPath();
            final String name =
                    String.valueOf(PackedRun.stripExtension(realPath).getFileName());
            final Path previousPath = ingestedByName.get(name);
            if (previousPath != null) {
                if (previousPath.equals(realPath)) {
                    notices.add(location + ": specified twice; exported once");
                } else {
                    problems.add(location + ": skipped, because a run with the same name was already exported: "
                            + previousPath);
                }
                return;
            }
            ingestSource(new IngestSource(name, realPath, fingerprint(realPath)));
            ingestedByName.put(name, realPath);
        } catch (final ResultsException e) {
            (e.isEmptyRun() ? notices : problems).add(String.valueOf(e.getMessage()));
        } catch (final IOException e) {
            problems.add(location + ": no such run folder or file");
        }
    }

    private void ingestSource(final IngestSource source) {
        if (target.isUpToDate(source)) {
            unchangedCount++;
            return;
        }
        final Run run = RunReader.read(source.location());
        final String hash = hash(run);
        notices.addAll(run.files().warnings());
        final Optional<String> duplicateName = target.findDuplicate(source, hash);
        if (duplicateName.isPresent()) {
            notices.add(source.location() + ": skipped as a duplicate of " + duplicateName.get());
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

    /** Returns the SHA-256 of the manifest and all fork results, which identifies copies of a run. */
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
}
