package io.fizeau.results.document;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Escapes control characters in labels, parameters and file names as {@code \n}, {@code \t} or {@code \x1b}. Without
 * escaping, a terminal would interpret these characters, and a line break would split a table row. Stateless.
 */
public final class ControlCharacters {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private ControlCharacters() {}

    /** Returns the text with each control character replaced by its escape sequence. */
    public static String escape(final String text) {
        return CONTROL.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(escapeSequence(match.group().charAt(0))));
    }

    /** Escapes each line and joins them into a text that ends with a line break. */
    public static String escapeAndJoin(final List<String> lines) {
        return lines.stream().map(ControlCharacters::escape).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String escapeSequence(final char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format(Locale.ROOT, "\\x%02x", (int) c);
        };
    }
}
