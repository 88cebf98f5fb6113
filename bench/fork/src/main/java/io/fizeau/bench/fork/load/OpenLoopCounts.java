package io.fizeau.bench.fork.load;

/**
 * The outcomes of all messages scheduled in one phase. Invariants: {@code scheduled = accepted + unsent} and
 * {@code accepted = onTime + late + lost}. The other counters overlap with these.
 *
 * @param scheduled the number of scheduled messages.
 * @param accepted the messages that the transport accepted.
 * @param unsent the messages not accepted by the phase's deadline.
 * @param onTime the responses within the deadline, measured from the intended send time.
 * @param late the responses after the deadline but before the phase was closed.
 * @param lost the messages without a response once the backlog had drained; a later response counts as {@code stale}
 *     in its phase.
 * @param duplicated the duplicate responses.
 * @param reordered the responses that followed a later message's response on the same connection (RFC 4737).
 * @param corrupt the messages or responses with a wrong length, header or content; they also count as lost unless
 *     they arrive again.
 * @param backPressured the rejected send attempts; a retry keeps the intended send time.
 * @param stale the responses from earlier phases.
 * @param backlog the overdue messages at the end of the phase, before draining; near zero if the transport keeps
 *     up.
 */
public record OpenLoopCounts(
        long scheduled,
        long accepted,
        long unsent,
        long onTime,
        long late,
        long lost,
        long duplicated,
        long reordered,
        long corrupt,
        long backPressured,
        long stale,
        long backlog) {
    /** Checks the invariants. */
    public OpenLoopCounts {
        if (scheduled != accepted + unsent || accepted != onTime + late + lost || lost < 0 || unsent < 0) {
            throw new IllegalStateException("inconsistent message counters: scheduled=" + scheduled + " accepted="
                    + accepted + " unsent=" + unsent + " onTime=" + onTime + " late=" + late + " lost=" + lost);
        }
    }

    /** The counters of an empty phase. */
    public static final OpenLoopCounts NONE = new OpenLoopCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns the number of lost and unsent messages, whose latency is recorded as the deadline. */
    public long missing() {
        return lost + unsent;
    }
}
