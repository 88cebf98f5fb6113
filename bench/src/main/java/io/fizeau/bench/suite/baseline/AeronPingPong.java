package io.fizeau.bench.suite.baseline;

import io.aeron.logbuffer.FragmentHandler;
import io.fizeau.bench.suite.baseline.AeronEnd.AeronStreams;
import io.fizeau.bench.suite.baseline.BaselineServer.ServingRun;
import io.fizeau.bench.suite.baseline.BaselineTrial.RoundTrips;
import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import java.nio.ByteBuffer;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

/** Round trips over two streams of Aeron: an offer and a spinning poll, at both ends. */
final class AeronPingPong {
    private static final int POLL_LIMIT = 16;

    private AeronPingPong() {}

    /** The near end. */
    static final class Client extends NearEnd implements RoundTrips {
        private final AeronStreams streams;
        private final UnsafeBuffer message;
        private final FragmentHandler onAnswer;
        private long next;
        private long answered;

        Client(
                final LoopSettings settings,
                final AeronEnd end,
                final AeronStreams streams,
                final SpinTimeout patience) {
            super(settings, end, patience);
            this.streams = streams;
            this.message = new UnsafeBuffer(ByteBuffer.allocateDirect(messageBytes));
            this.onAnswer = (buffer, offset, length, header) -> frames.check(buffer, offset, length, answered++);
        }

        @Override
        public long roundTrip() {
            final long sequence = next++;
            frames.write(message, 0, sequence);
            while (streams.publication.offer(message, 0, messageBytes) < 0) {
                streams.duty();
                patience.idle(sequence);
            }
            streams.duty();
            while (streams.image.poll(onAnswer, 1) == 0) {
                streams.duty();
                patience.idle(sequence);
            }
            return sequence;
        }
    }

    /** The far end. */
    static void echo(final int messageBytes, final AeronStreams streams, final ServingRun run) {
        final Frames frames = new Frames(messageBytes);
        final MutableLong next = new MutableLong();
        final FragmentHandler onMessage = (buffer, offset, length, header) -> {
            frames.check(buffer, offset, length, next.value);
            while (streams.publication.offer(buffer, offset, length) < 0 && run.isOn()) {
                streams.duty();
            }
            run.arrived(++next.value);
        };
        while (run.isOn()) {
            if (streams.image.poll(onMessage, POLL_LIMIT) == 0) {
                Thread.onSpinWait();
            }
            streams.duty();
        }
    }
}
