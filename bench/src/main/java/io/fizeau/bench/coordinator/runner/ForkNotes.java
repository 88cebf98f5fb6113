package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ForkFinding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * The files that hold the notes of forks. Notes are key-value metadata in which a fork reports its setup, such as CPU
 * affinity and idle strategy. A fork receives the file name as a system property. Plain JMH benchmarks write no notes.
 */
final class ForkNotes implements AutoCloseable {

    private final Path directory;

    ForkNotes() {
        try {
            this.directory = ScratchDirectory.create("fizeau-notes");
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    /** Returns the directory, which also holds other temporary files of the run. */
    Path directory() {
        return directory;
    }

    /** Creates an empty directory for temporary files. */
    Path newDirectory() {
        try {
            return Files.createTempDirectory(directory, "");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    /** Returns the notes file of a fork that runs alone. */
    Path file() {
        return directory.resolve("notes.json");
    }

    /** Returns the notes file of a fork that runs together with others. */
    Path file(final int index) {
        return directory.resolve("notes-" + index + ".json");
    }

    /**
     * Returns the JVM metadata of the first queried server, or an empty map. The file is kept, so that later forks
     * do not query again.
     */
    Map<String, String> serverMetadata() {
        try {
            return Files.exists(ForkFiles.serverManifestFile(file()))
                    ? JsonLine.parse(Files.readString(ForkFiles.serverManifestFile(file())))
                    : Map.of();
        } catch (final IOException e) {
            return Map.of("server", "unavailable: " + e.getMessage());
        }
    }

    /** Reads and deletes the findings of each part that a shared fork has begun. */
    List<List<ForkFinding>> takePartFindings() {
        final List<List<ForkFinding>> parts = new ArrayList<>();
        while (Files.exists(ForkFiles.partFile(file(), parts.size()))) {
            parts.add(ForkReport.take(ForkFiles.partFile(file(), parts.size())).findings());
        }
        return parts;
    }

    /** Reads and deletes the profiles of a fork that ran alone; empty if it wrote none. */
    Optional<ProfiledFork> readAndDeleteProfile() {
        final Path profileFile = ForkFiles.profileFile(file());
        try {
            final ProfiledFork profile = Json.MAPPER.readValue(profileFile.toFile(), ProfiledFork.class);
            Files.delete(profileFile);
            return Optional.of(profile);
        } catch (final IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            ScratchDirectory.delete(directory);
        } catch (final IOException ignored) {
            // Harmless: only small temporary files remain.
        }
    }
}
