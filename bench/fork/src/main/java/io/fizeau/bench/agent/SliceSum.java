package io.fizeau.bench.agent;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.results.ThroughputResult;

/**
 * Adds up the slices of one thread, in JMH's modes of throughput and average time. The result is that of one long iteration:
 * total operations and total time. A mean of the slices' scores would overweight a slice with a long pause. Not thread-safe.
 */
public final class SliceSum {
    private final TimeUnit unit;
    private final Map<String, Total> totals = new LinkedHashMap<>();
    private double timeNs;

    /** The operations or events of the results with the role and label of the first. */
    private record Total(Result<?> first, double count) {}

    /** Creates an empty sum of results that have the given output time unit. */
    public SliceSum(final TimeUnit unit) {
        this.unit = unit;
    }

    /** Returns the time that JMH measured for a primary result and its operations; NaN in any other mode. */
    public static double timeNs(final Result<?> primary, final long operations, final TimeUnit unit) {
        return operations / operationsPerNs(primary, unit);
    }

    private static double operationsPerNs(final Result<?> result, final TimeUnit unit) {
        if (result instanceof ThroughputResult) {
            return result.getScore() / (double) unit.toNanos(1);
        }
        return result instanceof AverageTimeResult ? 1 / (result.getScore() * (double) unit.toNanos(1)) : Double.NaN;
    }

    /** Adds the results of a slice, in which JMH measured the given time. */
    public void add(final List<Result<?>> results, final double sliceNs) {
        timeNs += sliceNs;
        for (final Result<?> result : results) {
            final double count =
                    result instanceof ScalarResult ? result.getScore() : sliceNs * operationsPerNs(result, unit);
            totals.merge(
                    result.getRole() + result.getLabel(),
                    new Total(result, count),
                    (total, slice) -> new Total(total.first(), total.count() + slice.count()));
        }
    }

    /** Adds the merged results to an iteration. */
    public void addTo(final IterationResult iteration) {
        for (final Total total : totals.values()) {
            final Result<?> first = total.first();
            if (first instanceof ThroughputResult) {
                iteration.addResult(new ThroughputResult(
                        first.getRole(), first.getLabel(), total.count(), Math.round(timeNs), unit));
            } else if (first instanceof AverageTimeResult) {
                iteration.addResult(new AverageTimeResult(
                        first.getRole(), first.getLabel(), total.count(), Math.round(timeNs), unit));
            } else {
                iteration.addResult(
                        new ScalarResult(first.getLabel(), total.count(), first.getScoreUnit(), AggregationPolicy.SUM));
            }
        }
    }
}
