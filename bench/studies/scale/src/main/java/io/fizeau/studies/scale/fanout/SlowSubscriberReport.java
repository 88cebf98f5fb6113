package io.fizeau.studies.scale.fanout;

/**
 * The results of the slow subscriber in one phase.
 *
 * @param ratePerSecond the rate at which it consumed messages.
 * @param backlog the copies that were still buffered on the way to it when the phase closed.
 * @param lost the copies that the server or the transport dropped.
 * @param standingQueueFraction its standing queue as a fraction of the phase's duration, from 0 to 1.
 * @param isLossless whether neither the server nor the transport may drop its copies.
 */
public record SlowSubscriberReport(
        double ratePerSecond, long backlog, long lost, double standingQueueFraction, boolean isLossless) {}
