package io.fizeau.results.run;

import io.fizeau.results.stats.Summary;
import io.fizeau.results.stats.TwoWayFit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Accessors for the data of a time-sliced fork. The forks of a slice group run interleaved, and each JMH iteration is
 * one slice. A cycle runs one slice of each fork, so slices with the same index belong to the same cycle. The secondary
 * results are in nanoseconds, and 0 if unknown. Stateless.
 */
public final class Slices {
    /** The secondary result with the duration of a slice. */
    public static final String DURATION = "slice:duration";

    /** The secondary result with the median latency of a slice. */
    public static final String MEDIAN = "slice:median";

    /** The secondary result with the time from the end of the group's previous slice to the start of a slice's lead-in. */
    public static final String BOUNDARY = "slice:boundary";

    /** The note that identifies the forks that ran together. */
    public static final String GROUP_NOTE = "sliceGroup";

    /** The note that records why a fork ran unsliced although time slicing was requested. */
    public static final String UNSLICED_NOTE = "unsliced";

    /** The note of a fork that failed because slicing would distort its results. */
    public static final String DISTORTION_NOTE = "sliceDistortion";

    private Slices() {}

    /** Returns whether a fork was time-sliced. */
    public static boolean isSliced(final ForkResult fork) {
        return fork.secondary(DURATION).isPresent();
    }

    /** Returns a secondary result for each slice; empty if the fork was not sliced. */
    public static double[] values(final ForkResult fork, final String label) {
        return fork.secondary(label).stream()
                .flatMap(data -> data.iterations().stream())
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /**
     * Returns the number of intervals in a fork's histogram logs. An unsliced fork logs one interval per iteration. A
     * time-sliced fork logs one interval for many iterations and reports the client's CPU time once per interval.
     */
    static int loggedIntervalCount(final JmhResult result) {
        final JmhMetric intervals = result.secondary(DURATION)
                .flatMap(sliced -> result.secondary("client:cpu.norm"))
                .orElse(result.primary());
        return intervals.forks().isEmpty()
                ? 0
                : intervals.forks().get(0).iterations().size();
    }

    private static List<Object> groupKey(final ForkResult fork) {
        return List.of(fork.entry().round(), fork.entry().key().benchmark(), fork.note(GROUP_NOTE));
    }

    /** Returns the forks in the same order, with {@link ForkResult#slicedMedianNs()} set where a group has slice medians. */
    static List<ForkResult> withFittedMedians(final List<ForkResult> forks) {
        final Map<ForkEntry, Double> fittedMedians = new HashMap<>();
        forks.stream()
                .filter(fork -> !fork.note(GROUP_NOTE).isEmpty() && hasMedians(fork))
                .collect(Collectors.groupingBy(fork -> List.of(groupKey(fork), values(fork, MEDIAN).length)))
                .values()
                .stream()
                .filter(group -> group.size() > 1)
                .forEach(group -> {
                    final double[][] medians =
                            group.stream().map(fork -> values(fork, MEDIAN)).toArray(double[][]::new);
                    final double[] fit = TwoWayFit.rowValues(medians);
                    for (int i = 0; i < fit.length; i++) {
                        final Summary forkSummary = Summary.of(medians[i]);
                        fittedMedians.put(
                                group.get(i).entry(), Math.max(forkSummary.min(), Math.min(forkSummary.max(), fit[i])));
                    }
                });
        return fittedMedians.isEmpty()
                ? forks
                : forks.stream()
                        .map(fork -> fork.withSlicedMedian(fittedMedians.getOrDefault(fork.entry(), Double.NaN)))
                        .toList();
    }

    private static boolean hasMedians(final ForkResult fork) {
        final double[] medians = values(fork, MEDIAN);
        return medians.length > 0 && Arrays.stream(medians).allMatch(ns -> ns > 0 && Double.isFinite(ns));
    }
}
