package io.fizeau.bench.suite.baseline;

import io.aeron.logbuffer.FragmentHandler;
import io.fizeau.core.message.BenchmarkFrame;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The server side, which counts and acknowledges messages. */
final class AeronThroughputServer {
    private final AeronBaselineStreams streams;
    private final BaselineServerContext context;
    private final int creditInterval;
    private final FragmentHandler onMessage;
    private final UnsafeBuffer credit = new UnsafeBuffer(ByteBuffer.allocateDirect(BenchmarkFrame.HEADER_BYTES));
    private long received;
    private long credited;

    AeronThroughputServer(
            final BaselineSettings settings, final AeronBaselineStreams streams, final BaselineServerContext context) {
        final BaselineFrames frames = new BaselineFrames(settings.messageBytes());
        this.streams = streams;
        this.context = context;
        this.creditInterval = settings.creditInterval();
        this.onMessage = (buffer, offset, length, header) -> frames.validate(buffer, offset, length, received++);
    }

    void receive() {
        int idlePolls = 0;
        while (context.isRunning()) {
            if (streams.image.poll(onMessage, AeronThroughputBaseline.POLL_LIMIT) > 0) {
                idlePolls = 0;
            } else {
                idlePolls++;
                Thread.onSpinWait();
            }
            final long creditThreshold = idlePolls > AeronThroughputBaseline.MAX_IDLE_POLLS ? 1 : creditInterval;
            if (received - credited >= creditThreshold) {
                sendCredit();
            }
            streams.doWork();
        }
    }

    private void sendCredit() {
        BenchmarkFrame.writeHeader(credit, 0, 0, 0, received, 0, BenchmarkFrame.HEADER_BYTES);
        // If back-pressured, retry after the next poll.
        if (streams.publication.offer(credit, 0, BenchmarkFrame.HEADER_BYTES) > 0) {
            credited = received;
            context.setReceivedCount(received);
        }
    }
}
