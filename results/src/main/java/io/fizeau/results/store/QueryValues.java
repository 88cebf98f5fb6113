package io.fizeau.results.store;

import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Json;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Timestamp;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats SQL values for JSON, CSV and the terminal. Stateless. */
final class QueryValues {
    private static final MathContext DISPLAY_PRECISION = new MathContext(6);
    /** The magnitude from which the terminal shows an exponent. */
    private static final double MIN_SCIENTIFIC_NOTATION = 1e15;

    private QueryValues() {}

    /** Converts a value to JSON; SQL NULL and non-finite numbers become null. */
    static JsonNode json(final @Nullable Object value) {
        final JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (value == null || (isFloatingPoint(value) && !Double.isFinite(((Number) value).doubleValue()))) {
            return nodes.nullNode();
        }
        if (value instanceof Map<?, ?> map) {
            final ObjectNode object = nodes.objectNode();
            map.forEach((key, entryValue) -> object.set(String.valueOf(key), json(entryValue)));
            return object;
        }
        return value instanceof Number || value instanceof Boolean
                ? Json.MAPPER.valueToTree(value)
                : nodes.stringNode(text(value));
    }

    /** Formats a value losslessly for CSV; SQL NULL becomes an empty string. */
    static String csvText(final @Nullable Object value) {
        if (value == null) {
            return "";
        }
        if (isFloatingPoint(value)) {
            return Csv.number(((Number) value).doubleValue());
        }
        return value instanceof Map<?, ?> ? json(value).toString() : text(value);
    }

    /** Formats a value for the terminal, with six significant digits for non-integers. */
    static String displayText(final @Nullable Object value) {
        if (value == null) {
            return "-";
        }
        if (isFloatingPoint(value)) {
            return formatDouble(((Number) value).doubleValue());
        }
        return value instanceof Map<?, ?> map ? formatMap(map) : text(value).replaceAll("\\s+", " ");
    }

    private static String formatDouble(final double number) {
        if (!Double.isFinite(number)) {
            return Double.toString(number);
        }
        if (number == Math.rint(number) && Math.abs(number) < MIN_SCIENTIFIC_NOTATION) {
            return Csv.number(number);
        }
        final BigDecimal rounded =
                new BigDecimal(number).round(DISPLAY_PRECISION).stripTrailingZeros();
        return Math.abs(number) < MIN_SCIENTIFIC_NOTATION ? rounded.toPlainString() : rounded.toString();
    }

    private static String formatMap(final Map<?, ?> map) {
        final StringBuilder text = new StringBuilder();
        map.forEach((key, value) ->
                text.append(text.isEmpty() ? "" : " ").append(key).append('=').append(value));
        return text.toString();
    }

    static boolean isNumber(final @Nullable Object value) {
        return value instanceof Number;
    }

    private static boolean isFloatingPoint(final Object value) {
        return value instanceof Double || value instanceof Float;
    }

    private static String text(final Object value) {
        if (value instanceof Timestamp time) {
            return time.toLocalDateTime() + "Z";
        }
        return value instanceof BigDecimal number ? number.toPlainString() : value.toString();
    }
}
