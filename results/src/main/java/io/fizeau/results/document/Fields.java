package io.fizeau.results.document;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Ordered name-value pairs that form a JSON object or a CSV record. A value is a string, number, boolean,
 * nested {@link Fields}, or a map or collection of these. Non-finite numbers are written as missing
 * values. Not thread-safe.
 */
public final class Fields {
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** Adds a value, replacing any existing value with the same name. */
    public Fields with(final String name, final Object value) {
        values.put(name, value);
        return this;
    }

    /** Adds all values of another instance. */
    public Fields with(final Fields other) {
        values.putAll(other.values);
        return this;
    }

    /**
     * Returns a copy with CSV column names: {@code p50Ns} becomes {@code p50_ns}, and {@code sentPerSecond} becomes
     * {@code sent_per_s}.
     */
    public Fields withCsvNames() {
        final Fields columns = new Fields();
        values.forEach((name, value) -> columns.with(
                name.replace("PerSecond", "_per_s").replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT), value));
        return columns;
    }

    /** Returns a value as a CSV field: the entry {@code value} of nested fields, and an empty string if the value is missing. */
    String csvValue(final String name) {
        return toCsvValue(values.getOrDefault(name, ""));
    }

    private static String toCsvValue(final Object value) {
        if (value instanceof Collection<?> collection) {
            return collection.stream().map(Fields::toCsvValue).collect(Collectors.joining("; "));
        }
        if (value instanceof Fields fields) {
            return fields.csvValue("value");
        }
        if (value instanceof Map<?, ?>) {
            return json(value).toString();
        }
        return value instanceof Number number ? Csv.number(number.doubleValue()) : value.toString();
    }

    ObjectNode json() {
        final ObjectNode node = JsonNodeFactory.instance.objectNode();
        values.forEach((name, value) -> node.set(name, json(value)));
        return node;
    }

    private static JsonNode json(final Object value) {
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (value instanceof Fields fields) {
            return fields.json();
        }

        if (value instanceof Map<?, ?> map) {
            final Fields fields = new Fields();
            map.forEach((name, entryValue) -> fields.with(name.toString(), entryValue));
            return fields.json();
        }
        if (value instanceof Collection<?> collection) {
            final ArrayNode array = nodes.arrayNode();
            collection.forEach(element -> array.add(json(element)));
            return array;
        }
        if (value instanceof Double number) {
            return Double.isFinite(number) ? nodes.numberNode(number) : nodes.nullNode();
        }
        if (value instanceof Number number) {
            return nodes.numberNode(number.longValue());
        }
        return value instanceof Boolean flag ? nodes.booleanNode(flag) : nodes.stringNode(value.toString());
    }

    /** Returns the fields as single-line JSON. */
    @Override
    public String toString() {
        return json().toString();
    }
}
