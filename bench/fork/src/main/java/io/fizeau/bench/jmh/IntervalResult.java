package io.fizeau.bench.jmh;

import java.util.Collection;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Aggregator;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * A scalar secondary result that only some iterations have, such as the last slice of an interval. JMH's
 * {@code ScalarResult} would be counted as zero in all other iterations. Immutable.
 */
public final class IntervalResult extends Result<IntervalResult> {
    private static final long serialVersionUID = 1L;

    /** Creates the result of one iteration. */
    public IntervalResult(final String label, final double value, final String unit, final AggregationPolicy policy) {
        this(label, of(value), unit, policy);
    }

    private IntervalResult(
            final String label, final Statistics values, final String unit, final AggregationPolicy policy) {
        super(ResultRole.SECONDARY, label, values, unit, policy);
    }

    @Override
    protected Aggregator<IntervalResult> getThreadAggregator() {
        return this::aggregate;
    }

    @Override
    protected Aggregator<IntervalResult> getIterationAggregator() {
        return this::aggregate;
    }

    private IntervalResult aggregate(final Collection<IntervalResult> results) {
        final ListStatistics values = new ListStatistics();
        results.forEach(result -> values.addValue(result.getScore()));
        return new IntervalResult(label, values, unit, policy);
    }
}
