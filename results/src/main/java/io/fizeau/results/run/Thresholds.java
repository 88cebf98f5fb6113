package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fizeau.results.document.NumberParser;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The values of {@code --threshold}, as fractions of at most 1. Immutable.
 *
 * @param threshold the value for the benchmarks that match no pattern; 0 for the defaults.
 * @param benchmarkThresholds the values by pattern. As in JMH, a pattern is a regular expression that is searched in a benchmark's
 *     full name. The last match applies.
 */
public record Thresholds(
        double threshold,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Double> benchmarkThresholds) {
    /** Leaves all defaults. */
    public static final Thresholds DEFAULT = new Thresholds(0, Map.of());

    /** Copies the map, and throws {@link ResultsException} if a value is out of range or a pattern is malformed. */
    public Thresholds {
        benchmarkThresholds = Collections.unmodifiableMap(new LinkedHashMap<>(benchmarkThresholds));
        checkRange(threshold);
        benchmarkThresholds.values().forEach(Thresholds::checkRange);
        benchmarkThresholds.keySet().forEach(Thresholds::compile);
    }

    private static void checkRange(final double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new ResultsException("threshold " + fraction + " must be greater than 0 and at most 1 (100 %)");
        }
    }

    private static Pattern compile(final String pattern) {
        try {
            return Pattern.compile(pattern);
        } catch (final PatternSyntaxException e) {
            throw new ResultsException(
                    "--threshold " + pattern + " is not a regular expression: " + e.getDescription());
        }
    }

    /**
     * Parses texts such as {@code 5%} and {@code Parser=20%}.
     *
     * @throws ResultsException if one is malformed or out of range, or two have the same pattern.
     */
    public static Thresholds parse(final List<String> texts) {
        final Map<String, Double> byPattern = new LinkedHashMap<>();
        for (final String text : texts) {
            final int separator = text.lastIndexOf('=');
            final double percent = NumberParser.percent(text.substring(separator + 1));
            if (!(percent > 0 && percent <= 100)) {
                throw new ResultsException("--threshold " + text
                        + " is not allowed: it takes more than 0% and at most 100%, with the percent sign");
            }
            if (byPattern.put(text.substring(0, Math.max(0, separator)), percent / 100) != null) {
                throw new ResultsException(
                        "--threshold " + text + " is the second value for the same benchmarks: omit one");
            }
        }
        final double threshold = byPattern.getOrDefault("", 0.0);
        byPattern.remove("");
        return new Thresholds(threshold, byPattern);
    }

    /** Returns the threshold of a benchmark, given its full name, as the only one. */
    Thresholds of(final String benchmark) {
        final double fraction = benchmarkThresholds.entrySet().stream()
                .filter(entry -> matches(entry.getKey(), benchmark))
                .map(Map.Entry::getValue)
                .reduce(threshold, (earlier, later) -> later);
        return new Thresholds(fraction, Map.of());
    }

    /** Returns an error for each pattern that matches none of the benchmarks, given their full names. */
    public List<String> errors(final Collection<String> benchmarks) {
        return benchmarkThresholds.keySet().stream()
                .filter(pattern -> benchmarks.stream().noneMatch(name -> matches(pattern, name)))
                .map(pattern -> "--threshold " + pattern + " matches no benchmark's name"
                        + benchmarks.stream()
                                .findFirst()
                                .map(", such as "::concat)
                                .orElse(""))
                .toList();
    }

    private static boolean matches(final String pattern, final String benchmark) {
        return compile(pattern).matcher(benchmark).find();
    }
}
