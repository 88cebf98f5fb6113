package io.fizeau.results.metric;

import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metrics;
import java.util.List;

/**
 * Tells the secondary results that Fizeau wrote from those of JMH's profilers, which {@link JmhScores} reads. A profiler may
 * choose any label, so ours must be recognisable: the tests of the suites fail for one that is not. Stateless.
 */
public final class OwnResults {
    private OwnResults() {}

    /**
     * Returns whether a secondary result of a row is Fizeau's. It is if {@link Metrics} or the row's suite declares it, if its label
     * has a prefix such as {@code wire:}, or if it is the mean of a latency distribution.
     */
    static boolean contains(final Row row, final String label) {
        return row.suite().isPresent()
                && !JmhScores.lacksRawData(row, label)
                && (label.contains(":")
                        || Metrics.isOwn(label)
                        || row.suite().get().metrics().stream()
                                .anyMatch(metric -> metric.id().equals(label))
                        || isDistribution(row, label));
    }

    /** Returns whether Fizeau's agent has added a secondary result to a row of a jar. Only a group's own results also have a prefix. */
    public static boolean isOfAgent(final Row row, final String label) {
        final int colon = label.indexOf(':');
        return colon > 0
                && !row.key().param(JarRows.MODE).isEmpty()
                && !row.key().variant().isEmpty()
                && !JmhScores.lacksRawData(row, label)
                && JarMetrics.of(row).stream()
                        .noneMatch(metric -> metric.label().equals(label.substring(0, colon)));
    }

    /** Returns the labels of a row's secondary results that are read as a profiler's. */
    public static List<String> foreignLabels(final Row row) {
        return row.successfulForks().stream()
                .flatMap(fork -> fork.result().stream())
                .flatMap(result -> result.secondary().keySet().stream())
                .distinct()
                .filter(label -> !contains(row, label))
                .toList();
    }

    /** Every distribution is written with percentiles, whatever its name. JMH names its own like {@code p0.50}. */
    private static boolean isDistribution(final Row row, final String label) {
        return row.successfulForks().stream()
                .anyMatch(fork -> Metrics.PERCENTILES.stream()
                        .anyMatch(name -> fork.secondary(label + ':' + name).isPresent()));
    }
}
