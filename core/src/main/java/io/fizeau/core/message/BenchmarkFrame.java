package io.fizeau.core.message;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The frame of every benchmark message, a flyweight: it is read and written in place in a buffer, and nothing is allocated.
 *
 * <pre>{@code
 *  offset  bytes  field
 *       0      4  run: which run of a fork the message belongs to
 *       4      4  phase: which iteration, or which untimed pass, of that run
 *       8      8  sequence, from 0 in each phase
 *      16      8  intended send time, in nanoseconds of the sender's clock
 *      24      4  length of the whole message, in bytes, this header included
 *      28      4  checksum: CRC32C of the rest of the message, or 0 where it is not computed
 *      32      -  content
 * }</pre>
 *
 * The header consists of four little-endian words, whitened by {@link HeaderScrambler} with the sequence as the counter.
 * {@link MessageContent} fills the content and the checksum, and verifies them.
 *
 * <p>Stateless: every method takes the buffer and the offset, so any thread may use it. The accessors check no bounds beyond
 * what Agrona does: compare a message's length with {@link #HEADER_BYTES} before reading what somebody else wrote.
 */
public final class BenchmarkFrame {
    /** Length of the header in bytes: the shortest benchmark message. */
    public static final int HEADER_BYTES = 32;

    static final int CHECKSUM_OFFSET = 28;

    private static final int RUN_OFFSET = 0;

    private static final int SEQUENCE_OFFSET = 8;
    private static final int INTENDED_OFFSET = 16;
    private static final int LENGTH_OFFSET = 24;

    private BenchmarkFrame() {}

    /**
     * Writes a header, with a checksum of 0.
     *
     * @param buffer where to.
     * @param offset where the message starts.
     * @param intendedNs the intended send time in nanoseconds.
     * @param messageBytes the length of the whole message, at least {@link #HEADER_BYTES}.
     */
    public static void writeHeader(
            final MutableDirectBuffer buffer,
            final int offset,
            final int run,
            final int phase,
            final long sequence,
            final long intendedNs,
            final int messageBytes) {
        final long key = HeaderScrambler.key(sequence);
        putWord(buffer, offset, RUN_OFFSET, key, pack(run, phase));
        buffer.putLong(offset + SEQUENCE_OFFSET, key, ByteOrder.LITTLE_ENDIAN);
        putWord(buffer, offset, INTENDED_OFFSET, key, intendedNs);
        putWord(buffer, offset, LENGTH_OFFSET, key, pack(messageBytes, 0));
    }

    static void writeChecksum(final MutableDirectBuffer buffer, final int offset, final int checksum) {
        putWord(buffer, offset, LENGTH_OFFSET, key(buffer, offset), pack(messageBytes(buffer, offset), checksum));
    }

    /** Returns the run in the low half and the phase in the high half, so that one comparison checks both. */
    public static long runAndPhase(final DirectBuffer buffer, final int offset) {
        return word(buffer, offset, RUN_OFFSET);
    }

    /**
     * The run.
     *
     * @param offset where the message starts.
     * @return the field.
     */
    public static int run(final DirectBuffer buffer, final int offset) {
        return (int) runAndPhase(buffer, offset);
    }

    /**
     * The phase.
     *
     * @param offset where the message starts.
     * @return the field.
     */
    public static int phase(final DirectBuffer buffer, final int offset) {
        return (int) (runAndPhase(buffer, offset) >>> Integer.SIZE);
    }

    /**
     * The sequence.
     *
     * @param offset where the message starts.
     * @return the field.
     */
    public static long sequence(final DirectBuffer buffer, final int offset) {
        return HeaderScrambler.counter(key(buffer, offset));
    }

    /**
     * The intended send time.
     *
     * @param offset where the message starts.
     * @return nanoseconds of the sender's clock.
     */
    public static long intendedNs(final DirectBuffer buffer, final int offset) {
        return word(buffer, offset, INTENDED_OFFSET);
    }

    /**
     * The length that the sender wrote.
     *
     * @param offset where the message starts.
     * @return bytes, header included.
     */
    public static int messageBytes(final DirectBuffer buffer, final int offset) {
        return (int) word(buffer, offset, LENGTH_OFFSET);
    }

    /**
     * The checksum.
     *
     * @param offset where the message starts.
     * @return the field, 0 where none was computed.
     */
    public static int checksum(final DirectBuffer buffer, final int offset) {
        return (int) (word(buffer, offset, LENGTH_OFFSET) >>> Integer.SIZE);
    }

    private static long pack(final int low, final int high) {
        return Integer.toUnsignedLong(low) | ((long) high << Integer.SIZE);
    }

    private static long key(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + SEQUENCE_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private static long word(final DirectBuffer buffer, final int offset, final int wordOffset) {
        return buffer.getLong(offset + wordOffset, ByteOrder.LITTLE_ENDIAN)
                ^ HeaderScrambler.mask(key(buffer, offset), wordOffset);
    }

    private static void putWord(
            final MutableDirectBuffer buffer,
            final int offset,
            final int wordOffset,
            final long key,
            final long value) {
        buffer.putLong(offset + wordOffset, value ^ HeaderScrambler.mask(key, wordOffset), ByteOrder.LITTLE_ENDIAN);
    }
}
