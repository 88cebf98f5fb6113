package io.fizeau.transports.arq.selective;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.arq.stream.RttEstimator;

/** The congestion control algorithm of a connection. */
public enum CongestionAlgorithm {
    /** No congestion control: a fixed window. For known links, and as a baseline. */
    FIXED,
    /** NewReno (RFC 9002). */
    NEWRENO,
    /** CUBIC (RFC 9438). */
    CUBIC;

    /**
     * Creates the congestion controller for one connection.
     *
     * @param maxDatagramBytes the maximum datagram size, 1 to 65535.
     * @param fixedWindowBytes the window of {@link #FIXED}, at least 1. The other algorithms ignore it.
     * @param maxWindowBytes the window cap: at least two datagrams, or at least 1 for {@link #FIXED}.
     * @throws TransportException if a value is out of range.
     */
    public CongestionControl create(
            final int maxDatagramBytes, final long fixedWindowBytes, final long maxWindowBytes) {
        return switch (this) {
            case FIXED -> new FixedWindow(fixedWindowBytes, maxWindowBytes);
            case NEWRENO -> new NewReno(maxDatagramBytes, maxWindowBytes);
            case CUBIC -> new Cubic(maxDatagramBytes, maxWindowBytes);
        };
    }

    /** A constant window without pacing. Unsuitable for shared paths. Immutable. */
    static final class FixedWindow implements CongestionControl {
        private final long windowBytes;

        /**
         * Creates a window of {@code min(windowBytes, maxWindowBytes)}.
         *
         * @throws TransportException if either is less than 1.
         */
        FixedWindow(final long windowBytes, final long maxWindowBytes) {
            if (windowBytes < 1 || maxWindowBytes < 1) {
                throw TransportException.badRequest("windowBytes=" + windowBytes + " and maxWindowBytes="
                        + maxWindowBytes + " must both be at least 1");
            }
            this.windowBytes = Math.min(windowBytes, maxWindowBytes);
        }

        @Override
        public long windowBytes() {
            return windowBytes;
        }

        @Override
        public long pacingBytesPerSecond(final long smoothedRttNs) {
            return Long.MAX_VALUE;
        }

        @Override
        public long slowStartThresholdBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isInSlowStart() {
            return false;
        }
    }

    /**
     * NewReno per RFC 9002 section 7 and appendix B. Slow start adds the acknowledged bytes. Congestion avoidance adds
     * one datagram per acknowledged window, without rounding error. Loss halves the window once per RTT, and persistent
     * congestion reduces it to two datagrams. A reduction whose losses all prove spurious is undone unless the window
     * has already regrown, as in RFC 9438 section 4.9.2. Not thread-safe; allocation-free.
     */
    static final class NewReno implements CongestionControl {
        private final WindowLimits limits;
        private final RecoveryPeriod recoveryPeriod = new RecoveryPeriod();
        private long windowBytes;
        private long ssthreshBytes = Long.MAX_VALUE;
        /** The remainder of the congestion avoidance increment, in units of 1/cwnd bytes. */
        private long incrementRemainder;

        private long undoWindowBytes;
        private long undoSsthreshBytes;

        /**
         * Starts at the initial window {@code min(10 datagrams, max(2 datagrams, 14720 bytes))}, limited by the cap.
         *
         * @param maxDatagramBytes the maximum datagram size, 1 to 65535.
         * @param maxWindowBytes the window cap, at least two datagrams.
         * @throws TransportException if a value is out of range.
         */
        NewReno(final int maxDatagramBytes, final long maxWindowBytes) {
            limits = WindowLimits.of(maxDatagramBytes, maxWindowBytes);
            windowBytes = limits.initialBytes();
        }

        @Override
        public long windowBytes() {
            return windowBytes;
        }

        @Override
        public void onAcknowledged(
                final long nowNs,
                final int bytes,
                final long sentNs,
                final boolean isWindowLimited,
                final RttEstimator rtt) {
            if (isWindowLimited && !recoveryPeriod.covers(sentNs)) {
                final long incrementBytes = isInSlowStart() ? bytes : congestionAvoidanceIncrement(bytes);
                windowBytes += Math.min(incrementBytes, limits.maxBytes() - windowBytes);
            }
        }

        /**
         * Returns the window increment in bytes. The product cannot overflow, because a datagram has at most 2^16
         * bytes.
         */
        private long congestionAvoidanceIncrement(final int bytes) {
            final long numerator = (long) limits.datagramBytes() * bytes + incrementRemainder;
            incrementRemainder = numerator % windowBytes;
            return numerator / windowBytes;
        }

        @Override
        public void onLost(final long nowNs, final long bytes, final long latestSentNs) {
            if (recoveryPeriod.onLost(nowNs, bytes, latestSentNs)) {
                undoWindowBytes = windowBytes;
                undoSsthreshBytes = ssthreshBytes;
                windowBytes = Math.max(limits.minBytes(), windowBytes / 2);
                ssthreshBytes = windowBytes;
                incrementRemainder = 0;
            }
        }

        @Override
        public void onPersistentCongestion(final long nowNs) {
            recoveryPeriod.end();
            windowBytes = limits.minBytes();
            incrementRemainder = 0;
        }

        @Override
        public void onSpuriousLoss(final long nowNs, final long bytes, final long latestSentNs) {
            if (recoveryPeriod.onSpuriousLoss(bytes, latestSentNs) && windowBytes < undoWindowBytes) {
                windowBytes = undoWindowBytes;
                ssthreshBytes = undoSsthreshBytes;
                incrementRemainder = 0;
            }
        }

        @Override
        public long slowStartThresholdBytes() {
            return ssthreshBytes;
        }
    }
}
