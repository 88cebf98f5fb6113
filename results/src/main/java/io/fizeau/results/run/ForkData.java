package io.fizeau.results.run;

import io.fizeau.results.stats.Summary;
import java.util.List;

/**
 * The per-iteration data of one metric in one fork.
 *
 * @param iterations one value per measurement iteration: JMH's score, or the median of the iteration's samples.
 * @param samples the samples of each iteration if JMH wrote histograms (SampleTime), otherwise empty.
 */
public record ForkData(List<Double> iterations, List<Samples> samples) {
    static ForkData ofValues(final List<Double> iterations) {
        return new ForkData(iterations, List.of());
    }

    static ForkData ofSamples(final List<Samples> samples) {
        return new ForkData(samples.stream().map(s -> s.percentile(50)).toList(), samples);
    }

    /** Returns the samples of all iterations; empty if JMH wrote no histograms. */
    public Samples mergedSamples() {
        return Samples.merge(samples);
    }

    /** Returns the median of the finite iteration values, or NaN if there are none. */
    public double median() {
        return Summary.of(iterations.stream().mapToDouble(Double::doubleValue).toArray())
                .median();
    }

    /** Returns the mean of the finite values of the iterations, or NaN if there are none. */
    public double mean() {
        return iterations.stream()
                .filter(Double::isFinite)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(Double.NaN);
    }
}
