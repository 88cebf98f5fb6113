package io.fizeau.bench.fork.timeline;

/**
 * One event in the timeline of a traced message.
 *
 * @param ns the time since the message was accepted; for a side with a different clock, since its first event.
 * @param side the side, such as {@code client} or {@code server}.
 * @param text the description.
 */
public record TimelineEvent(long ns, String side, String text) {}
