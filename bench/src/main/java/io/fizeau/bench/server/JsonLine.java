package io.fizeau.bench.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes string maps as single-line JSON for the control protocol. Stateless and thread-safe. */
public final class JsonLine {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonLine() {}

    /** Returns the map as a JSON object without line breaks. */
    public static String format(final Map<String, String> entries) {
        try {
            return JSON.writeValueAsString(entries);
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize a string map to JSON", e);
        }
    }

    /** Parses a JSON object. Returns an empty map if the line is malformed. */
    public static Map<String, String> parse(final String line) {
        try {
            return JSON.readValue(line, new TypeReference<LinkedHashMap<String, String>>() {});
        } catch (final JsonProcessingException e) {
            return Map.of();
        }
    }
}
