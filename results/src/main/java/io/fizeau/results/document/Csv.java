package io.fizeau.results.document;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * CSV formatting: RFC 4180 quoting, CRLF line endings, lossless plain decimal numbers, and empty fields for missing
 * values. Stateless.
 */
public final class Csv {
    private static final Pattern ILLEGAL_CHARACTERS = Pattern.compile("[\\p{Cc}&&[^\\r\\n\\t]]");

    /** What a spreadsheet would execute. Negative numbers and JVM options cannot call a function or a program. */
    private static final Pattern FORMULA = Pattern.compile("'*\\s*(=|[-+@].*[(|!])", Pattern.DOTALL);

    private Csv() {}

    /** Returns one CSV line, including the line terminator. */
    public static String line(final List<String> fields) {
        return fields.stream().map(Csv::asText).map(Csv::field).collect(Collectors.joining(",", "", "\r\n"));
    }

    /** Puts an apostrophe before a formula, which marks it as text. */
    private static String asText(final String value) {
        return !value.isEmpty()
                        && !Character.isLetterOrDigit(value.charAt(0))
                        && FORMULA.matcher(value).lookingAt()
                ? '\'' + value
                : value;
    }

    /**
     * Quotes a field if necessary. RFC 4180 allows line breaks in a field; other control characters except tabs are
     * escaped.
     */
    private static String field(final String value) {
        if (isPlain(value)) {
            return value;
        }
        final String text = ILLEGAL_CHARACTERS
                .matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(ControlCharacters.escape(match.group())));
        return text.chars().anyMatch(c -> "\",\r\n".indexOf(c) >= 0) ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    /** An export has millions of fields, and most need neither quotes nor escapes. */
    private static boolean isPlain(final String value) {
        for (int i = 0; i < value.length(); i++) {
            final char c = value.charAt(i);
            if (c == '"' || c == ',' || Character.isISOControl(c)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Formats a number in plain decimal notation that parses back to the same value. Returns an empty string if it is
     * not finite.
     */
    public static String number(final double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : NumberFormats.plain(value);
    }
}
