package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.suite.StepMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.HdrHistogram.IntCountsHistogram;

/**
 * Records latency for each step of a rate, and in short bins of its period. All periods of a phase share those. Recording does not
 * allocate. Thread-safe, as {@link SizeClassRecorder} is.
 */
public final class StepRecorder {
    private static final int BINS_PER_PERIOD = 500;
    private static final int MIN_BINS_PER_STEP = 8;
    private static final int MIN_BINS_PER_POINT = 4;

    /** The fewest messages that have a p99. */
    private static final int MIN_MESSAGES_PER_POINT = 100;

    /** A bin has a backlog if its median is this many times the lowest of the period. */
    private static final double BACKLOG_FACTOR = 2;

    private static final long RESOLUTION_NS = 64;
    private static final long MAX_NS = 1L << 38;
    private static final int DIGITS = 2;

    private final OfferedRate rate;
    private final LongSupplier originNs;
    private final long periodNs;
    private final Step[] steps; // in the measured order

    /**
     * The latencies of one step in a phase.
     *
     * @param latencies those of all its messages; a missing one counts as the deadline.
     * @param drainNs see {@link StepMetrics#drainTime}; NaN if it is absent.
     */
    public record StepLatency(StepMetrics metrics, LatencyDistribution latencies, long missingCount, double drainNs) {}

    /** The responses to the messages of a part of the period, whose middle is at the offset. */
    public record Point(long offsetNs, IntCountsHistogram latenciesNs) {}

    /** Creates a recorder, given the source of the time at which the current phase's schedule began. */
    StepRecorder(final OfferedRate rate, final LongSupplier originNs) {
        this.rate = rate;
        this.originNs = originNs;
        this.periodNs = rate.periodNs();
        this.steps = new Step[rate.steps().size()];
        final List<Integer> order = rate.measuredOrder();
        for (int i = 0; i < steps.length; i++) {
            steps[i] = new Step(order.get(i), i == 0 ? 0 : steps[i - 1].endNs);
        }
    }

    /** Records a response. Hot path. */
    synchronized void record(final long intendedNs, final long nowNs) {
        final long offsetNs = Math.floorMod(intendedNs - originNs.getAsLong(), periodNs);
        final Step step = stepAt(offsetNs);
        step.latencies.recordConcurrent(intendedNs, nowNs);
        step.responseCount++;
        step.bins[(int) ((offsetNs - step.startNs) * step.bins.length / (step.endNs - step.startNs))].latenciesNs
                .recordValue(Math.max(0, Math.min(MAX_NS, nowNs - intendedNs)));
    }

    private Step stepAt(final long offsetNs) {
        int i = 0;
        while (offsetNs >= steps[i].endNs) {
            i++;
        }
        return steps[i];
    }

    synchronized void reset() {
        for (final Step step : steps) {
            step.latencies.reset();
            step.responseCount = 0;
            step.scheduledCount = 0;
            for (final Point bin : step.bins) {
                bin.latenciesNs.reset();
            }
        }
    }

    /** Returns p50 and p99 over the period: points of adjacent bins, which depend only on the rate, and so are the same in all forks. */
    public synchronized List<Point> course() {
        final List<Point> points = new ArrayList<>();
        for (final Step step : steps) {
            final int count = (int) Math.max(
                    1,
                    Math.min(
                            (double) step.bins.length / MIN_BINS_PER_POINT,
                            rate.steps().get(step.index).messageCount() / MIN_MESSAGES_PER_POINT));
            for (int i = 0; i < count; i++) {
                final int from = i * step.bins.length / count;
                final int to = (i + 1) * step.bins.length / count;
                final Point point = newPoint((step.bins[from].offsetNs + step.bins[to - 1].offsetNs) / 2);
                for (int bin = from; bin < to; bin++) {
                    point.latenciesNs.add(step.bins[bin].latenciesNs);
                }
                points.add(point);
            }
        }
        points.removeIf(point -> point.latenciesNs.getTotalCount() == 0);
        return points;
    }

    /**
     * Returns the steps that had messages in the phase, and resets their latencies.
     *
     * @param schedule the phase's schedule, restarted.
     * @param scheduledCount the number of messages of the phase if some are missing; otherwise 0.
     */
    synchronized List<StepLatency> drain(
            final SendSchedule schedule, final long scheduledCount, final long deadlineNs) {
        for (long i = 0; i < scheduledCount; i++) {
            stepAt(schedule.nextOffsetNs() % periodNs).scheduledCount++;
        }
        final long unqueuedNs = course().stream()
                .mapToLong(point -> point.latenciesNs.getValueAtPercentile(50))
                .min()
                .orElse(0);
        final List<StepLatency> results = new ArrayList<>();
        for (final Step step : steps) {
            final long missingCount = Math.max(0, step.scheduledCount - step.responseCount);
            if (step.responseCount + missingCount > 0) {
                step.latencies.recordMissing(missingCount, Math.min(1, missingCount), deadlineNs);
                results.add(new StepLatency(
                        new StepMetrics(step.index),
                        step.latencies.drain(),
                        missingCount,
                        rate.fallsAfter(step.index) && step.responseCount > 0
                                ? drainNs(step, unqueuedNs)
                                : Double.NaN));
            }
        }
        return results;
    }

    /** The backlog lasts until the last message that has met it leaves the queue. */
    private double drainNs(final Step surge, final long unqueuedNs) {
        long drainedNs = 0;
        for (final Step step : steps) {
            for (final Point bin : step.bins) {
                final long medianNs = bin.latenciesNs.getValueAtPercentile(50);
                if (medianNs > BACKLOG_FACTOR * unqueuedNs) {
                    drainedNs = bin.offsetNs + medianNs - unqueuedNs;
                } else if (bin.latenciesNs.getTotalCount() > 0 && bin.offsetNs > surge.endNs) {
                    return Math.max(0, drainedNs - surge.endNs);
                }
            }
        }
        return drainedNs < periodNs ? Math.max(0, drainedNs - surge.endNs) : Double.NaN;
    }

    private static Point newPoint(final long offsetNs) {
        return new Point(offsetNs, new IntCountsHistogram(RESOLUTION_NS, MAX_NS, DIGITS));
    }

    /** Guarded by the recorder. */
    private final class Step {
        private final int index;
        private final long startNs;
        private final long endNs;
        private final Point[] bins;
        private final LatencyRecorder latencies = LatencyRecorder.withEpisodes();
        private long responseCount;
        private long scheduledCount;

        Step(final int index, final long startNs) {
            final long durationNs = rate.steps().get(index).durationNs();
            this.index = index;
            this.startNs = startNs;
            this.endNs = startNs + durationNs;
            this.bins = new Point[(int) Math.max(MIN_BINS_PER_STEP, BINS_PER_PERIOD * durationNs / periodNs)];
            for (int i = 0; i < bins.length; i++) {
                bins[i] = newPoint(startNs + (2L * i + 1) * durationNs / (2L * bins.length));
            }
        }
    }
}
