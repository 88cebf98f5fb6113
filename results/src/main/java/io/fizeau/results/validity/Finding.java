package io.fizeau.results.validity;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.NumberFormats;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finding: a warning about a row, or a reason why the row is invalid. The kind and the values are machine-readable;
 * the text is for display.
 *
 * @param label a few words for the table cell of a row that this finding invalidates.
 * @param template the text with placeholders: {@code {name}} is printed as it is, {@code {name:ns}} as a duration,
 *     {@code {name:%}} is a fraction printed as a percentage, {@code {name:#}} has three significant digits, and
 *     {@code {name:fork}} is a count followed by that noun.
 * @param values the numbers and strings for the placeholders in the template, by name.
 */
public record Finding(
        FindingKind kind, FindingSeverity severity, String label, String template, Map<String, Object> values) {
    /**
     * The maximum fraction of forks that a problem may affect without invalidating the row. A problem that rare is
     * attributed to the host.
     */
    static final double MAX_AFFECTED_FRACTION = 0.25;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)(?::([^}]+))?}");

    /** Copies the values and keeps their order. */
    public Finding {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Creates a finding that never invalidates a row, and therefore needs no label. */
    static Finding warning(final FindingKind kind, final String template, final Object... values) {
        return of(kind, false, "", template, values);
    }

    static Finding invalid(final FindingKind kind, final String label, final String template, final Object... values) {
        return of(kind, true, label, template, values);
    }

    /**
     * Creates a finding.
     *
     * @param values one for each placeholder in the template, in order.
     * @throws IllegalArgumentException if the number of values does not match.
     */
    static Finding of(
            final FindingKind kind,
            final boolean isInvalidating,
            final String label,
            final String template,
            final Object... values) {
        final List<String> names = PLACEHOLDER
                .matcher(template)
                .results()
                .map(placeholder -> placeholder.group(1))
                .toList();
        if (names.size() != values.length) {
            throw new IllegalArgumentException(kind + " takes " + names + ", not " + values.length + " values");
        }
        final Map<String, Object> valuesByName = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            valuesByName.put(names.get(i), values[i]);
        }
        return new Finding(
                kind,
                isInvalidating ? FindingSeverity.INVALID : FindingSeverity.WARNING,
                label,
                template,
                valuesByName);
    }

    /** Returns whether the row is invalid because of this finding. */
    public boolean invalidates() {
        return severity == FindingSeverity.INVALID;
    }

    /** Returns what findings share that differ only in their numbers. */
    List<String> wording() {
        return Stream.concat(
                        Stream.of(template),
                        values.values().stream()
                                .filter(value -> !(value instanceof Number))
                                .map(String::valueOf))
                .toList();
    }

    /** Returns one line with the values and without the name of the row. */
    public String text() {
        return PLACEHOLDER.matcher(template).replaceAll(match -> Matcher.quoteReplacement(render(match)));
    }

    /** Returns the JSON form: kind, severity, values and text. */
    public Fields fields() {
        return new Fields()
                .with("kind", kind.name())
                .with("severity", severity)
                .with("values", values)
                .with("text", text());
    }

    private String render(final MatchResult placeholder) {
        return render(Objects.requireNonNull(values.get(placeholder.group(1))), placeholder.group(2));
    }

    private static String render(final Object value, final @Nullable String format) {
        if (format == null || !(value instanceof Number number)) {
            return value.toString();
        }
        return switch (format) {
            case "ns" -> NumberFormats.duration(number.doubleValue());
            case "%" -> NumberFormats.percent(number.doubleValue());
            case "#" -> NumberFormats.significant(number.doubleValue());
            default -> NumberFormats.pluralize(number.longValue(), format);
        };
    }
}
