package io.fizeau.bench.common.stall;

/**
 * A test of whether messages trigger stalls, for example by waking a kernel thread. Independent stalls start with a
 * message in flight in proportion to the time for which one is.
 *
 * @param observed the number of stalls that started with a message in flight.
 * @param expected the number expected by chance.
 */
public record IndependenceCheck(long observed, double expected) {
    /** Stall start times are only as precise as the heartbeats, so a small excess is normal. */
    private static final double TOLERATED_RATIO = 2;

    private static final double STANDARD_DEVIATIONS = 4;

    static IndependenceCheck of(final MessageLog messages, final StallLog stalls, final long pausedNs) {
        final long startNs = messages.intendedNs(0);
        long untilNs = startNs;
        long inFlightNs = 0;
        long observed = 0;
        for (int i = 0; i < messages.size(); i++) {
            final long fromNs = Math.max(untilNs, messages.intendedNs(i));
            untilNs = messages.isLost(i) ? fromNs : Math.max(fromNs, messages.intendedNs(i) + messages.latencyNs(i));
            inFlightNs += untilNs - fromNs - stalls.stalledNs(fromNs, untilNs);
            observed += stalls.countStarted(untilNs) - stalls.countStarted(fromNs);
        }
        final double runningNs =
                (double) Math.max(1, untilNs - startNs - pausedNs - stalls.stalledNs(startNs, untilNs));
        final int count = stalls.countStarted(untilNs) - stalls.countStarted(startNs);
        return new IndependenceCheck(observed, count * (inFlightNs / runningNs));
    }

    /** Returns whether the excess is significant for a Poisson count. */
    public boolean hasFailed() {
        final double tolerated = TOLERATED_RATIO * expected + 1;
        return observed > tolerated + STANDARD_DEVIATIONS * Math.sqrt(tolerated);
    }
}
