package io.fizeau.results.document;

import com.univocity.parsers.csv.CsvWriter;
import com.univocity.parsers.csv.CsvWriterSettings;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * CSV formatting: RFC 4180 quoting, CRLF line endings, lossless plain decimal numbers, and empty fields for missing
 * values. Thread-safe.
 */
public final class Csv {
    private static final Pattern ILLEGAL_CHARACTERS = Pattern.compile("[\\p{Cc}&&[^\\r\\n\\t]]");

    /** What a spreadsheet would execute. Negative numbers and JVM options cannot call a function or a program. */
    private static final Pattern FORMULA = Pattern.compile("'*\\s*(=|[-+@].*[(|!])", Pattern.DOTALL);

    private static final ThreadLocal<CsvWriter> WRITER = ThreadLocal.withInitial(Csv::writer);

    private Csv() {}

    /** Returns one CSV line, including the line terminator. */
    public static String line(final List<String> fields) {
        final String[] values = new String[fields.size()];
        Arrays.setAll(values, i -> printable(asText(fields.get(i))));
        return WRITER.get().writeRowToString(values) + "\r\n";
    }

    /** Puts an apostrophe before a formula, which marks it as text. */
    private static String asText(final String value) {
        return !value.isEmpty()
                        && !Character.isLetterOrDigit(value.charAt(0))
                        && FORMULA.matcher(value).lookingAt()
                ? '\'' + value
                : value;
    }

    /** RFC 4180 allows line breaks in a field; other control characters except tabs are escaped. */
    private static String printable(final String value) {
        return ILLEGAL_CHARACTERS
                .matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(ControlCharacters.escape(match.group())));
    }

    /** Returns a writer that leaves white space, line breaks and a leading # as they are. */
    private static CsvWriter writer() {
        final CsvWriterSettings settings = new CsvWriterSettings();
        settings.trimValues(false);
        settings.setSkipEmptyLines(false);
        settings.setQuoteEscapingEnabled(true);
        settings.setQuotationTriggers('\r');
        settings.setNormalizeLineEndingsWithinQuotes(false);
        settings.setMaxCharsPerColumn(-1);
        settings.getFormat().setComment('\0');
        return new CsvWriter(settings);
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
