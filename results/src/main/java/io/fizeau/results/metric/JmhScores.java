package io.fizeau.results.metric;

import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhPolicy;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import java.util.DoubleSummaryStatistics;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Reads the secondary results that Fizeau did not produce, such as those of JMH's profilers, so that a row has JMH's score. If
 * its forks are in several files, as in a run folder, it has the mean of their scores. Stateless.
 */
final class JmhScores {
    private JmhScores() {}

    /** Returns whether a secondary result has only a score, as that of an external profiler does. */
    static boolean lacksRawData(final Row row, final String label) {
        return row.successfulForks().stream()
                .limit(1)
                .flatMap(fork -> fork.result().flatMap(result -> result.secondary(label)).stream())
                .anyMatch(secondary -> values(secondary.forks()).getCount() == 0);
    }

    /** Declares the metric of a secondary result that the given JMH result has. */
    static Metric declare(final JmhResult result, final String label) {
        final JmhMetric secondary = result.secondary(label).orElseThrow();
        final JmhPolicy policy =
                result.primary().forks().size() > 1 ? policy(result, secondary).orElse(JmhPolicy.AVG) : JmhPolicy.AVG;
        return Metric.descriptive(label, secondary.unit())
                .withAggregation(
                        switch (policy) {
                            case AVG, MIN -> Aggregation.MEAN;
                            case SUM -> Aggregation.SUM;
                            case MAX -> Aggregation.MAX;
                        });
    }

    /** Returns a reader, which is not thread-safe. Each fork has the score itself if the raw data do not show its own part. */
    static ForkMetric reader(final String label) {
        final IdentityHashMap<JmhMetric, Optional<JmhPolicy>> policies = new IdentityHashMap<>();
        return fork -> fork.result()
                .flatMap(result -> result.secondary(label)
                        .map(secondary -> policies.computeIfAbsent(secondary, any -> policy(result, secondary))
                                .filter(policy -> policy != JmhPolicy.MIN)
                                .map(policy -> valueIn(fork, label, policy))
                                .orElse(secondary.score())))
                .orElse(Double.NaN);
    }

    private static double valueIn(final ForkResult fork, final String label, final JmhPolicy policy) {
        return policy.apply(values(fork.secondary(label).stream().toList()), fork.iterationCount());
    }

    private static Optional<JmhPolicy> policy(final JmhResult result, final JmhMetric secondary) {
        return JmhPolicy.of(
                secondary.score(),
                values(secondary.forks()),
                values(result.primary().forks()).getCount());
    }

    private static DoubleSummaryStatistics values(final List<ForkData> forks) {
        return forks.stream()
                .flatMap(fork -> fork.iterations().stream())
                .mapToDouble(Double::doubleValue)
                .summaryStatistics();
    }
}
