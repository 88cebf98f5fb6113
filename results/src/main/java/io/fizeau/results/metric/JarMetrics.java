package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The secondary results that a benchmark of a JMH jar declares: the methods of its group, and its auxiliary counters. Their IDs
 * start with a colon, as in JMH's table, so that none of them can be taken for one of Fizeau's. Stateless.
 */
public final class JarMetrics {
    private static final String PREFIX = ":";
    private static final String EVENTS = "#";

    private JarMetrics() {}

    /** Returns whether an ID names a method or a counter. */
    public static boolean isSecondary(final String id) {
        return id.startsWith(PREFIX);
    }

    /** Returns the methods and then the counters of a row; none for any other kind of row. */
    static List<Metric> of(final Row row) {
        return Stream.concat(
                        declared(row, Notes.GROUP_METHODS),
                        declared(row, Notes.AUX_COUNTERS).map(metric -> counter(row, metric)))
                .toList();
    }

    private static Stream<Metric> declared(final Row row, final Note note) {
        return row.forks().stream()
                .filter(fork -> fork.entry().ok())
                .limit(1)
                .flatMap(fork -> Stream.of(fork.note(note).split(" ", -1))
                        .filter(label -> fork.secondary(label).isPresent())
                        .map(label -> declare(label, unit(fork, label))));
    }

    private static Metric declare(final String label, final String unit) {
        return Double.isNaN(ForkMetrics.nsPerOp(unit))
                ? Metric.higherIsBetter(PREFIX + label, label, unit.equals(EVENTS) ? EVENTS : "1/s")
                : Metric.lowerIsBetter(PREFIX + label, label, "ns");
    }

    /** A count of zero has no ratio, so it is raised to one event, or to one per second. */
    private static Metric counter(final Row row, final Metric metric) {
        final boolean isCount =
                row.successfulForks().stream().mapToDouble(reader(metric)).allMatch(value -> value == 0 || value >= 1);
        return metric.withKind(MetricKind.COUNTER)
                .withDirection(MetricDirection.NEITHER)
                .withFloor(isCount ? 1 : 0)
                .withZeroText("0");
    }

    /** Reads JMH's own score, from a file with one fork. A time per operation has none if any iteration counted nothing. */
    static ForkMetric reader(final Metric metric) {
        final String label = metric.id().substring(PREFIX.length());
        return fork -> {
            final double score = secondary(fork, label)
                    .map(JmhMetric::score)
                    .filter(Double::isFinite)
                    .orElse(Double.NaN);
            return switch (metric.unit()) {
                case EVENTS -> score;
                case "ns" -> score * ForkMetrics.nsPerOp(unit(fork, label));
                default -> score * ForkMetrics.opsPerSecond(unit(fork, label));
            };
        };
    }

    private static String unit(final ForkResult fork, final String label) {
        return secondary(fork, label).map(JmhMetric::unit).orElse("");
    }

    private static Optional<JmhMetric> secondary(final ForkResult fork, final String label) {
        return fork.result().flatMap(result -> result.secondary(label));
    }
}
