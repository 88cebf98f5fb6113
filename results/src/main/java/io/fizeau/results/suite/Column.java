package io.fizeau.results.suite;

import java.util.List;
import java.util.Objects;

/**
 * A column of a suite's table. Its values also appear in the suite's CSV and JSON.
 *
 * @param heading of the column. Without a heading, the values appear in CSV and JSON only.
 * @param values what the format shows: names of measures ({@code p99Ns}, {@code rate}), or labels of JMH's secondary results as the
 *     benchmark writes them ({@code opened:p50}).
 */
public record Column(String heading, Format format, List<String> values) {
    /** Copies the list. Throws {@link IllegalArgumentException} if the format needs more values. */
    public Column {
        Objects.requireNonNull(heading, "heading");
        final int minValues = switch (format) {
            case RATIO, INTERVAL -> 0;
            case TIMES, BYTES, MEMORY -> 2;
            default -> 1;
        };
        if (values.size() < minValues) {
            throw new IllegalArgumentException(
                    "column '" + heading + "' has " + values.size() + " values, but " + format + " needs " + minValues);
        }
        values = List.copyOf(values);
    }

    /** A column of one or two values. */
    public Column(final String heading, final Format format, final String... values) {
        this(heading, format, List.of(values));
    }
}
