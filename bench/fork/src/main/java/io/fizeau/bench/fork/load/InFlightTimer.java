package io.fizeau.bench.fork.load;

/**
 * Sums the time in which a load has at least one message without a response: the busy periods of a queueing system. A lost message
 * keeps its period open until the end of the phase. Not thread-safe, and does not allocate.
 */
final class InFlightTimer {
    private long totalNs;
    private long changedNs; // when the current period began, or the last one ended
    private boolean isInFlight;

    void reset(final long nowNs) {
        totalNs = 0;
        changedNs = nowNs;
        isInFlight = false;
    }

    /** Reports a message, which is in flight from its intended send time. */
    void onSend(final long intendedNs) {
        if (!isInFlight) {
            isInFlight = true;
            changedNs += Math.max(0, intendedNs - changedNs);
        }
    }

    boolean isInFlight() {
        return isInFlight;
    }

    /** Reports that no further response is awaited. */
    void onDrained(final long nowNs) {
        if (isInFlight) {
            isInFlight = false;
            totalNs += nowNs - changedNs;
            changedNs = nowNs;
        }
    }

    long totalNs() {
        return totalNs;
    }
}
