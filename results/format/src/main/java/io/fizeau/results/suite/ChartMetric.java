package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A metric of a {@link SuiteChart}. Immutable.
 *
 * @param label its name in the chart.
 * @param missingText what a bar chart notes for a row that lacks the metric; may be empty.
 */
public record ChartMetric(
        String label,
        Metric metric,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String missingText) {

    /** Rejects null components. */
    public ChartMetric {
        Stream.of(label, metric, missingText).forEach(Objects::requireNonNull);
    }

    /** Creates a metric without a text for missing values. */
    public static ChartMetric of(final String label, final Metric metric) {
        return new ChartMetric(label, metric, "");
    }
}
