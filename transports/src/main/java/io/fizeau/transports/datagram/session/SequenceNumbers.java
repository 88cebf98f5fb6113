package io.fizeau.transports.datagram.session;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * 64-bit sequence numbers that are truncated to 32 bits on the wire. Decoding picks the candidate closest to the
 * expected value, which is correct while the actual and expected values differ by less than 2^31 (RFC 9000 appendix
 * A.3).
 */
public final class SequenceNumbers {
    private static final long SPAN = 1L << 32;
    private static final long MASK = SPAN - 1;

    private SequenceNumbers() {}

    /**
     * Returns an initial sequence number of at least 2^32. The low bits are random, so that wraparound is
     * exercised; the offset keeps decoded numbers positive.
     */
    public static long initial(final long randomBits) {
        return SPAN + (randomBits & MASK);
    }

    /** Returns the number closest to {@code expected} that has the given low 32 bits. */
    public static long expand(final int truncated, final long expected) {
        return expected + (truncated - (int) expected);
    }

    /** Reads a truncated sequence number and expands it to the value closest to {@code expected}. */
    public static long read(final DirectBuffer buffer, final int index, final long expected) {
        return expand(buffer.getInt(index, ByteOrder.LITTLE_ENDIAN), expected);
    }
}
