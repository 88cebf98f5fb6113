package io.fizeau.transports.link.model;

/**
 * Models the link utilization of ARQ protocols: the fraction of time spent sending frames that are delivered for the
 * first time. {@code a} is the one-way propagation delay divided by the frame transmission time, and {@code p} is the
 * frame loss probability.
 *
 * <p>Source: Bertsekas and Gallager, <em>Data Networks</em>, 2nd ed., section 2.4. Assumes equal-length frames, a
 * saturated sender, independent loss, negligible ACK transmission and processing times, and a timeout of exactly one
 * RTT. The functions are pure and throw {@link io.fizeau.core.error.TransportException} for an argument out of range.
 */
public final class ArqEfficiency {
    private ArqEfficiency() {}

    /** Returns the textbook number of go-back-N retransmissions per loss: {@code 1 + 2a}. */
    public static double textbookRetransmissions(final double a) {
        RangeChecks.checkAtLeast("a", a, 0);
        return 1 + 2 * a;
    }

    /**
     * Returns the go-back-N retransmissions per loss if the timer fires during a frame's transmission: {@code 2 + 2a}.
     * Derived from simulation, not from the literature.
     */
    public static double timerRetransmissions(final double a) {
        return 1 + textbookRetransmissions(a);
    }

    /**
     * Returns the selective repeat utilization: {@code min(1, W / (1 + 2a)) (1 - p)}.
     *
     * <p>This is an upper bound, as it ignores window stalls while the oldest frame is missing. At a = 10, p = .1 and W
     * = 22 it gives .900 where a simulation gives .554. Approaching it takes a window of about three times the
     * bandwidth-delay product.
     *
     * @param windowFrames W, the maximum number of frames in flight.
     */
    public static double selectiveRepeat(final double a, final double p, final double windowFrames) {
        RangeChecks.checkAtLeast("a", a, 0);
        RangeChecks.checkProbability("p", p);
        RangeChecks.checkAtLeast("windowFrames", windowFrames, 1);
        return Math.min(1, windowFrames / (1 + 2 * a)) * (1 - p);
    }
}
