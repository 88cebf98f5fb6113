package io.fizeau.core.tck.rig;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Writes and verifies the TCK's messages. A message is a benchmark frame with a verifiable payload and the command in
 * its phase field, or a length-dependent pattern if it is too short for a frame. Not thread-safe.
 */
public final class TckMessages {
    /** The cap on the message length, which keeps runs short. */
    public static final int MAX_MESSAGE_BYTES = 32 << 20;

    private static final int[] SIZES = {
        0, 1, 2, 3, 4, 7, 8, 9, 31, 32, 33, 63, 64, 65, 255, 256, 257, 1_023, 1_024, 1_025, 1_376, 1_408, 1_409, 4_095,
        4_096, 4_097, 8_192, 16_384, 65_507, 65_535, 65_536, 65_537, 262_144
    };

    private final MessageContent content = new MessageContent();

    /**
     * Writes a message at offset 0.
     *
     * @param length the message length. A message shorter than {@link BenchmarkFrame#HEADER_BYTES} carries no run,
     *     command or sequence number.
     * @param run identifies the connection.
     */
    public void write(
            final MutableDirectBuffer buffer,
            final int length,
            final int run,
            final TckCommand command,
            final long sequence) {
        if (isFramed(length)) {
            BenchmarkFrame.writeHeader(buffer, 0, run, command.code(), sequence, 0, length);
            content.fill(buffer, 0);
        } else {
            for (int i = 0; i < length; i++) {
                buffer.putByte(i, patternByte(length, i));
            }
        }
    }

    /** Returns whether {@link #write} could have written a message. */
    public boolean isIntact(final DirectBuffer buffer, final int offset, final int length) {
        if (isFramed(length)) {
            return content.isIntact(buffer, offset, length);
        }
        for (int i = 0; i < length; i++) {
            if (buffer.getByte(offset + i) != patternByte(length, i)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a message of this length has a header with run, command and sequence number. */
    public static boolean isFramed(final int length) {
        return length >= BenchmarkFrame.HEADER_BYTES;
    }

    /**
     * Returns the lengths to test in ascending order, from 0 to the maximum. They cluster around powers of two, packet
     * sizes and the page size.
     */
    public static int[] sizes(final int maxMessageBytes) {
        final int maxLength = Math.min(maxMessageBytes, MAX_MESSAGE_BYTES);
        final TreeSet<Integer> sizes = new TreeSet<>();
        for (final int size : SIZES) {
            if (size <= maxLength) {
                sizes.add(size);
            }
        }
        sizes.add(maxLength - 1);
        sizes.add(maxLength);
        return sizes.stream().mapToInt(Integer::intValue).toArray();
    }

    private static byte patternByte(final int length, final int index) {
        return (byte) (length * 7 + index * 3 + 1);
    }
}
