package io.fizeau.bench.protocol;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a fork tells the coordinator besides its JMH results: notes about its setup, and findings. The report is a file,
 * so it also arrives if the fork fails later. Thread-safe.
 */
public final class ForkReport {

    private static final String FINDINGS = "findings";

    private final Optional<Path> destination;
    private final Map<Note, String> notes;
    private final List<ForkFinding> findings = new ArrayList<>();

    /** Creates the report of this fork, with the notes that describe its JVM. */
    public ForkReport() {
        this(BenchProperties.read().notesFile(), JvmNotes.of(ForkSide.CLIENT));
    }

    private ForkReport(final Optional<Path> destination, final Map<Note, String> notes) {
        this.destination = destination;
        this.notes = notes;
    }

    /** Creates the report for the findings that concern only one zero-based part of a fork that several rows share. */
    public static ForkReport ofPart(final int part) {
        return new ForkReport(
                BenchProperties.read().notesFile().map(file -> ForkFiles.partFile(file, part)), new TreeMap<>());
    }

    /** Reads and deletes the report of a fork that has ended. The report of a plain JMH benchmark is empty. */
    public static ForkReport take(final Path file) {
        return read(file, true);
    }

    /** Reads what a running fork has reported so far. */
    public static ForkReport peek(final Path file) {
        return read(file, false);
    }

    private static ForkReport read(final Path file, final boolean shouldDelete) {
        final ForkReport report = new ForkReport(Optional.empty(), new TreeMap<>());
        try {
            if (Files.exists(file)) {
                final ObjectNode content = Json.MAPPER.readValue(file.toFile(), ObjectNode.class);
                for (final JsonNode finding : content.path(FINDINGS)) {
                    report.findings.add(Json.MAPPER.treeToValue(finding, ForkFinding.class));
                }
                content.remove(FINDINGS);
                content.properties()
                        .forEach(note -> report.put(
                                new Note(note.getKey()), note.getValue().asString("")));
                if (shouldDelete) {
                    Files.delete(file);
                }
            }
        } catch (final IOException | JacksonException e) {
            report.put(Notes.UNREADABLE_REPORT, "unavailable: " + e.getMessage());
        }
        return report;
    }

    /** Sets a note, which the next {@link #write} stores. */
    public synchronized void put(final Note note, final String value) {
        notes.put(note, value);
    }

    /** Sets several notes, which the next {@link #write} stores. */
    public synchronized void putAll(final Map<Note, String> moreNotes) {
        notes.putAll(moreNotes);
    }

    /** Adds a finding and writes the report, unless it already has one of that kind. */
    public synchronized void add(final ForkFinding finding) {
        if (findings.stream().noneMatch(other -> other.kind().equals(finding.kind()))) {
            findings.add(finding);
            write();
        }
    }

    /** Replaces the file. Does nothing if Fizeau did not start this fork. */
    public synchronized void write() {
        destination.ifPresent(file -> ForkFiles.write(file, toJson()));
    }

    private String toJson() {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            for (final Map.Entry<Note, String> note : notes.entrySet()) {
                json.writeStringProperty(note.getKey().name(), note.getValue());
            }
            json.writeArrayPropertyStart(FINDINGS);
            for (final ForkFinding finding : findings) {
                json.writeRawValue(JsonLine.format(Map.of(
                        "kind",
                        finding.kind(),
                        "impact",
                        finding.impact().name(),
                        "label",
                        finding.label(),
                        "text",
                        finding.text())));
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    /** Returns a copy of the notes, sorted by name. */
    public synchronized Map<Note, String> notes() {
        return new TreeMap<>(notes);
    }

    /** Returns a copy of the findings. */
    public synchronized List<ForkFinding> findings() {
        return List.copyOf(findings);
    }
}
