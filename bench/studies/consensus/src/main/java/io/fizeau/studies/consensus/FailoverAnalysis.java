package io.fizeau.studies.consensus;

import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.results.suite.EventTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.openjdk.jmh.results.AggregationPolicy;

/** Derives the failover metrics from what the client saw. Not thread-safe. */
final class FailoverAnalysis {
    private static final int COMMAND_TIMEOUTS = 5;
    private static final int LEAD_TIMEOUTS = 1;
    private static final int TRAIL_TIMEOUTS = 4;
    private static final int BINS_PER_TIMEOUT = 4;
    private static final int MAX_BINS = 120;

    private final long electionTimeoutNs;
    private final long faultNs;
    private final long binNs;
    private final List<FaultRecord> faults = new ArrayList<>();
    private final int binCount;

    FailoverAnalysis(final long electionTimeoutNs, final long faultNs) {
        this.electionTimeoutNs = electionTimeoutNs;
        this.faultNs = faultNs;
        final long spanNs = leadTimeNs() + faultNs + trailTimeNs();
        this.binNs = Math.max(electionTimeoutNs / BINS_PER_TIMEOUT, spanNs / MAX_BINS);
        this.binCount = (int) (spanNs / binNs);
    }

    /** Returns the latency up to which a command counts as available. It excludes every command that waits for an election. */
    long deadlineNs() {
        return electionTimeoutNs / 2;
    }

    /** Returns the time after its intended send time at which a command fails with a timeout. */
    long commandTimeoutNs() {
        return COMMAND_TIMEOUTS * electionTimeoutNs;
    }

    /** Returns the time that the timeline shows before a fault. */
    long leadTimeNs() {
        return LEAD_TIMEOUTS * electionTimeoutNs;
    }

    /** Returns the time that the timeline shows after a fault. */
    long trailTimeNs() {
        return TRAIL_TIMEOUTS * electionTimeoutNs;
    }

    void add(final FaultRecord fault) {
        faults.add(fault);
    }

    /**
     * Returns the metrics of the faults since the last call. Times are medians over these faults.
     *
     * @param onOutlastedFault runs if the client got no response in the second half of a fault.
     */
    IterationMetrics finishIteration(final List<ClientOperation> operations, final Runnable onOutlastedFault) {
        final LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        operations.forEach(
                operation -> recorder.recordMessage(operation.intendedNs, operation.intendedNs + latencyNs(operation)));
        final long[] responsesNs = operations.stream()
                .filter(operation -> operation.hasReturned)
                .mapToLong(operation -> operation.returnNs)
                .sorted()
                .toArray();
        final double[] gapsNs = faults.stream()
                .mapToDouble(fault -> longestGapNs(responsesNs, fault))
                .toArray();
        final long outlastedCount =
                faults.stream().filter(fault -> isOutlasted(responsesNs, fault)).count();
        if (outlastedCount > 0) {
            onOutlastedFault.run();
        }
        final List<SecondaryMetric> metrics = List.of(
                SecondaryMetric.mean(ClusterMetrics.UNAVAILABILITY, median(DoubleStream.of(gapsNs))),
                new SecondaryMetric(
                        ClusterMetrics.MAX_UNAVAILABILITY.id(),
                        DoubleStream.of(gapsNs).max().orElse(Double.NaN),
                        ClusterMetrics.MAX_UNAVAILABILITY.unit(),
                        AggregationPolicy.MAX),
                SecondaryMetric.mean(
                        ClusterMetrics.AVAILABILITY,
                        faults.stream()
                                .mapToDouble(fault -> availability(operations, fault))
                                .average()
                                .orElse(Double.NaN)),
                SecondaryMetric.mean(
                        ClusterMetrics.CATCH_UP,
                        median(faults.stream()
                                .mapToDouble(fault ->
                                        fault.caughtUpNs() - fault.interval().endNs()))),
                SecondaryMetric.mean(
                        ClusterMetrics.RESTART,
                        median(faults.stream()
                                .filter(fault -> fault.restartCount() > 0)
                                .mapToDouble(fault -> Math.max(
                                        0, fault.readyNs() - fault.interval().endNs())))),
                SecondaryMetric.count(ClusterMetrics.TIMEOUTS.id(), (double) (operations.size() - responsesNs.length)),
                SecondaryMetric.mean(ClusterMetrics.FAULT_TIME, (double) faultNs),
                SecondaryMetric.count(ClusterMetrics.OUTLASTED_FAULTS.id(), (double) outlastedCount),
                SecondaryMetric.count(ClusterMetrics.CHECKED_COMMANDS.id(), operations.size()),
                SecondaryMetric.count(ClusterMetrics.FAULTS.id(), faults.size()));
        final IterationMetrics result = IterationMetrics.ofClosedLoop(recorder.drain(), metrics)
                .with(timeline(operations))
                .withoutWarmUpCheck(); // a fault always runs cold code
        faults.clear();
        return result;
    }

    private long latencyNs(final ClientOperation operation) {
        return operation.hasReturned ? operation.returnNs - operation.intendedNs : commandTimeoutNs();
    }

    /** Returns the longest interval without a response that overlaps the fault or the recovery from it. */
    private static long longestGapNs(final long[] responsesNs, final FaultRecord fault) {
        long longestNs = 0;
        for (int i = 1; i < responsesNs.length && responsesNs[i - 1] < fault.recoveredNs(); i++) {
            if (responsesNs[i] > fault.injectedNs()) {
                longestNs = Math.max(longestNs, responsesNs[i] - responsesNs[i - 1]);
            }
        }
        return longestNs;
    }

    /** Returns whether the client got no response in the second half of the fault. */
    private static boolean isOutlasted(final long[] responsesNs, final FaultRecord fault) {
        final long endNs = fault.interval().endNs();
        final long middleNs = endNs - (endNs - fault.interval().startNs()) / 2;
        return LongStream.of(responsesNs).noneMatch(timeNs -> timeNs >= middleNs && timeNs <= endNs);
    }

    private double availability(final List<ClientOperation> operations, final FaultRecord fault) {
        return operations.stream()
                .filter(operation -> operation.intendedNs >= fault.interval().startNs()
                        && operation.intendedNs < fault.interval().endNs())
                .mapToInt(operation -> latencyNs(operation) <= deadlineNs() ? 1 : 0)
                .average()
                .orElse(0);
    }

    /** Returns the availability by intended send time, over all faults. A bin without commands has no value. */
    private List<SecondaryMetric> timeline(final List<ClientOperation> operations) {
        final double[] scheduled = new double[binCount];
        final double[] onTime = new double[binCount];
        for (final FaultRecord fault : faults) {
            for (final ClientOperation operation : operations) {
                final long bin =
                        Math.floorDiv(operation.intendedNs - fault.interval().startNs() + leadTimeNs(), binNs);
                if (bin >= 0 && bin < binCount) {
                    scheduled[(int) bin]++;
                    onTime[(int) bin] += latencyNs(operation) <= deadlineNs() ? 1 : 0;
                }
            }
        }
        return IntStream.range(0, binCount)
                .mapToObj(bin -> SecondaryMetric.mean(
                        EventTimeline.pointId(bin * binNs + binNs / 2 - leadTimeNs()),
                        onTime[bin] / scheduled[bin],
                        ClusterMetrics.AVAILABILITY.unit()))
                .toList();
    }

    private static double median(final DoubleStream values) {
        final double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
