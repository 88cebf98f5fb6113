package io.fizeau.bench.fork.timeline;

/**
 * One traced message.
 *
 * @param index its position in this direction, from 0.
 * @param acceptedNs when the transport accepted it.
 * @param firstSegment the first segment that carries part of it.
 * @param lastSegment the last such segment.
 */
public record TracedMessage(long index, long acceptedNs, long firstSegment, long lastSegment) {
    /** Returns whether a segment carries part of this message. */
    boolean containsSegment(final long segment) {
        return segment >= firstSegment && segment <= lastSegment;
    }
}
