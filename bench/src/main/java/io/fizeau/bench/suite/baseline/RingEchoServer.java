package io.fizeau.bench.suite.baseline;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/** The server side. */
final class RingEchoServer implements BaselineServerLoop {
    private static final int READ_LIMIT = 16;

    final RingBuffer in;
    final RingBuffer out;
    private final BaselineFrames frames;
    private long nextSequence;

    RingEchoServer(final BaselineSettings settings) {
        this.in = RingRoundTripBaseline.newRing(settings.messageBytes());
        this.out = RingRoundTripBaseline.newRing(settings.messageBytes());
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
            while (!out.write(RingRoundTripBaseline.MESSAGE_TYPE, buffer, offset, length) && context.isRunning()) {
                Thread.onSpinWait();
            }
            context.setReceivedCount(++nextSequence);
        };
        while (context.isRunning()) {
            if (in.read(onMessage, READ_LIMIT) == 0) {
                Thread.onSpinWait();
            }
        }
    }

    @Override
    public void close() {
        // The rings are garbage-collected.
    }
}
