package io.fizeau.results.metric;

import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.stats.Summary;
import java.util.Arrays;
import java.util.List;

/** The factor by which the rate of a fork rose from the first third of its iterations to the last. Stateless. */
public final class RateTrend {
    private RateTrend() {}

    /** Returns the factor of one fork. With a single iteration, it is the fork's recorded drift, or else NaN. */
    public static double of(final ForkResult fork) {
        final boolean isRate = Double.isNaN(ForkMetrics.nsPerUnit(fork));
        final double[] rates = fork.primary().map(ForkData::iterations).orElse(List.of()).stream()
                .mapToDouble(score -> isRate ? score : 1 / score)
                .toArray();
        if (rates.length < 2) {
            return ForkMetrics.secondary(fork, WarmUpMetrics.DRIFT);
        }
        final int third = Math.max(1, rates.length / 3);
        return Summary.of(Arrays.copyOfRange(rates, rates.length - third, rates.length))
                        .median()
                / Summary.of(Arrays.copyOf(rates, third)).median();
    }
}
