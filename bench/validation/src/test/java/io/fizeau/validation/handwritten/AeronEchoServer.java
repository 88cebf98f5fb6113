package io.fizeau.validation.handwritten;

import io.aeron.logbuffer.FragmentHandler;
import org.agrona.collections.MutableLong;

/** The server of the round-trip loop over two Aeron streams. It busy-polls. Stateless. */
final class AeronEchoServer {
    private static final int POLL_LIMIT = 16;

    private AeronEchoServer() {}

    /** Echoes messages until stopped. */
    static void echo(
            final int messageBytes, final AeronHandWrittenStreams streams, final HandWrittenServerContext context) {
        final HandWrittenFrames frames = new HandWrittenFrames(messageBytes);
        final MutableLong nextSequence = new MutableLong();
        final FragmentHandler onMessage = (buffer, offset, length, header) -> {
            frames.validate(buffer, offset, length, nextSequence.value);
            while (streams.publication.offer(buffer, offset, length) < 0 && context.isRunning()) {
                streams.doWork();
            }
            context.setReceivedCount(++nextSequence.value);
        };
        while (context.isRunning()) {
            if (streams.image.poll(onMessage, POLL_LIMIT) == 0) {
                Thread.onSpinWait();
            }
            streams.doWork();
        }
    }
}
