package io.fizeau.results.metric;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HostState;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A median or a rate from the slices of one {@link HostState}. A fork of another round has no value. Immutable.
 *
 * @param ofWholeFork the reader of the same metric for all slices.
 * @param isMedian false for a rate.
 */
public record StateMetric(HostState state, ForkMetric ofWholeFork, boolean isMedian) implements ForkMetric {
    /** Returns the state of the host that a metric of a row describes; empty if it uses all data. */
    public static Optional<HostState> stateOf(final Row row, final Metric metric) {
        return row.state().filter(_ -> switch (metric.id()) {
            case "p50" -> row.successfulForks().stream().allMatch(fork -> hasEachSlice(fork, Slices.MEDIAN));
            case "throughput", "bandwidth" ->
                row.mode().equals("thrpt")
                        && row.successfulForks().stream().allMatch(fork -> hasEachSlice(fork, Slices.DURATION));
            default -> false;
        });
    }

    /** Returns how exports name that state: by its core-to-core latency, or as {@code mixed}. */
    public static String label(final Row row, final Metric metric) {
        return stateOf(row, metric)
                .map(state -> NumberFormats.duration(state.latencyNs()))
                .orElse("mixed");
    }

    /** Returns the reader for a row's state, or the given one if there is nothing to select. */
    static ForkMetric of(final Row row, final Metric metric, final ForkMetric ofWholeFork) {
        return stateOf(row, metric)
                .filter(state -> !state.isOnlyState())
                .<ForkMetric>map(
                        state -> new StateMetric(state, ofWholeFork, metric.id().equals(Metrics.P50.id())))
                .orElse(ofWholeFork);
    }

    private static boolean hasEachSlice(final ForkResult fork, final String label) {
        return Slices.values(fork, label).length == fork.iterationCount()
                && Slices.values(fork, Slices.CORE_TO_CORE).length <= fork.iterationCount();
    }

    @Override
    public double applyAsDouble(final ForkResult fork) {
        final double wholeValue = ofWholeFork.applyAsDouble(fork);
        if (Double.isNaN(wholeValue) || !state.rounds().contains(fork.entry().round())) {
            return Double.NaN;
        }
        final int[] slices = state.slices(fork);
        if (isMedian) {
            final double[] mediansNs = Slices.values(fork, Slices.MEDIAN);
            return Summary.of(
                            Arrays.stream(slices).mapToDouble(i -> mediansNs[i]).toArray())
                    .median();
        }
        final double unitsPerScore = wholeValue / ForkMetrics.score(fork);
        return unitsPerScore * ForkMetrics.score(fork, slices);
    }

    @Override
    public Uncertainty uncertainty(final List<ForkResult> forks) {
        return ofWholeFork.uncertainty(forks);
    }

    @Override
    public boolean isCensored(final ForkResult fork) {
        return ofWholeFork.isCensored(fork);
    }
}
