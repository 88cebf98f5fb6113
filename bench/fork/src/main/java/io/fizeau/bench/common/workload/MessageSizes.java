package io.fizeau.bench.common.workload;

/**
 * The request and response length of each message of a phase, in bytes including the header. The lengths are a function
 * of the sequence number, so all variants of a round send the same messages. Immutable, and does not allocate.
 */
public interface MessageSizes {
    /** Returns the length of the request with the given sequence number, which is 0 or more. */
    int requestBytes(long sequence);

    /** Returns the length of the response to the request with the given sequence number. */
    int responseBytes(long sequence);

    /** Returns the bounds of all lengths. */
    SizeBounds bounds();

    /** Returns the lengths of a zero-based round: another sample if they are random, and otherwise these. */
    default MessageSizes inRound(final int round) {
        return this;
    }
}
