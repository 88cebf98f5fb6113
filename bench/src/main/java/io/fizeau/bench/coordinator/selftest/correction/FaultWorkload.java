package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.coordinator.selftest.fault.FaultAction;
import io.fizeau.bench.coordinator.selftest.fault.FaultLocation;
import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.HistogramIterationValue;

/**
 * A workload with an injected fault, for which the p99 in the absence of host stalls is known. Immutable.
 *
 * @param faultName the fault's name.
 * @param action how the sender is delayed.
 * @param pauseUs the duration of a spin or sleep.
 * @param pauseEvery the number of sends per pause; 0 for no pauses. For {@link FaultAction#TIMER}, the period is the
 *     time that this many sends take at the offered rate.
 * @param dropEvery the number of received messages per dropped message; 0 for no loss.
 * @param location the side that injects the fault.
 * @param isOpenLoop whether messages are sent at a constant rate instead of one at a time.
 */
public record FaultWorkload(
        String faultName,
        FaultAction action,
        int pauseUs,
        int pauseEvery,
        int dropEvery,
        FaultLocation location,
        boolean isOpenLoop) {
    private static final int RATE_PER_SECOND = 2_000;
    private static final long SEND_INTERVAL_NS = 1_000_000_000L / RATE_PER_SECOND;
    private static final Duration DEADLINE = Duration.ofMillis(200);

    /** The source of an expected p99. None of the sources depends on stall detection. */
    enum ExpectedP99Source {
        /** The configured pause or deadline. */
        MODEL,
        /** The pause durations that {@code FaultLayer} recorded in an iteration without CPU contention. */
        PAUSES,
        /** The raw p99 of an iteration without CPU contention. Host stalls in that iteration inflate it. */
        BASELINE
    }

    /** Returns a name such as {@code spin-1ms/client/open}. */
    public String name() {
        return faultName + '/' + label(location) + (isOpenLoop ? "/open" : "/closed");
    }

    /** Returns the transport's spec string, which requires the {@link FaultPlugin}. */
    public String transportSpec() {
        return (dropEvery == 0 ? "tcp-nio" : "udp") + "+fault?action=" + label(action) + "&in="
                + label(location) + "&us=" + pauseUs
                + (action == FaultAction.TIMER
                        ? "&periodUs=" + pauseEvery * SEND_INTERVAL_NS / 1_000
                        : "&every=" + pauseEvery)
                + "&dropEvery=" + dropEvery;
    }

    /** Returns the benchmark parameters for an open loop, each as {@code name=value}. */
    public String[] openLoopParams() {
        return new String[] {
            "transport=" + transportSpec(),
            "rate=" + RATE_PER_SECOND,
            "arrivals=constant",
            "deadline=" + DEADLINE.toMillis() + "ms"
        };
    }

    ExpectedP99Source expectedP99Source() {
        if (isSpinning() || lossPercent() > 1) {
            return ExpectedP99Source.MODEL;
        }
        return pauseEvery > 0 ? ExpectedP99Source.PAUSES : ExpectedP99Source.BASELINE;
    }

    /**
     * Returns the expected p99, given the raw latencies and the logged pauses of an iteration without CPU contention.
     */
    double expectedP99Ns(final LatencyDistribution baseline, final LatencyDistribution pauses) {
        if (lossPercent() > 1) {
            return DEADLINE.toNanos();
        }
        if (expectedP99Source() == ExpectedP99Source.BASELINE) {
            return baseline.percentileNs(99);
        }
        final LatencyRecorder delays = LatencyRecorder.withoutEpisodes();
        for (final HistogramIterationValue pause : pauses.histogram().recordedValues()) {
            for (long i = 0; i < pause.getCountAtValueIteratedTo(); i++) {
                recordPausePeriod(isSpinning() ? pauseUs * 1_000L : pause.getValueIteratedTo(), delays);
            }
        }
        // Lost messages occupy the top of the distribution, so the percentile is shifted by the loss rate.
        return (double) baseline.percentileNs(50) + delays.drain().percentileNs(99 + lossPercent());
    }

    /** Returns whether p99 depends only on host noise. A baseline iteration then gives only an upper bound. */
    boolean isP99AtNoiseFloor() {
        return action == FaultAction.NONE && expectedP99Source() == ExpectedP99Source.BASELINE;
    }

    /**
     * Records the delays of the messages from one pause to the next. In an open loop, each message waits one send
     * interval less than its predecessor.
     */
    private void recordPausePeriod(final long pauseNs, final LatencyRecorder delays) {
        delays.record(pauseNs);
        for (int i = 1; i < pauseEvery; i++) {
            delays.record(isOpenLoop ? Math.max(0, pauseNs - i * SEND_INTERVAL_NS) : 0);
        }
    }

    private boolean isSpinning() {
        return action == FaultAction.SPIN || action == FaultAction.TIMER;
    }

    private double lossPercent() {
        return dropEvery == 0 ? 0 : 100.0 / dropEvery;
    }

    static String label(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
