package io.fizeau.bench.suite.baseline;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RecordDescriptor;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** The server of the round-trip baseline over two ring buffers. It creates both rings, and busy-polls. */
final class RingEchoServer implements BaselineServerLoop {
    static final int MESSAGE_TYPE = 1;

    private static final int MIN_RING_BYTES = 64 << 10;
    private static final int READ_LIMIT = 16;

    final RingBuffer inboundRing;
    final RingBuffer outboundRing;
    private final BaselineFrames frames;
    private long nextSequence;

    RingEchoServer(final BaselineSettings settings) {
        this.inboundRing = newRing(settings.messageBytes());
        this.outboundRing = newRing(settings.messageBytes());
        this.frames = new BaselineFrames(settings.messageBytes());
    }

    @Override
    public Address address() {
        return new Channel("inproc:rings", 0);
    }

    @Override
    public void serve(final BaselineServerContext context) {
        final MessageHandler onMessage = (type, buffer, offset, length) -> {
            frames.validate(buffer, offset, length, nextSequence);
            while (!outboundRing.write(MESSAGE_TYPE, buffer, offset, length) && context.isRunning()) {
                Thread.onSpinWait();
            }
            context.setReceivedCount(++nextSequence);
        };
        while (context.isRunning()) {
            if (inboundRing.read(onMessage, READ_LIMIT) == 0) {
                Thread.onSpinWait();
            }
        }
    }

    @Override
    public void close() {
        // The rings are garbage-collected.
    }

    private static RingBuffer newRing(final int messageBytes) {
        // The maximum message length is an eighth of the ring's capacity.
        final int bytes = Math.max(
                MIN_RING_BYTES,
                BitUtil.findNextPositivePowerOfTwo(Byte.SIZE * (messageBytes + RecordDescriptor.HEADER_LENGTH)));
        return new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(bytes + RingBufferDescriptor.TRAILER_LENGTH)));
    }
}
