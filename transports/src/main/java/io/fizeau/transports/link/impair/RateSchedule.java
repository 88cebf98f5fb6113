package io.fizeau.transports.link.impair;

import io.fizeau.core.settings.Quantity;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The capacity of a bottleneck over time: a constant rate, steps, or the delivery opportunities of a trace. It repeats with its
 * period, in both directions of time. Two schedules are equal if their texts are. Immutable.
 */
public final class RateSchedule {
    /** The bytes of a full Ethernet frame without its checksum, which one opportunity of a trace delivers. */
    public static final int FRAME_BYTES = 1514;

    private static final long NS_PER_SECOND = 1_000_000_000L;

    /** A trace delivers in instants, so its peak rate is a mean over this time. */
    private static final long PEAK_WINDOW_NS = 250_000_000;

    /** TCP's shortest retransmission timeout on Linux. */
    private static final long MIN_OUTAGE_NS = 200_000_000;

    private final String text;

    // The corners of the cumulative capacity in one period, from (0, 0). Both arrays ascend, but not strictly.
    private final long[] timesNs;
    private final double[] bytes;

    private final long periodNs;
    private final double periodBytes;
    private final long peakBitsPerSecond;
    private final boolean isConstant;

    /** One rate of a schedule, which may be 0, and its positive duration. */
    record Step(long bitsPerSecond, long durationNs) {}

    private RateSchedule(final String text, final long[] timesNs, final double[] bytes, final List<Step> steps) {
        this.text = text;
        this.timesNs = timesNs;
        this.bytes = bytes;
        this.periodNs = timesNs[timesNs.length - 1];
        this.periodBytes = bytes[bytes.length - 1];
        this.isConstant = steps.size() == 1;
        this.peakBitsPerSecond =
                steps.stream().mapToLong(Step::bitsPerSecond).max().orElseGet(this::peakOfTrace);
    }

    /** Returns a constant, positive rate. */
    public static RateSchedule constant(final long bitsPerSecond) {
        return of(Quantity.BIT_RATE.format(bitsPerSecond), List.of(new Step(bitsPerSecond, NS_PER_SECOND)));
    }

    /** Returns steps, of which at least one has a rate. */
    static RateSchedule ofSteps(final List<Step> steps) {
        return steps.stream().map(Step::bitsPerSecond).distinct().count() == 1
                ? constant(steps.get(0).bitsPerSecond())
                : of(
                        steps.stream()
                                .map(step -> (step.bitsPerSecond() == 0
                                                ? "0bit"
                                                : Quantity.BIT_RATE.format(step.bitsPerSecond()))
                                        + '/'
                                        + Quantity.DURATION.format(step.durationNs()))
                                .collect(Collectors.joining(";")),
                        steps);
    }

    private static RateSchedule of(final String text, final List<Step> steps) {
        final long[] timesNs = new long[steps.size() + 1];
        final double[] bytes = new double[steps.size() + 1];
        for (int i = 0; i < steps.size(); i++) {
            timesNs[i + 1] = timesNs[i] + steps.get(i).durationNs();
            bytes[i + 1] = bytes[i]
                    + (double) steps.get(i).bitsPerSecond() * steps.get(i).durationNs() / Byte.SIZE / NS_PER_SECOND;
        }
        return new RateSchedule(text, timesNs, bytes, steps);
    }

    /** Returns a trace, given the ascending times of its opportunities. The last one is positive, and is the period. */
    static RateSchedule ofTrace(final String text, final int[] timesMs) {
        final int cornerCount = 1 + 2 * (int) Arrays.stream(timesMs).distinct().count();
        final long[] timesNs = new long[cornerCount];
        final double[] bytes = new double[cornerCount];
        int corner = 0;
        for (int i = 0; i < timesMs.length; i++) {
            if (i == 0 || timesMs[i] != timesMs[i - 1]) {
                corner += 2;
                Arrays.fill(timesNs, corner - 1, corner + 1, TimeUnit.MILLISECONDS.toNanos(timesMs[i]));
                bytes[corner - 1] = (double) i * FRAME_BYTES;
            }
            bytes[corner] = (i + 1.0) * FRAME_BYTES;
        }
        return new RateSchedule(text, timesNs, bytes, List.of());
    }

    private long peakOfTrace() {
        final double windowBytes = Arrays.stream(timesNs)
                .mapToDouble(ns -> bytesBefore(ns + PEAK_WINDOW_NS) - bytesBefore(ns))
                .max()
                .orElseThrow();
        return Math.max(meanBitsPerSecond(), Math.round(windowBytes * Byte.SIZE * NS_PER_SECOND / PEAK_WINDOW_NS));
    }

    /** Returns the value of the parameter {@code rate}. */
    public String text() {
        return text;
    }

    /** Returns whether the rate never changes. */
    public boolean isConstant() {
        return isConstant;
    }

    /** Returns the time after which a changing rate repeats. */
    public long periodNs() {
        return periodNs;
    }

    /** Returns the mean rate of a period, at least 1. */
    public long meanBitsPerSecond() {
        return isConstant
                ? peakBitsPerSecond
                : Math.max(1, Math.round(periodBytes * Byte.SIZE * NS_PER_SECOND / periodNs));
    }

    /** Returns the rate of the fastest step, or of the fastest quarter of a second in a trace. */
    public long peakBitsPerSecond() {
        return peakBitsPerSecond;
    }

    /** Returns the capacity from time 0 until just before a time, which may be negative. Does not allocate. */
    public double bytesBefore(final long timeNs) {
        final long periods = Math.floorDiv(timeNs - 1, periodNs);
        final long restNs = timeNs - periods * periodNs;
        int low = 0;
        int high = timesNs.length - 1;
        while (high - low > 1) {
            final int middle = (low + high) >>> 1;
            if (timesNs[middle] < restNs) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return periods * periodBytes
                + bytes[low]
                + (bytes[high] - bytes[low]) * (restNs - timesNs[low]) / (timesNs[high] - timesNs[low]);
    }

    /** Returns the earliest time at which the capacity since time 0 reaches some bytes. Does not allocate. */
    public long timeOfNs(final double totalBytes) {
        final long periods = (long) Math.ceil(totalBytes / periodBytes) - 1;
        final double restBytes = Math.max(Double.MIN_NORMAL, Math.min(periodBytes, totalBytes - periods * periodBytes));
        int low = 0;
        int high = bytes.length - 1;
        while (high - low > 1) {
            final int middle = (low + high) >>> 1;
            if (bytes[middle] < restBytes) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return periods * periodNs
                + timesNs[low]
                + Math.round((restBytes - bytes[low]) / (bytes[high] - bytes[low]) * (timesNs[high] - timesNs[low]));
    }

    /** Returns the time in which a backlog that exists just after a time is delivered. */
    public long drainNs(final long timeNs, final double backlogBytes) {
        return timeOfNs(bytesBefore(timeNs + 1) + backlogBytes) - timeNs;
    }

    /** Returns the longest time in which a changing rate delivers no full frame; 0 for a constant one. */
    public long longestOutageNs() {
        return isConstant
                ? 0
                : Arrays.stream(timesNs)
                        .map(ns -> drainNs(ns, FRAME_BYTES))
                        .max()
                        .orElseThrow();
    }

    /**
     * Returns the first time, from a given one, at which a flow is active whatever its transport. After an outage, a timeout that
     * doubles may last as long again. Returns the given time if there is no such time.
     */
    public long activeTimeNs(final long fromNs) {
        long activeNs = fromNs;
        for (long period = Math.floorDiv(fromNs, periodNs) - 2;
                period <= Math.floorDiv(fromNs, periodNs) + 1;
                period++) {
            for (final long cornerNs : timesNs) {
                final long startNs = period * periodNs + cornerNs;
                final long outageNs = drainNs(startNs, FRAME_BYTES);
                if (outageNs >= MIN_OUTAGE_NS && startNs <= activeNs) {
                    activeNs = Math.max(activeNs, startNs + 2 * outageNs);
                }
            }
        }
        return activeNs - fromNs < periodNs ? activeNs : fromNs;
    }

    /**
     * Returns the delays of a steady flow in an unbounded queue that is empty at the start, for the middles of equal steps of time.
     *
     * @param startNs the time within the schedule at which the flow starts.
     */
    public double[] delaysNs(final double bitsPerSecond, final long startNs, final long stepNs, final int steps) {
        final double halfStepBytes = bitsPerSecond * stepNs / 2 / Byte.SIZE / NS_PER_SECOND;
        final double[] delaysNs = new double[steps];
        double position = bytesBefore(startNs);
        for (int step = 0; step < steps; step++) {
            final long timeNs = startNs + step * stepNs + stepNs / 2;
            position = Math.max(position + halfStepBytes, bytesBefore(timeNs));
            delaysNs[step] = Math.max(0, timeOfNs(position + 1) - timeNs);
            position = Math.max(position + halfStepBytes, bytesBefore(timeNs + stepNs / 2));
        }
        return delaysNs;
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof RateSchedule schedule && text.equals(schedule.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
