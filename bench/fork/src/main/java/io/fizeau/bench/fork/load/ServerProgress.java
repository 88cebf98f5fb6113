package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.DeliveryCounts;

/**
 * The server's counters for a phase.
 *
 * @param received the number of messages received in order, which excludes those of the other counters.
 * @param nextSequence the highest received sequence plus 1.
 * @param corrupt the number of messages with a wrong length, phase or content.
 * @param duplicated the number of copies of the message that was then the highest.
 * @param reordered the number of messages that arrived after a later one.
 * @param expired the number of messages discarded after the lifetime of a publisher's phase.
 */
public record ServerProgress(
        long received, long nextSequence, long corrupt, long duplicated, long reordered, long expired) {

    /** Returns the number of duplicate or reordered messages. */
    public long outOfOrder() {
        return duplicated + reordered;
    }

    /** Returns the deviations on the way to the server, given the number of messages that should have arrived. */
    public DeliveryCounts delivery(final long sentCount) {
        return DeliveryCounts.ofBalance(sentCount - received - reordered - expired, duplicated, reordered);
    }
}
