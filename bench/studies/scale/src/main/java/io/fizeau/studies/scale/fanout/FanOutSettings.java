package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.transports.link.ImpairedHop;
import java.util.Optional;

/**
 * The settings of a fan-out. Immutable.
 *
 * @param arrivals the publisher's send schedule.
 * @param deadlineNs the latency above which a message is late, and the time that a phase waits for outstanding copies.
 * @param subscribers the number of healthy subscribers, at least 1.
 * @param slow the rate limit of the bad subscriber, if there is one.
 * @param hop where the emulated link, if any, applies its impairment.
 * @param isGroup whether the server uses the transport's group send.
 */
public record FanOutSettings(
        Arrivals arrivals,
        long deadlineNs,
        int subscribers,
        Optional<SlowSubscription> slow,
        ImpairedHop hop,
        boolean isGroup) {
    boolean hasBadSubscriber() {
        return slow.isPresent() || hop == ImpairedHop.ONE;
    }

    int receiverCount() {
        return subscribers + (hasBadSubscriber() ? 1 : 0);
    }
}
