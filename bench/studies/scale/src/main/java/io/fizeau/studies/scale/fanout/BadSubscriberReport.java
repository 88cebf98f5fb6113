package io.fizeau.studies.scale.fanout;

/**
 * The results of the slow or impaired subscriber in one phase.
 *
 * @param ratePerSecond the rate at which it consumed messages.
 * @param backlog the copies that were still on their way to it when the phase closed.
 * @param lost the copies that the server, the transport or the link dropped.
 * @param gaps the runs of consecutive lost copies.
 * @param disconnects how often it lost its connection, or fell out of its group.
 * @param maxSilenceNs the longest time without a copy.
 * @param standingQueueFraction its standing queue as a fraction of the phase's duration, from 0 to 1.
 * @param blockedFraction the fraction of the messages that reached the others late, while it was even further behind.
 */
public record BadSubscriberReport(
        double ratePerSecond,
        long backlog,
        long lost,
        long gaps,
        long disconnects,
        long maxSilenceNs,
        double standingQueueFraction,
        double blockedFraction) {}
