package io.fizeau.validation.handwritten;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.core.message.BenchmarkFrame;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the throughput loop over a socket channel. It writes frames singly or in batches. */
final class TcpNioThroughputClient extends HandWrittenClient implements ThroughputClient {
    private static final int MAX_CREDITS_PER_READ = 64;

    private final SocketChannel channel;
    private final int windowSize;
    private final int burstSize;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final ByteBuffer batch;
    private final UnsafeBuffer batchView;
    private final ByteBuffer credits =
            ByteBuffer.allocateDirect(MAX_CREDITS_PER_READ * TcpNioThroughputServer.CREDIT_BYTES);
    private final UnsafeBuffer creditsView = new UnsafeBuffer(credits);
    private long sentCount;
    private long acknowledgedCount;
    private long targetCount;

    TcpNioThroughputClient(final HandWrittenSettings settings, final SocketChannel channel, final SpinTimeout timeout) {
        super(settings, channel, timeout);
        this.channel = channel;
        this.windowSize = settings.windowSize();
        final int frameBytes = HandWrittenFrames.PREFIX_BYTES + messageBytes;
        this.burstSize = settings.burstSize(Math.max(1, TrialTransport.LOOPBACK_BATCH_BYTES / frameBytes));
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.batch = ByteBuffer.allocateDirect(burstSize * frameBytes).limit(0);
        this.batchView = new UnsafeBuffer(batch);
    }

    @Override
    public long advance(final long messageCount) {
        targetCount += messageCount;
        try {
            while (acknowledgedCount < targetCount) {
                final boolean canWrite =
                        batch.hasRemaining() || sentCount + burstSize <= acknowledgedCount + windowSize;
                if (!canWrite || !write()) {
                    readCredits();
                }
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        return acknowledgedCount;
    }

    @Override
    public void drain() {
        try {
            while (acknowledgedCount < sentCount) {
                if (batch.hasRemaining()) {
                    channel.write(batch);
                }
                readCredits();
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        targetCount = acknowledgedCount;
    }

    private boolean write() throws IOException {
        if (!batch.hasRemaining()) {
            fillBatch();
        }
        channel.write(batch);
        return !batch.hasRemaining();
    }

    private void fillBatch() {
        int position = 0;
        for (long sequence = sentCount, endSequence = sentCount + burstSize; sequence < endSequence; sequence++) {
            randomMessage.refresh();
            frames.write(message, 0, sequence);
            batchView.putInt(position, messageBytes, ByteOrder.LITTLE_ENDIAN);
            batchView.putBytes(position + HandWrittenFrames.PREFIX_BYTES, message, 0, messageBytes);
            position += HandWrittenFrames.PREFIX_BYTES + messageBytes;
        }
        sentCount += burstSize;
        batch.clear();
    }

    private void readCredits() throws IOException {
        final int bytesRead = channel.read(credits);
        if (bytesRead < 0) {
            throw new EOFException("the server has closed the connection");
        }
        if (bytesRead == 0) {
            timeout.idle(acknowledgedCount);
            return;
        }
        final int completeCredits = credits.position() / TcpNioThroughputServer.CREDIT_BYTES;
        if (completeCredits > 0) {
            final int lastCreditOffset =
                    (completeCredits - 1) * TcpNioThroughputServer.CREDIT_BYTES + HandWrittenFrames.PREFIX_BYTES;
            acknowledgedCount = BenchmarkFrame.sequence(creditsView, lastCreditOffset);
            credits.flip().position(completeCredits * TcpNioThroughputServer.CREDIT_BYTES);
            credits.compact();
        }
    }
}
