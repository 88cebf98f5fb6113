package io.fizeau.bench.suite.baseline;

import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** The round-trip baseline between two threads over two ring buffers. Both sides write, then busy-poll. */
final class RingRoundTripBaseline {
    static final int MESSAGE_TYPE = 1;
    private static final int MIN_RING_BYTES = 64 << 10;

    private RingRoundTripBaseline() {}

    static RingBuffer newRing(final int messageBytes) {
        // The max message length is an eighth of the ring's capacity.
        final int bytes = Math.max(
                MIN_RING_BYTES,
                BitUtil.findNextPositivePowerOfTwo(Byte.SIZE * (messageBytes + RecordDescriptor.HEADER_LENGTH)));
        return new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(bytes + RingBufferDescriptor.TRAILER_LENGTH)));
    }
}
