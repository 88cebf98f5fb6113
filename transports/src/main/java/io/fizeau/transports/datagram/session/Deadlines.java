package io.fizeau.transports.datagram.session;

/** Overflow-safe comparisons of nanosecond deadlines, including {@link ReliabilityProtocol#NEVER}. */
public final class Deadlines {
    private Deadlines() {}

    /** Returns the earlier deadline, or {@code NEVER} if both are {@code NEVER}. */
    public static long earlier(final long firstNs, final long secondNs) {
        if (firstNs == ReliabilityProtocol.NEVER) {
            return secondNs;
        }
        return secondNs == ReliabilityProtocol.NEVER || firstNs - secondNs < 0 ? firstNs : secondNs;
    }

    /** Returns whether the deadline has been reached. Always false for {@code NEVER}. */
    public static boolean isDue(final long deadlineNs, final long nowNs) {
        return deadlineNs != ReliabilityProtocol.NEVER && nowNs - deadlineNs >= 0;
    }
}
