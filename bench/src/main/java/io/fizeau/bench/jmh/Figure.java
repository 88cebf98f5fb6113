package io.fizeau.bench.jmh;

import io.fizeau.bench.server.ServerStatistics;
import io.fizeau.results.suite.Metric;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.AggregationPolicy;

/**
 * One secondary row of an iteration.
 *
 * @param label its name.
 * @param value its value; NaN means that there is none, and makes no row.
 * @param unit its unit.
 * @param over how iterations and forks are taken together.
 */
public record Figure(String label, double value, String unit, AggregationPolicy over) {
    /**
     * A count.
     *
     * @param label its name.
     * @param value how many.
     * @return the row.
     */
    public static Figure count(final String label, final double value) {
        return new Figure(label, value, "#", AggregationPolicy.SUM);
    }

    /**
     * What is averaged.
     *
     * @param label its name.
     * @return the row.
     */
    public static Figure mean(final String label, final double value, final String unit) {
        return new Figure(label, value, unit, AggregationPolicy.AVG);
    }

    /** Returns a value of a declared metric, in its unit. JMH averages it over the iterations. */
    public static Figure mean(final Metric metric, final double value) {
        return mean(metric.id(), value, metric.unit());
    }

    /**
     * Where a benchmark leaves the server's figures of an iteration for {@link ServerProfiler} to find. It holds figures, never a
     * connection, because JMH closes the trial before it asks the profilers for the last time. One per fork; thread-safe.
     */
    public static final class IterationFigures {
        private static final AtomicReference<@Nullable ServerStatistics> LAST = new AtomicReference<>();

        private IterationFigures() {}

        /**
         * Leaves the figures of the iteration that has just ended.
         *
         * @param figures what the server did during it.
         */
        public static void leave(final ServerStatistics figures) {
            LAST.set(figures);
        }

        /**
         * Takes what was left last.
         *
         * @return the figures, or null if none were left since the last call.
         */
        static @Nullable ServerStatistics take() {
            return LAST.getAndSet(null);
        }
    }
}
