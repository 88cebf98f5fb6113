package io.fizeau.transports.arq.selective;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.arq.stream.RttEstimator;

/**
 * CUBIC per RFC 9438 with C = 0.4, beta = 0.7, fast convergence and the slow start of RFC 9002 (no HyStart++). Where
 * the RFC leaves a choice:
 *
 * <ul>
 *   <li>A reduction is based on cwnd rather than flight size, as in RFC 9002. Section 4.6 allows this because cwnd does
 *       not grow while the sender is application-limited.
 *   <li>The increase per ACK is proportional to the acknowledged bytes, so one window of ACKs reaches the target.
 *   <li>A congestion avoidance stage starts at the first ACK after recovery that grows the window. Its time t excludes
 *       application-limited and idle periods (section 5.8).
 *   <li>A reduction whose losses all prove spurious is undone unless the window has already regrown (section 4.9.2).
 * </ul>
 *
 * <p>Not thread-safe; allocation-free.
 */
final class Cubic implements CongestionControl {
    private final WindowLimits limits;
    private final RecoveryPeriod recoveryPeriod = new RecoveryPeriod();
    private final ActiveTime activeTime = new ActiveTime();
    private final CubicState state;
    private final CubicState stateBeforeReduction;

    /**
     * Starts at the initial window of RFC 9002, {@code min(10 datagrams, max(2 datagrams, 14720 bytes))}, limited by
     * the cap.
     *
     * @param maxDatagramBytes the maximum datagram size, 1 to 65535.
     * @param maxWindowBytes the window cap, at least two datagrams.
     * @throws TransportException if a value is out of range.
     */
    Cubic(final int maxDatagramBytes, final long maxWindowBytes) {
        limits = WindowLimits.of(maxDatagramBytes, maxWindowBytes);
        state = new CubicState(maxDatagramBytes, limits.initialBytes());
        stateBeforeReduction = new CubicState(maxDatagramBytes, limits.initialBytes());
    }

    @Override
    public long windowBytes() {
        return (long) state.cwnd;
    }

    @Override
    public void onSent(final long nowNs, final int bytes, final long bytesInFlight) {
        if (bytesInFlight <= bytes) {
            activeTime.onIdle(nowNs);
        }
    }

    @Override
    public void onAcknowledged(
            final long nowNs,
            final int bytes,
            final long sentNs,
            final boolean isWindowLimited,
            final RttEstimator rtt) {
        if (!isWindowLimited) {
            activeTime.onIdle(nowNs);
            return;
        }
        activeTime.onWindowLimited(nowNs);
        if (recoveryPeriod.covers(sentNs)) {
            return;
        }
        if (isInSlowStart()) {
            state.cwnd += bytes;
        } else {
            state.onCongestionAvoidanceAck(bytes, activeTime.totalNs(), rtt.smoothedNs());
        }
        state.cwnd = Math.min(state.cwnd, (double) limits.maxBytes());
    }

    @Override
    public void onLost(final long nowNs, final long bytes, final long latestSentNs) {
        if (recoveryPeriod.onLost(nowNs, bytes, latestSentNs)) {
            stateBeforeReduction.copyFrom(state);
            state.reduce(limits.minBytes());
        }
    }

    @Override
    public void onPersistentCongestion(final long nowNs) {
        recoveryPeriod.end();
        state.onPersistentCongestion(limits.minBytes());
    }

    @Override
    public void onSpuriousLoss(final long nowNs, final long bytes, final long latestSentNs) {
        if (recoveryPeriod.onSpuriousLoss(bytes, latestSentNs) && state.cwnd < stateBeforeReduction.cwnd) {
            state.copyFrom(stateBeforeReduction);
        }
    }

    @Override
    public long slowStartThresholdBytes() {
        return state.ssthresh;
    }

    /**
     * The total time for which the sender was cwnd-limited. The cubic function uses this clock so that it does not
     * advance while the sender is application-limited (RFC 9438 sections 4.2 and 5.8).
     */
    private static final class ActiveTime {
        private boolean hasLastEvent;
        private long lastEventNs;
        private long activeNs;

        /** Adds the time since the previous event to the total. */
        void onWindowLimited(final long nowNs) {
            if (hasLastEvent && nowNs - lastEventNs > 0) {
                activeNs += nowNs - lastEventNs;
            }
            onIdle(nowNs);
        }

        /** Excludes the time since the previous event from the total. */
        void onIdle(final long nowNs) {
            hasLastEvent = true;
            lastEventNs = nowNs;
        }

        long totalNs() {
            return activeNs;
        }
    }

    /** The state variables of RFC 9438 section 4.1.2. Windows are in fractional bytes. */
    private static final class CubicState {
        static final double BETA = 0.7;

        private static final double C = 0.4;
        private static final double RENO_ALPHA = 3 * (1 - BETA) / (1 + BETA);
        private static final double MAX_GROWTH = 1.5;
        private static final double NS_PER_SECOND = 1e9;

        private final int datagramBytes;

        double cwnd;
        long ssthresh = Long.MAX_VALUE;
        /** The window before the last reduction. */
        private double cwndPrior;
        /** The window at the plateau of the cubic function. */
        private double wMax;
        /** Seconds from the start of the epoch to the plateau. */
        private double k;
        /** The active time at the start of the epoch (t_epoch). */
        private long epochStartNs;
        /** The estimated Reno window. */
        private double wEst;

        private boolean hasEpoch;
        private boolean isAfterPersistentCongestion;

        CubicState(final int datagramBytes, final long initialBytes) {
            this.datagramBytes = datagramBytes;
            this.cwnd = initialBytes;
        }

        void copyFrom(final CubicState other) {
            cwnd = other.cwnd;
            ssthresh = other.ssthresh;
            cwndPrior = other.cwndPrior;
            wMax = other.wMax;
            k = other.k;
            epochStartNs = other.epochStartNs;
            wEst = other.wEst;
            hasEpoch = other.hasEpoch;
            isAfterPersistentCongestion = other.isAfterPersistentCongestion;
        }

        /** Applies multiplicative decrease and fast convergence (sections 4.6 and 4.7). */
        void reduce(final long minBytes) {
            wMax = cwnd < wMax ? cwnd * (1 + BETA) / 2 : cwnd;
            cwndPrior = cwnd;
            ssthresh = Math.max(minBytes, Math.round(cwnd * BETA));
            cwnd = ssthresh;
            hasEpoch = false;
            isAfterPersistentCongestion = false;
        }

        /** Collapses the window (section 4.8). The preceding loss has already set ssthresh. */
        void onPersistentCongestion(final long minBytes) {
            cwnd = minBytes;
            hasEpoch = false;
            isAfterPersistentCongestion = true;
        }

        /** Processes one ACK in congestion avoidance (sections 4.2 to 4.5). */
        void onCongestionAvoidanceAck(final int bytes, final long activeNs, final long smoothedRttNs) {
            if (!hasEpoch) {
                startEpoch(activeNs);
            }
            final double fraction = bytes / cwnd;
            final double alpha = wEst >= cwndPrior ? 1 : RENO_ALPHA;
            wEst += alpha * datagramBytes * fraction;
            final double sinceEpochNs = activeNs - epochStartNs;
            if (wCubic(sinceEpochNs) < wEst) {
                cwnd = Math.max(cwnd, wEst);
            } else {
                final double target = Math.min(wCubic(sinceEpochNs + smoothedRttNs), MAX_GROWTH * cwnd);
                cwnd += Math.max(0, target - cwnd) * fraction;
            }
        }

        /** Starts an epoch at the current window. K is 0 if there is no larger window to return to. */
        private void startEpoch(final long activeNs) {
            if (isAfterPersistentCongestion || wMax < cwnd) {
                wMax = cwnd;
            }
            k = Math.cbrt((wMax - cwnd) / (C * datagramBytes));
            epochStartNs = activeNs;
            wEst = cwnd;
            hasEpoch = true;
            isAfterPersistentCongestion = false;
        }

        private double wCubic(final double sinceEpochNs) {
            final double secondsFromPlateau = sinceEpochNs / NS_PER_SECOND - k;
            return C * datagramBytes * secondsFromPlateau * secondsFromPlateau * secondsFromPlateau + wMax;
        }
    }
}
