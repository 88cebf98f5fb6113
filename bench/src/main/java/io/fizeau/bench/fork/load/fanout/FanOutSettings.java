package io.fizeau.bench.fork.load.fanout;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import java.util.Optional;

/**
 * The settings of a fan-out. Immutable.
 *
 * @param arrivals the publisher's send schedule.
 * @param deadlineNs the latency above which a message is late, and the time that a phase waits for outstanding copies.
 * @param subscribers the number of subscribers, including the slow one.
 * @param slow the slow subscriber, if there is one.
 */
public record FanOutSettings(Arrivals arrivals, long deadlineNs, int subscribers, Optional<SlowSubscription> slow) {
    /** Checks that at least one subscriber is not slow. */
    public FanOutSettings {
        final int minSubscribers = slow.isPresent() ? 2 : 1;
        if (subscribers < minSubscribers) {
            throw TransportException.badRequest("subscribers=" + subscribers + " must be at least " + minSubscribers
                    + (slow.isPresent() ? ": it includes the slow subscriber" : ""));
        }
    }

    /** Returns the number of subscribers whose latency is measured: all except the slow one. */
    int measuredSubscribers() {
        return slow.isPresent() ? subscribers - 1 : subscribers;
    }
}
