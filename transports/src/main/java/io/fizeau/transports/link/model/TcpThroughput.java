package io.fizeau.transports.link.model;

/**
 * Models the steady-state throughput of a TCP connection, in segments per second. {@code p} is the loss event rate: the
 * probability that a packet is lost, counting a burst once. Times are in nanoseconds, and the RTT must be positive. The
 * functions are pure and throw {@link io.fizeau.core.error.TransportException} for an argument out of range.
 */
public final class TcpThroughput {
    private static final double NS_PER_SECOND = 1e9;
    private static final double MATHIS_CONSTANT = Math.sqrt(3 / 2.0);
    /** DupThresh: with a smaller window, a loss is only detected by the RTO. */
    private static final int DUPLICATE_ACKS = 3;

    private TcpThroughput() {}

    /**
     * Returns {@code sqrt(3/2) / (RTT sqrt(p))}, which is infinite at p = 0. Source: Mathis, Semke, Mahdavi and Ott,
     * <em>The macroscopic behavior of the TCP congestion avoidance algorithm</em>, CCR 27(3), 1997.
     *
     * <p>Assumes Reno, periodic loss, no delayed ACKs, no timeouts and no window or bandwidth limit. Valid for p up to
     * about 2%; above that, timeouts dominate and the result is too high.
     */
    public static double mathis(final double rttNs, final double p) {
        checkRtt(rttNs);
        RangeChecks.checkProbability("p", p);
        return MATHIS_CONSTANT / Math.sqrt(p) * NS_PER_SECOND / rttNs;
    }

    /**
     * Returns Reno's send rate with timeouts and a window limit. Source: the full model of Padhye, Firoiu, Towsley and
     * Kurose, <em>Modeling TCP throughput: a simple model and its empirical validation</em>, SIGCOMM 1998.
     *
     * <p>Assumes that losses are independent between rounds, that a loss takes the rest of its round, that a round
     * lasts one RTT regardless of the window, that slow start and fast recovery take no time, and that the RTO backs
     * off up to 64 times. Goodput is lower by about a fraction p.
     *
     * @param timeoutNs the initial RTO, T0.
     * @param packetsPerAck b: 1, or 2 with delayed ACKs.
     * @param maxWindowPackets the maximum window, at least 1.
     * @param p the loss event rate, in [0, 1).
     * @return segments per second; one max window per RTT at p = 0.
     */
    public static double pftk(
            final double rttNs,
            final double timeoutNs,
            final double packetsPerAck,
            final double maxWindowPackets,
            final double p) {
        checkRtt(rttNs);
        RangeChecks.checkAtLeast("timeoutNs", timeoutNs, 0);
        RangeChecks.checkAtLeast("packetsPerAck", packetsPerAck, 1);
        RangeChecks.checkAtLeast("maxWindowPackets", maxWindowPackets, 1);
        RangeChecks.checkInRange("p", p, 0, Math.nextDown(1.0));
        if (p == 0) {
            return maxWindowPackets * NS_PER_SECOND / rttNs;
        }
        final double b = packetsPerAck;
        final double unconstrainedWindow = pftkWindow(b, p);
        final boolean isLimited = unconstrainedWindow >= maxWindowPackets;
        final double window = isLimited ? maxWindowPackets : unconstrainedWindow;
        final double rounds = isLimited ? b / 8 * window + (1 - p) / (p * window) + 2 : b / 2 * window + 1;
        final double timeoutProbability = timeoutProbability(window, p);
        final double packets = (1 - p) / p + window + timeoutProbability / (1 - p);
        final double cycleNs = rttNs * rounds + timeoutProbability * timeoutNs * backoffFactor(p) / (1 - p);
        return packets / cycleNs * NS_PER_SECOND;
    }

    /** Returns the expected window at the end of a loss-free period. */
    private static double pftkWindow(final double b, final double p) {
        final double c = (2 + b) / (3 * b);
        return c + Math.sqrt(8 * (1 - p) / (3 * b * p) + c * c);
    }

    /**
     * Returns the probability that a loss causes a timeout. A window of three or less cannot produce three duplicate
     * ACKs.
     */
    private static double timeoutProbability(final double window, final double p) {
        if (window <= DUPLICATE_ACKS) {
            return 1;
        }
        final double log = Math.log1p(-p);
        // Computes 1 - (1 - p)^k without cancellation at small p.
        final double lossInFirstThree = -Math.expm1(DUPLICATE_ACKS * log);
        final double lossInRest = -Math.expm1((window - DUPLICATE_ACKS) * log);
        final double lossInWindow = -Math.expm1(window * log);
        return Math.min(1, lossInFirstThree * (1 + (1 - lossInFirstThree) * lossInRest) / lossInWindow);
    }

    /** Returns the paper's f(p): the expected length of a timeout sequence in units of T0, times 1 - p. */
    private static double backoffFactor(final double p) {
        return 1 + p * (1 + p * (2 + p * (4 + p * (8 + p * (16 + p * 32)))));
    }

    /**
     * Returns the throughput of CUBIC (RFC 9438), which is infinite at p = 0. The window is the larger of CUBIC's
     * average window (section 5) and that of the Reno-friendly region (section 4.3). Assumes periodic loss, no delayed
     * ACKs, no timeouts and no window or bandwidth limit.
     */
    public static double cubic(final double rttNs, final double p) {
        checkRtt(rttNs);
        RangeChecks.checkProbability("p", p);
        final double rttSeconds = rttNs / NS_PER_SECOND;
        final double c = 0.4;
        final double beta = 0.7;
        final double constant = Math.pow(c * (3 + beta) / (4 * (1 - beta)), 0.25);
        final double window = constant * Math.pow(rttSeconds / p, 0.75);
        return Math.max(window, MATHIS_CONSTANT / Math.sqrt(p)) / rttSeconds;
    }

    private static void checkRtt(final double rttNs) {
        RangeChecks.checkAtLeast("rttNs", rttNs, Double.MIN_VALUE);
    }
}
