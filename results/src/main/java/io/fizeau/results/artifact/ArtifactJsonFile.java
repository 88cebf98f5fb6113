package io.fizeau.results.artifact;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A hand-written JSON input of the artifact. Validation errors are single lines that name the file and element. */
final class ArtifactJsonFile {

    private final Path file;
    private final JsonNode root;

    private ArtifactJsonFile(final Path file, final JsonNode root) {
        this.file = file;
        this.root = root;
    }

    static ArtifactJsonFile read(final Path file, final String schema) {
        final JsonNode root;
        try {
            root = Json.MAPPER.readTree(Files.readString(file));
        } catch (final NoSuchFileException e) {
            throw new ResultsException(file + ": there is no such file");
        } catch (final JsonProcessingException e) {
            throw new ResultsException(file + ": is not JSON: line "
                    + (e.getLocation() == null ? 1 : e.getLocation().getLineNr()) + " cannot be read");
        } catch (final IOException e) {
            throw ResultsException.unreadable(file, e);
        }
        if (!root.path("schema").asText("").equals(schema)) {
            throw new ResultsException(file + ": has schema \""
                    + root.path("schema").asText("") + "\"; this version reads \"" + schema + "\"");
        }
        return new ArtifactJsonFile(file, root);
    }

    /** Returns the elements of a top-level array. */
    List<JsonNode> requireArray(final String field) {
        if (!root.path(field).isArray()) {
            throw invalid("has no list \"" + field + "\"");
        }
        return root.path(field).valueStream().toList();
    }

    String requireText(final JsonNode node, final String context, final String field) {
        if (!node.path(field).isTextual() || node.path(field).asText().isBlank()) {
            throw invalid(context + " has no text \"" + field + "\"");
        }
        return node.path(field).asText();
    }

    double requireNumber(final JsonNode node, final String context, final String field) {
        if (!node.path(field).isNumber()) {
            throw invalid(context + " has no number \"" + field + "\"");
        }
        return node.path(field).doubleValue();
    }

    static Map<String, String> toStringMap(final JsonNode object) {
        final Map<String, String> texts = new TreeMap<>();
        object.properties()
                .forEach(field -> texts.put(field.getKey(), field.getValue().asText()));
        return texts;
    }

    ResultsException invalid(final String message) {
        return new ResultsException(file + ": " + message);
    }
}
