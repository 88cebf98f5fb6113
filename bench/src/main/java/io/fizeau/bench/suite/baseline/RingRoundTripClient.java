package io.fizeau.bench.suite.baseline;

import java.nio.ByteBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/** The client of the round-trip baseline over two ring buffers. It writes, then busy-polls. Not thread-safe. */
final class RingRoundTripClient extends BaselineClient implements RoundTripClient {
    private final RingBuffer outboundRing;
    private final RingBuffer inboundRing;
    private final UnsafeBuffer message;
    private final MessageHandler onResponse;
    private long nextSequence;
    private long responseCount;

    RingRoundTripClient(final BaselineSettings settings, final RingEchoServer server, final SpinTimeout timeout) {
        super(settings, () -> {}, timeout); // the rings are garbage-collected
        this.outboundRing = server.inboundRing;
        this.inboundRing = server.outboundRing;
        this.message = new UnsafeBuffer(ByteBuffer.allocateDirect(messageBytes));
        this.onResponse = (type, buffer, offset, length) -> frames.validate(buffer, offset, length, responseCount++);
    }

    @Override
    public long roundTrip() {
        final long sequence = nextSequence++;
        frames.write(message, 0, sequence);
        while (!outboundRing.write(RingEchoServer.MESSAGE_TYPE, message, 0, messageBytes)) {
            timeout.idle(sequence);
        }
        while (inboundRing.read(onResponse, 1) == 0) {
            timeout.idle(sequence);
        }
        return sequence;
    }
}
