package io.fizeau.transports.link.impair;

import java.util.Optional;

/**
 * The bottleneck of one direction: a rate, and either a queue or a policer. Immutable.
 *
 * @param queueBytes the size of the queue, including the packet being serialized; 0 with a policer, or if it is unknown.
 * @param codel the active queue management; empty for a drop-tail queue.
 * @param policerBytes the size of a policer's token bucket; 0 with a queue.
 */
public record RateLimit(RateSchedule rate, long queueBytes, Optional<CodelSettings> codel, long policerBytes) {
    /** The positive parameters of CoDel (RFC 8289): the acceptable standing delay, and the time for which it may be exceeded. */
    public record CodelSettings(long targetNs, long intervalNs) {}

    /** Returns a constant rate with a drop-tail queue. */
    public static RateLimit dropTail(final long bitsPerSecond, final long queueBytes) {
        return new RateLimit(RateSchedule.constant(bitsPerSecond), queueBytes, Optional.empty(), 0);
    }

    /** Returns whether packets are dropped instead of queued, and pass without a serialisation delay. */
    public boolean isPolicer() {
        return policerBytes > 0;
    }
}
