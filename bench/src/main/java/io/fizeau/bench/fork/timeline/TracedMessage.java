package io.fizeau.bench.fork.timeline;

/**
 * A message in one direction of a traced connection.
 *
 * @param index its position in that direction, from 0.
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
