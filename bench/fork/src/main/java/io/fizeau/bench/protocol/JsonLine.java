package io.fizeau.bench.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Encodes string maps as single-line JSON. It uses only Jackson's streaming API, because data binding would load 600 classes into
 * each fork and server. Thread-safe.
 */
public final class JsonLine {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonLine() {}

    /** Returns the map as a JSON object without line breaks. */
    public static String format(final Map<String, String> entries) {
        final StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            for (final Map.Entry<String, String> entry : entries.entrySet()) {
                json.writeStringField(entry.getKey(), entry.getValue());
            }
            json.writeEndObject();
        } catch (final IOException e) {
            throw new IllegalStateException("cannot serialize a string map to JSON", e);
        }
        return line.toString();
    }

    /** Parses the result of {@link #format}. Returns an empty map if the line is malformed. */
    public static Map<String, String> parse(final String line) {
        final Map<String, String> entries = new LinkedHashMap<>();
        try (JsonParser json = JSON.createParser(line)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME && json.nextToken() == JsonToken.VALUE_STRING) {
                entries.put(json.currentName(), json.getText());
            }
            return json.currentToken() == JsonToken.END_OBJECT ? entries : Map.of();
        } catch (final IOException e) {
            return Map.of();
        }
    }
}
