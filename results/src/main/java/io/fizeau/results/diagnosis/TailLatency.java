package io.fizeau.results.diagnosis;

import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The percentile above the median that a diagnosis has to explain. Immutable.
 *
 * @param name the ID of its metric.
 * @param valueNs the value that the row prints; NaN if there is none.
 * @param fraction the fraction of the messages that lie beyond it. The maximum counts as one message.
 * @param scheduleLagNs the same percentile of the schedule lag; NaN in a closed loop.
 * @param forks the forks whose messages it covers.
 */
record TailLatency(String name, double valueNs, double fraction, double scheduleLagNs, List<ForkResult> forks) {
    /** Stands for any other metric. */
    static final TailLatency NONE = new TailLatency("", Double.NaN, Double.NaN, Double.NaN, List.of());

    static TailLatency of(final Row row, final Metric metric) {
        final String id = metric.id();
        final double percent = Metrics.percentOf(id);
        if (!(percent > 50)) {
            return NONE;
        }
        final Metric lag = Metrics.percentile("scheduleLag:" + id.substring(id.lastIndexOf(':') + 1));
        return new TailLatency(
                id,
                RowMetrics.value(row, metric).value(),
                percent < 100 ? (100 - percent) / 100 : 1.0 / Math.max(1, messageCount(row.successfulForks())),
                RowMetrics.value(row, lag).value(),
                row.successfulForks());
    }

    /**
     * Returns the tail that raises a row's mean above its median: the latency from which the messages have half of the total excess
     * over the median. Absent without histograms.
     */
    static TailLatency ofMean(final Row row, final double medianNs) {
        final Samples all = Samples.merge(samples(row.successfulForks()));
        final NavigableMap<Double, Double> latencyByExcessNs = new TreeMap<>();
        all.forEach((latencyNs, count) -> {
            if (latencyNs > medianNs) {
                final double earlierNs = latencyByExcessNs.isEmpty() ? 0 : latencyByExcessNs.lastKey();
                latencyByExcessNs.put(earlierNs + count * (latencyNs - medianNs), latencyNs);
            }
        });
        if (latencyByExcessNs.isEmpty()) {
            return NONE;
        }
        final double valueNs = latencyByExcessNs
                .tailMap(latencyByExcessNs.lastKey() / 2, true)
                .values()
                .iterator()
                .next();
        // Of the messages with exactly that latency, half count as slower.
        final double slowerCount = (all.countAbove(valueNs) + all.countAbove(Math.nextDown(valueNs))) / 2.0;
        return new TailLatency(
                Metrics.MEAN.id(), valueNs, slowerCount / all.count(), Double.NaN, row.successfulForks());
    }

    boolean isPresent() {
        return valueNs > 0;
    }

    /** Returns whether the percentile is only the deadline of missing messages in most forks. */
    boolean isCensored() {
        final String percentile = name.substring(name.lastIndexOf(':') + 1);
        return !name.equals(Metrics.MEAN.id())
                && 2
                                * forks.stream()
                                        .filter(fork -> OpenLoopMetrics.isCensored(fork, percentile))
                                        .count()
                        > forks.size();
    }

    /** Returns the fraction of the messages that took longer than a latency below this percentile. */
    double fractionAbove(final double latencyNs) {
        final long count =
                samples().stream().mapToLong(fork -> fork.countAbove(latencyNs)).sum();
        return Math.max(fraction, (double) count / Math.max(1, messageCount()));
    }

    long messageCount() {
        return messageCount(forks);
    }

    private static long messageCount(final List<ForkResult> forks) {
        return samples(forks).stream().mapToLong(Samples::count).sum();
    }

    /** Returns the latencies of each fork's messages. */
    List<Samples> samples() {
        return samples(forks);
    }

    private static List<Samples> samples(final List<ForkResult> forks) {
        return forks.stream()
                .map(ForkResult::latencies)
                .map(latencies -> latencies.samples(latencies.logs().containsKey("response") ? "response" : "service"))
                .toList();
    }

    /** Summarises the durations of the disturbances of a kind that lasted longer than a limit. */
    LongSummaryStatistics disturbances(final DisturbanceKind kind, final double minNs) {
        return forks.stream()
                .flatMap(fork -> fork.latencies().disturbancesNs(kind).stream())
                .mapToLong(Long::longValue)
                .filter(durationNs -> durationNs > minNs)
                .summaryStatistics();
    }

    /** Returns the host's part of the stalled time, from 0 to 1. */
    double hostFractionOfStalls() {
        return forks.stream()
                        .mapToDouble(HostStalls::fraction)
                        .filter(Double::isFinite)
                        .sum()
                / forks.stream()
                        .mapToDouble(RecordedStalls::fraction)
                        .filter(Double::isFinite)
                        .sum();
    }
}
