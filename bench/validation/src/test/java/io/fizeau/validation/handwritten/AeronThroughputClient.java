package io.fizeau.validation.handwritten;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.core.message.BenchmarkFrame;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the throughput loop over Aeron. It offers one MTU per driver duty cycle. Not thread-safe. */
final class AeronThroughputClient extends HandWrittenClient implements ThroughputClient {

    private static final int POLL_LIMIT = 256;

    private final AeronHandWrittenStreams streams;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final int windowSize;
    private final int burstSize;
    private final FragmentHandler onCredit;
    private long sentCount;
    private long acknowledgedCount;
    private long targetCount;

    AeronThroughputClient(
            final HandWrittenSettings settings,
            final AeronHandWrittenEndpoint endpoint,
            final AeronHandWrittenStreams streams,
            final SpinTimeout timeout) {
        super(settings, endpoint, timeout);
        this.streams = streams;
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.windowSize = settings.windowSize();
        this.burstSize = settings.burstSize(settings.type().mtuBytes(true)
                / BitUtil.align(DataHeaderFlyweight.HEADER_LENGTH + messageBytes, FrameDescriptor.FRAME_ALIGNMENT));
        this.onCredit = (buffer, offset, length, header) -> acknowledgedCount = BenchmarkFrame.sequence(buffer, offset);
    }

    @Override
    public long advance(final long messageCount) {
        targetCount += messageCount;
        while (acknowledgedCount < targetCount) {
            final boolean hasSent = sentCount + burstSize <= acknowledgedCount + windowSize && offerBurst();
            streams.doWork();
            if (streams.image.poll(onCredit, POLL_LIMIT) == 0 && !hasSent) {
                timeout.idle(acknowledgedCount);
            }
        }
        return acknowledgedCount;
    }

    @Override
    public void drain() {
        while (acknowledgedCount < sentCount) {
            streams.doWork();
            if (streams.image.poll(onCredit, POLL_LIMIT) == 0) {
                timeout.idle(acknowledgedCount);
            }
        }
        targetCount = acknowledgedCount;
    }

    private boolean offerBurst() {
        final long firstSequence = sentCount;
        long sequence = firstSequence;
        for (final long endSequence = firstSequence + burstSize; sequence < endSequence; sequence++) {
            randomMessage.refresh();
            frames.write(message, 0, sequence);
            if (streams.publication.offer(message, 0, messageBytes) < 0) {
                break;
            }
        }
        sentCount = sequence;
        return sequence > firstSequence;
    }
}
