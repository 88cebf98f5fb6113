package io.fizeau.validation.handwritten;

import io.aeron.logbuffer.FragmentHandler;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the round-trip loop over two Aeron streams. It offers, then busy-polls. Not thread-safe. */
final class AeronRoundTripClient extends HandWrittenClient implements RoundTripClient {
    private final AeronHandWrittenStreams streams;
    private final UnsafeBuffer message;
    private final FragmentHandler onResponse;
    private long nextSequence;
    private long responseCount;

    AeronRoundTripClient(
            final HandWrittenSettings settings,
            final AeronHandWrittenEndpoint endpoint,
            final AeronHandWrittenStreams streams,
            final SpinTimeout timeout) {
        super(settings, endpoint, timeout);
        this.streams = streams;
        this.message = new UnsafeBuffer(ByteBuffer.allocateDirect(messageBytes));
        this.onResponse = (buffer, offset, length, header) -> frames.validate(buffer, offset, length, responseCount++);
    }

    @Override
    public long roundTrip() {
        final long sequence = nextSequence++;
        frames.write(message, 0, sequence);
        while (streams.publication.offer(message, 0, messageBytes) < 0) {
            streams.doWork();
            timeout.idle(sequence);
        }
        streams.doWork();
        while (streams.image.poll(onResponse, 1) == 0) {
            streams.doWork();
            timeout.idle(sequence);
        }
        return sequence;
    }
}
