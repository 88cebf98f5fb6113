package io.fizeau.results.grid;

import io.fizeau.results.compare.JmhBaseline;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.document.ParsedNumber;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An option or parameter that varies in a grid, or the class or method of its benchmarks. Immutable.
 *
 * @param values in ascending order if they are numeric.
 * @param isNumeric whether all values are numbers in one unit.
 */
public record Factor(String name, List<String> values, boolean isNumeric) {
    /** What the values of a factor are, in the order of the tables. */
    public enum Kind {
        /** The names of benchmark classes. */
        CLASS,
        /** The names of benchmark methods. */
        METHOD,
        /** The values of an option or parameter. */
        PARAMETER
    }

    /** Returns the factor with these distinct values. */
    static Factor of(final String name, final List<String> values) {
        final List<ParsedNumber> numbers = values.stream()
                .flatMap(value -> NumberParser.any(value).stream())
                .toList();
        if (numbers.size() < values.size()
                || mayBeVersions(values)
                || numbers.stream().map(ParsedNumber::unit).distinct().count() > 1) {
            return new Factor(name, values, false);
        }
        return new Factor(
                name,
                IntStream.range(0, values.size())
                        .boxed()
                        .sorted(Comparator.comparingDouble(i -> numbers.get(i).value()))
                        .map(values::get)
                        .toList(),
                true);
    }

    /** As a version, 1.10 follows 1.9. */
    private static boolean mayBeVersions(final List<String> values) {
        return values.stream().anyMatch(value -> value.matches("\\d+\\.\\d"))
                && values.stream().anyMatch(value -> value.matches("[1-9]\\d*\\.\\d\\d+|0\\.\\d+0"));
    }

    /** Returns what the values are. */
    public Kind kind() {
        return switch (name) {
            case JmhBaseline.CLASS -> Kind.CLASS;
            case JmhBaseline.METHOD -> Kind.METHOD;
            default -> Kind.PARAMETER;
        };
    }

    /** Returns {@code name=value}, or only the name of a class or method. */
    public String label(final String value) {
        return kind() == Kind.PARAMETER ? name + '=' + value : value;
    }

    /** Returns a noun for several of the values. */
    public String plural() {
        return switch (kind()) {
            case CLASS -> "classes";
            case METHOD -> "methods";
            case PARAMETER -> "values of " + name;
        };
    }

    /** Returns whether every value starts with a digit, as a size does in any unit. */
    boolean isQuantity() {
        return isNumeric || values.stream().allMatch(value -> !value.isEmpty() && Character.isDigit(value.charAt(0)));
    }
}
