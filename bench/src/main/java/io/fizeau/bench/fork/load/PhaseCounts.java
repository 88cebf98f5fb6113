package io.fizeau.bench.fork.load;

/**
 * The message counters of one phase.
 *
 * @param sent the messages that the transport accepted.
 * @param received the distinct messages received: by the client in a closed loop, by the server in a stream.
 * @param outOfOrder the duplicate, stale or reordered messages.
 * @param backPressured the rejected send attempts, each of which was retried.
 */
public record PhaseCounts(long sent, long received, long outOfOrder, long backPressured) {
    /** Returns the number of messages that were sent but not received. */
    public long lost() {
        return Math.max(0, sent - received);
    }
}
