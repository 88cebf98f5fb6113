package io.fizeau.core.message;

import io.fizeau.core.random.SplitMix64;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Generates and verifies an incompressible payload that is a function of the header, so a receiver can check every byte
 * without the sender's copy. Used by untimed passes and the TCK; timed loops check only sequence number and length. Not
 * thread-safe.
 */
public final class MessageContent {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private final CRC32C crc = new CRC32C();
    private final byte[] scratch = new byte[4096];

    /** Writes the payload and the checksum of a message whose header has already been written. */
    public void fill(final MutableDirectBuffer buffer, final int offset) {
        fillPayload(buffer, offset);
        BenchmarkFrame.writeChecksum(
                buffer, offset, checksum(buffer, offset, BenchmarkFrame.messageBytes(buffer, offset)));
    }

    /** Writes only the payload, for a message whose header has a tag in place of the checksum. */
    public void fillPayload(final MutableDirectBuffer buffer, final int offset) {
        final int messageBytes = BenchmarkFrame.messageBytes(buffer, offset);
        final long seed = seed(buffer, offset);
        for (int i = BenchmarkFrame.HEADER_BYTES; i < messageBytes; i++) {
            buffer.putByte(offset + i, expectedByte(seed, i));
        }
    }

    /**
     * Returns whether the length, the checksum and every payload byte of a message are correct.
     *
     * @param length the delivered length in bytes.
     */
    public boolean isIntact(final DirectBuffer buffer, final int offset, final int length) {
        return isPayloadIntact(buffer, offset, length)
                && BenchmarkFrame.checksum(buffer, offset) == checksum(buffer, offset, length);
    }

    /** Returns whether the length and every payload byte of a message are correct. Ignores the checksum. */
    public boolean isPayloadIntact(final DirectBuffer buffer, final int offset, final int length) {
        if (length < BenchmarkFrame.HEADER_BYTES || BenchmarkFrame.messageBytes(buffer, offset) != length) {
            return false;
        }
        final long seed = seed(buffer, offset);
        for (int i = BenchmarkFrame.HEADER_BYTES; i < length; i++) {
            if (buffer.getByte(offset + i) != expectedByte(seed, i)) {
                return false;
            }
        }
        return true;
    }

    private static long seed(final DirectBuffer buffer, final int offset) {
        return BenchmarkFrame.sequence(buffer, offset) * GOLDEN_GAMMA
                + BenchmarkFrame.runId(buffer, offset) * 31L
                + BenchmarkFrame.phaseId(buffer, offset);
    }

    private static byte expectedByte(final long seed, final int index) {
        return (byte) SplitMix64.mix(seed + index);
    }

    private int checksum(final DirectBuffer buffer, final int offset, final int messageBytes) {
        crc.reset();
        updateCrc(buffer, offset, BenchmarkFrame.CHECKSUM_OFFSET);
        final int checksumEndOffset = BenchmarkFrame.CHECKSUM_OFFSET + Integer.BYTES;
        updateCrc(buffer, offset + checksumEndOffset, messageBytes - checksumEndOffset);
        return (int) crc.getValue();
    }

    private void updateCrc(final DirectBuffer buffer, final int offset, final int length) {
        for (int position = 0; position < length; ) {
            final int chunkBytes = Math.min(scratch.length, length - position);
            buffer.getBytes(offset + position, scratch, 0, chunkBytes);
            crc.update(scratch, 0, chunkBytes);
            position += chunkBytes;
        }
    }
}
