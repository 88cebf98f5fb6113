package io.fizeau.bench.fork.load;

/**
 * The message counters of one phase. A <i>phase</i> is a period in which a load generator numbers its messages from 0
 * and client and server count them, such as one measurement iteration.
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
