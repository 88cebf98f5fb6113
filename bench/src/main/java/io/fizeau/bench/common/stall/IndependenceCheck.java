package io.fizeau.bench.common.stall;

/**
 * A test of whether messages trigger stalls, for example by waking a kernel thread. If stalls are independent of
 * messages, the fraction of stalls that start with a message in flight equals the fraction of time with a message in
 * flight.
 *
 * @param observed the number of stalls that started with a message in flight.
 * @param expected the number of such stalls that is expected by chance.
 */
public record IndependenceCheck(long observed, double expected) {
    /** Stall start times are only as precise as the heartbeats, so a small excess is normal. */
    private static final double TOLERATED_RATIO = 2;

    private static final double Z_THRESHOLD = 4;

    static IndependenceCheck of(final MessageLog messages, final StallLog stalls, final long pausedNs) {
        final long startNs = messages.intendedNs(0);
        long busyEndNs = startNs;
        long inFlightNs = 0;
        long observed = 0;
        for (int i = 0; i < messages.size(); i++) {
            final long busyStartNs = Math.max(busyEndNs, messages.intendedNs(i));
            busyEndNs = messages.isLost(i)
                    ? busyStartNs
                    : Math.max(busyStartNs, messages.intendedNs(i) + messages.latencyNs(i));
            inFlightNs += busyEndNs - busyStartNs - stalls.stalledNs(busyStartNs, busyEndNs);
            observed += stalls.countStarted(busyEndNs) - stalls.countStarted(busyStartNs);
        }
        final double runningNs =
                (double) Math.max(1, busyEndNs - startNs - pausedNs - stalls.stalledNs(startNs, busyEndNs));
        final int stallCount = stalls.countStarted(busyEndNs) - stalls.countStarted(startNs);
        return new IndependenceCheck(observed, stallCount * (inFlightNs / runningNs));
    }

    /** Returns whether the observed count significantly exceeds the expected count, assuming a Poisson distribution. */
    public boolean hasFailed() {
        final double toleratedCount = TOLERATED_RATIO * expected + 1;
        return observed > toleratedCount + Z_THRESHOLD * Math.sqrt(toleratedCount);
    }
}
