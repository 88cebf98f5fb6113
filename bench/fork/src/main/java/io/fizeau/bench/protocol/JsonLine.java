package io.fizeau.bench.protocol;

import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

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
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject();
            for (final Map.Entry<String, String> entry : entries.entrySet()) {
                json.writeStringProperty(entry.getKey(), entry.getValue());
            }
            json.writeEndObject();
        }
        return line.toString();
    }

    /** Parses the result of {@link #format}. Returns an empty map if the line is malformed. */
    public static Map<String, String> parse(final String line) {
        final Map<String, String> entries = new LinkedHashMap<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.PROPERTY_NAME && json.nextToken() == JsonToken.VALUE_STRING) {
                entries.put(json.currentName(), json.getString());
            }
            return json.currentToken() == JsonToken.END_OBJECT ? entries : Map.of();
        } catch (final JacksonException e) {
            return Map.of();
        }
    }
}
