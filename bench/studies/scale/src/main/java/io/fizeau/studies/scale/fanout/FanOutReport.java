package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.OpenLoopCounts;
import io.fizeau.bench.fork.load.PhaseReport;
import java.util.Optional;

/**
 * The results of one phase of a fan-out. Only {@code bad} covers the bad subscriber.
 *
 * @param lastCopy the latencies to the last subscriber, which take the place of an open loop's response times.
 * @param counts the message counters. A message is lost if any subscriber lacks it.
 * @param anyCopy the latency from the intended send time to each subscriber; a missing copy counts as the deadline.
 * @param missingCopies the number of copies that did not arrive.
 * @param forwarded the number of messages that the server fanned out.
 * @param deliveredPerSecond the rate at which messages reached all subscribers; with a backlog, from the time that it began,
 *     and NaN if that time was too short.
 */
public record FanOutReport(
        PhaseReport lastCopy,
        OpenLoopCounts counts,
        LatencyDistribution anyCopy,
        long missingCopies,
        long forwarded,
        double deliveredPerSecond,
        Optional<BadSubscriberReport> bad) {}
