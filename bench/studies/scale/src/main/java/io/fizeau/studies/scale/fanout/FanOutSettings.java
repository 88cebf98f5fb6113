package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.fork.load.Arrivals;
import java.util.Optional;

/**
 * The settings of a fan-out. Immutable.
 *
 * @param arrivals the publisher's send schedule.
 * @param deadlineNs the latency above which a message is late, and the time that a phase waits for outstanding copies.
 * @param subscribers the number of subscribers whose latency is measured, at least 1.
 * @param slow the additional slow subscriber, if there is one.
 */
public record FanOutSettings(Arrivals arrivals, long deadlineNs, int subscribers, Optional<SlowSubscription> slow) {}
