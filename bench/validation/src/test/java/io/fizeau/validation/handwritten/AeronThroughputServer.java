package io.fizeau.validation.handwritten;

import io.aeron.logbuffer.FragmentHandler;
import io.fizeau.core.message.BenchmarkFrame;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The server of the throughput loop over Aeron. It counts messages and sends credits: header-only messages whose
 * sequence field is the number of messages received. Confined to the serving thread.
 */
final class AeronThroughputServer {
    private static final int POLL_LIMIT = 256;

    /** After this many empty polls, the sender is presumably blocked, so the server acknowledges a partial batch. */
    private static final int MAX_IDLE_POLLS = 1 << 12;

    private final AeronHandWrittenStreams streams;
    private final HandWrittenServerContext context;
    private final int creditInterval;
    private final FragmentHandler onMessage;
    private final UnsafeBuffer credit = new UnsafeBuffer(ByteBuffer.allocateDirect(BenchmarkFrame.HEADER_BYTES));
    private long receivedCount;
    private long creditedCount;

    AeronThroughputServer(
            final HandWrittenSettings settings,
            final AeronHandWrittenStreams streams,
            final HandWrittenServerContext context) {
        final HandWrittenFrames frames = new HandWrittenFrames(settings.messageBytes());
        this.streams = streams;
        this.context = context;
        this.creditInterval = settings.creditInterval();
        this.onMessage = (buffer, offset, length, header) -> frames.validate(buffer, offset, length, receivedCount++);
    }

    void receive() {
        int idlePolls = 0;
        while (context.isRunning()) {
            if (streams.image.poll(onMessage, POLL_LIMIT) > 0) {
                idlePolls = 0;
            } else {
                idlePolls++;
                Thread.onSpinWait();
            }
            final long creditThreshold = idlePolls > MAX_IDLE_POLLS ? 1 : creditInterval;
            if (receivedCount - creditedCount >= creditThreshold) {
                sendCredit();
            }
            streams.doWork();
        }
    }

    private void sendCredit() {
        BenchmarkFrame.writeHeader(credit, 0, 0, 0, receivedCount, 0, BenchmarkFrame.HEADER_BYTES);
        // If back-pressured, retry after the next poll.
        if (streams.publication.offer(credit, 0, BenchmarkFrame.HEADER_BYTES) > 0) {
            creditedCount = receivedCount;
            context.setReceivedCount(receivedCount);
        }
    }
}
