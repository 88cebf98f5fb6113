package io.fizeau.bench.load;

import io.fizeau.core.message.BenchmarkFrame;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Pre-generated messages that a stream sends cyclically, so that it only has to write headers. Used by one thread. */
public final class MessageRing {
    /** Exceeds the largest batch and the windows of LZ4, deflate and zstd's default level, but fits in an L3 cache. */
    private static final int MIN_PERIOD_BYTES = (2 << 20) + 1;

    private final UnsafeBuffer buffer;
    private final int messageBytes;
    private final int mask;

    private MessageRing(final int slots, final int messageBytes) {
        final ByteBuffer bytes = BufferUtil.allocateDirectAligned(slots * messageBytes, BitUtil.CACHE_LINE_LENGTH);
        this.buffer = new UnsafeBuffer(bytes);
        this.messageBytes = messageBytes;
        this.mask = slots - 1;
    }

    /** Returns a ring of incompressible messages of the given length, including the header. */
    public static MessageRing random(final int messageBytes) {
        final int slots = messageBytes == BenchmarkFrame.HEADER_BYTES
                ? 1
                : BitUtil.findNextPositivePowerOfTwo((MIN_PERIOD_BYTES - 1) / messageBytes + 1);
        final MessageRing ring = new MessageRing(slots, messageBytes);
        final byte[] bytes = new byte[ring.buffer.capacity()];
        new SplittableRandom(messageBytes).nextBytes(bytes);
        ring.buffer.putBytes(0, bytes);
        return ring;
    }

    /** Returns a ring of the given contents, whose count must be a power of two. */
    static MessageRing of(final List<byte[]> contents, final int messageBytes) {
        final MessageRing ring = new MessageRing(contents.size(), messageBytes);
        for (int i = 0; i < contents.size(); i++) {
            ring.buffer.putBytes(ring.offset(i), contents.get(i), 0, messageBytes);
        }
        return ring;
    }

    /** Returns the buffer that holds all messages. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the byte offset in {@link #buffer()} of the message with this sequence number. */
    public int offset(final long sequence) {
        return ((int) sequence & mask) * messageBytes;
    }
}
