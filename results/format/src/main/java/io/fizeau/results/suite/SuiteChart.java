package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A chart that a suite declares for the report and the export. It is drawn once for each set of scenarios that differ only in
 * its parameter, if each of its metrics has a value there. It shows only what the forks reported. Immutable.
 *
 * @param name the chart's id in the export: up to 40 lower-case letters, digits and hyphens. Several charts may share it.
 * @param quantity the title of the value axis, without the unit.
 * @param parameter the JMH parameter of a {@link ChartForm#TREND} or of {@link ChartForm#POINTS}, or {@code queue} for a trend
 *     over the size of the link's queue; otherwise empty.
 * @param metrics one, or for lines and bars up to {@value #MAX_METRICS} with the same unit.
 * @param model the prediction for the metric of a trend or of points, in its unit; null for none. Rows may lack it.
 * @param note a metric whose value is printed beside stacked bars; null for none.
 * @param linear whether a trend or points have linear axes, with values from 0. Those of the other forms always are.
 * @param description a sentence or two for the caption; may be empty.
 */
public record SuiteChart(
        String name,
        ChartForm form,
        String quantity,
        String parameter,
        List<ChartMetric> metrics,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Metric model,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ChartMetric note,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean linear,
        String description) {

    /** The most metrics that a bar chart can have. */
    public static final int MAX_METRICS = 8;

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException if the name is malformed, or a component does not suit the form.
     */
    public SuiteChart {
        Stream.of(name, form, quantity, parameter, description).forEach(Objects::requireNonNull);
        metrics = List.copyOf(metrics);
        final boolean hasParameter = Set.of(ChartForm.TREND, ChartForm.POINTS).contains(form);
        final int maxMetrics = hasParameter || form == ChartForm.EVENT ? 1 : MAX_METRICS;
        require(NAME.matcher(name).matches(), name, "its name must match " + NAME);
        require(hasParameter != parameter.isEmpty(), name, "a trend and points need a parameter, and others have none");
        require(!metrics.isEmpty() && metrics.size() <= maxMetrics, name, "it needs 1 to " + maxMetrics + " metrics");
        require(model == null || hasParameter, name, "only a trend and points can have a model");
        require(note == null || form == ChartForm.STACKED_BARS, name, "only stacked bars can have a note");
        final String unit = metrics.get(0).metric().unit();
        require(
                metrics.stream().allMatch(each -> each.metric().unit().equals(unit))
                        && (model == null || model.unit().equals(unit)),
                name,
                "its metrics and its model must have one unit");
    }

    private static void require(final boolean condition, final String name, final String rule) {
        if (!condition) {
            throw new IllegalArgumentException("chart '" + name + "' is invalid: " + rule);
        }
    }

    /** Declares a {@link ChartForm#TREND}. */
    public static SuiteChart trend(
            final String name, final String quantity, final Metric metric, final String parameter) {
        return of(name, ChartForm.TREND, quantity, parameter, ChartMetric.of(quantity, metric));
    }

    /** Declares {@link ChartForm#POINTS}. */
    public static SuiteChart points(
            final String name, final String quantity, final Metric metric, final String parameter) {
        return of(name, ChartForm.POINTS, quantity, parameter, ChartMetric.of(quantity, metric));
    }

    /** Declares {@link ChartForm#LINES}. */
    public static SuiteChart lines(final String name, final String quantity, final ChartMetric... metrics) {
        return of(name, ChartForm.LINES, quantity, "", metrics);
    }

    /** Declares {@link ChartForm#BARS}. */
    public static SuiteChart bars(final String name, final String quantity, final ChartMetric... metrics) {
        return of(name, ChartForm.BARS, quantity, "", metrics);
    }

    /** Declares {@link ChartForm#STACKED_BARS}. */
    public static SuiteChart stackedBars(final String name, final String quantity, final ChartMetric... metrics) {
        return of(name, ChartForm.STACKED_BARS, quantity, "", metrics);
    }

    /**
     * Declares the chart of an {@link EventTimeline}.
     *
     * @param quantity the name of the fraction.
     * @param event the name of the event, and its duration in nanoseconds.
     */
    public static SuiteChart event(final String name, final String quantity, final ChartMetric event) {
        return of(name, ChartForm.EVENT, quantity, "", event);
    }

    private static SuiteChart of(
            final String name,
            final ChartForm form,
            final String quantity,
            final String parameter,
            final ChartMetric... metrics) {
        return new SuiteChart(name, form, quantity, parameter, List.of(metrics), null, null, false, "");
    }

    /** Returns the first metric. */
    public Metric metric() {
        return metrics.get(0).metric();
    }

    /** Returns a copy with a model. */
    public SuiteChart withModel(final Metric newModel) {
        return new SuiteChart(name, form, quantity, parameter, metrics, newModel, note, linear, description);
    }

    /** Returns a copy with a note. */
    public SuiteChart withNote(final ChartMetric newNote) {
        return new SuiteChart(name, form, quantity, parameter, metrics, model, newNote, linear, description);
    }

    /** Returns a copy with linear axes. */
    public SuiteChart withLinearAxes() {
        return new SuiteChart(name, form, quantity, parameter, metrics, model, note, true, description);
    }

    /** Returns a copy with a description. */
    public SuiteChart withDescription(final String text) {
        return new SuiteChart(name, form, quantity, parameter, metrics, model, note, linear, text);
    }
}
