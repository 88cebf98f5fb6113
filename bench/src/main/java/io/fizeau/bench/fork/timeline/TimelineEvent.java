package io.fizeau.bench.fork.timeline;

/**
 * One event in the timeline of a traced message.
 *
 * @param elapsedNs the time since the message was accepted. If the side uses a different clock than the sender, it is the time
 *     since that side's first event.
 * @param side the endpoint at which the event occurred, such as {@code client} or {@code server}.
 * @param text the description.
 */
public record TimelineEvent(long elapsedNs, String side, String text) {}
