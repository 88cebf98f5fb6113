package io.fizeau.bench.suite.baseline;

import io.aeron.logbuffer.FragmentHandler;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.core.message.BenchmarkFrame;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the throughput baseline over Aeron. It offers one burst per driver duty cycle. Not thread-safe. */
final class AeronThroughputClient extends BaselineClient implements ThroughputClient {
    private static final int OFFERS_PER_DUTY_CYCLE = 64;
    private static final int POLL_LIMIT = 256;

    private final AeronBaselineStreams streams;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final int window;
    private final int burst;
    private final FragmentHandler onCredit;
    private long sent;
    private long acknowledged;
    private long target;

    AeronThroughputClient(
            final BaselineSettings settings,
            final AeronBaselineEndpoint endpoint,
            final AeronBaselineStreams streams,
            final SpinTimeout timeout) {
        super(settings, endpoint, timeout);
        this.streams = streams;
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.window = settings.window();
        this.burst = settings.burst(OFFERS_PER_DUTY_CYCLE);
        this.onCredit = (buffer, offset, length, header) -> acknowledged = BenchmarkFrame.sequence(buffer, offset);
    }

    @Override
    public long advance(final long messages) {
        target += messages;
        while (acknowledged < target) {
            final boolean isSending = sent + burst <= acknowledged + window && offer();
            streams.doWork();
            if (streams.image.poll(onCredit, POLL_LIMIT) == 0 && !isSending) {
                timeout.idle(acknowledged);
            }
        }
        return acknowledged;
    }

    @Override
    public void drain() {
        while (acknowledged < sent) {
            streams.doWork();
            if (streams.image.poll(onCredit, POLL_LIMIT) == 0) {
                timeout.idle(acknowledged);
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
