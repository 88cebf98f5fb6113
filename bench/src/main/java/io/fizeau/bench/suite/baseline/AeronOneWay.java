package io.fizeau.bench.suite.baseline;

import io.aeron.logbuffer.FragmentHandler;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.bench.suite.baseline.AeronEnd.AeronStreams;
import io.fizeau.bench.suite.baseline.BaselineServer.ServingRun;
import io.fizeau.bench.suite.baseline.BaselineTrial.OneWay;
import io.fizeau.bench.suite.baseline.Loop.LoopSettings;
import io.fizeau.core.message.BenchmarkFrame;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One way over a stream of Aeron, a number of offers to a cycle of the driver. A credit is a message without content on the way
 * back, whose sequence says how many messages have arrived.
 */
final class AeronOneWay {
    private static final int OFFERS_PER_DUTY = 64;
    private static final int POLL_LIMIT = 256;

    /** After so many empty polls the sender waits for something: what has come is acknowledged, however little it is. */
    private static final int QUIET_POLLS = 1 << 12;

    private AeronOneWay() {}

    /** The near end. */
    static final class Client extends NearEnd implements OneWay {
        private final AeronStreams streams;
        private final RandomMessage randomMessage;
        private final UnsafeBuffer message;
        private final int window;
        private final int burst;
        private final FragmentHandler onCredit;
        private long sent;
        private long acknowledged;
        private long target;

        Client(
                final LoopSettings settings,
                final AeronEnd end,
                final AeronStreams streams,
                final SpinTimeout patience) {
            super(settings, end, patience);
            this.streams = streams;
            this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
            this.message = randomMessage.buffer();
            this.window = settings.window();
            this.burst = settings.burst(OFFERS_PER_DUTY);
            this.onCredit = (buffer, offset, length, header) -> acknowledged = BenchmarkFrame.sequence(buffer, offset);
        }

        @Override
        public long advance(final long messages) {
            target += messages;
            while (acknowledged < target) {
                final boolean isSending = sent + burst <= acknowledged + window && offer();
                streams.duty();
                if (streams.image.poll(onCredit, POLL_LIMIT) == 0 && !isSending) {
                    patience.idle(acknowledged);
                }
            }
            return acknowledged;
        }

        @Override
        public void drain() {
            while (acknowledged < sent) {
                streams.duty();
                if (streams.image.poll(onCredit, POLL_LIMIT) == 0) {
                    patience.idle(acknowledged);
                }
            }
            target = acknowledged;
        }

        private boolean offer() {
            final long first = sent;
            long sequence = first;
            for (final long last = first + burst; sequence < last; sequence++) {
                randomMessage.refresh();
                frames.write(message, 0, sequence);
                if (streams.publication.offer(message, 0, messageBytes) < 0) {
                    break;
                }
            }
            sent = sequence;
            return sequence > first;
        }
    }

    /** The far end: counts the messages and acknowledges them. */
    static final class Sink {
        private final AeronStreams streams;
        private final ServingRun run;
        private final int creditEvery;
        private final FragmentHandler onMessage;
        private final UnsafeBuffer credit = new UnsafeBuffer(ByteBuffer.allocateDirect(BenchmarkFrame.HEADER_BYTES));
        private long arrived;
        private long credited;

        Sink(final LoopSettings settings, final AeronStreams streams, final ServingRun run) {
            final Frames frames = new Frames(settings.messageBytes());
            this.streams = streams;
            this.run = run;
            this.creditEvery = settings.creditEvery();
            this.onMessage = (buffer, offset, length, header) -> frames.check(buffer, offset, length, arrived++);
        }

        void receive() {
            int quietPolls = 0;
            while (run.isOn()) {
                if (streams.image.poll(onMessage, POLL_LIMIT) > 0) {
                    quietPolls = 0;
                } else {
                    quietPolls++;
                    Thread.onSpinWait();
                }
                final long due = quietPolls > QUIET_POLLS ? 1 : creditEvery;
                if (arrived - credited >= due) {
                    credit();
                }
                streams.duty();
            }
        }

        private void credit() {
            BenchmarkFrame.writeHeader(credit, 0, 0, 0, arrived, 0, BenchmarkFrame.HEADER_BYTES);
            // Refused: tried again after the next poll.
            if (streams.publication.offer(credit, 0, BenchmarkFrame.HEADER_BYTES) > 0) {
                credited = arrived;
                run.arrived(arrived);
            }
        }
    }
}
