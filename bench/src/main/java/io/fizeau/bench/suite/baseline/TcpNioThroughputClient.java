package io.fizeau.bench.suite.baseline;

import io.fizeau.bench.fork.fixture.TrialTransport;
import io.fizeau.bench.fork.load.RandomMessage;
import io.fizeau.core.message.BenchmarkFrame;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the throughput baseline over a socket channel. It writes frames singly or in batches. */
final class TcpNioThroughputClient extends BaselineClient implements ThroughputClient {
    private static final int MAX_CREDITS_PER_READ = 64;

    private final SocketChannel channel;
    private final int window;
    private final int burst;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final ByteBuffer batch;
    private final UnsafeBuffer batchView;
    private final ByteBuffer credits =
            ByteBuffer.allocateDirect(MAX_CREDITS_PER_READ * TcpNioThroughputServer.CREDIT_BYTES);
    private final UnsafeBuffer creditsView = new UnsafeBuffer(credits);
    private long sent;
    private long acknowledged;
    private long target;

    TcpNioThroughputClient(final BaselineSettings settings, final SocketChannel channel, final SpinTimeout timeout) {
        super(settings, channel, timeout);
        this.channel = channel;
        this.window = settings.window();
        final int frameBytes = BaselineFrames.PREFIX_BYTES + messageBytes;
        this.burst = settings.burst(Math.max(1, TrialTransport.LOOPBACK_BATCH_BYTES / frameBytes));
        this.randomMessage = new RandomMessage(messageBytes, BenchmarkFrame.HEADER_BYTES);
        this.message = randomMessage.buffer();
        this.batch = ByteBuffer.allocateDirect(burst * frameBytes).limit(0);
        this.batchView = new UnsafeBuffer(batch);
    }

    @Override
    public long advance(final long messages) {
        target += messages;
        try {
            while (acknowledged < target) {
                final boolean canWrite = batch.hasRemaining() || sent + burst <= acknowledged + window;
                if (!canWrite || !write()) {
                    readCredits();
                }
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        return acknowledged;
    }

    @Override
    public void drain() {
        try {
            while (acknowledged < sent) {
                if (batch.hasRemaining()) {
                    channel.write(batch);
                }
                readCredits();
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        target = acknowledged;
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
        for (long sequence = sent, end = sent + burst; sequence < end; sequence++) {
            randomMessage.refresh();
            frames.write(message, 0, sequence);
            batchView.putInt(position, messageBytes, ByteOrder.LITTLE_ENDIAN);
            batchView.putBytes(position + BaselineFrames.PREFIX_BYTES, message, 0, messageBytes);
            position += BaselineFrames.PREFIX_BYTES + messageBytes;
        }
        sent += burst;
        batch.clear();
    }

    private void readCredits() throws IOException {
        final int count = channel.read(credits);
        if (count < 0) {
            throw new EOFException("the server has closed the connection");
        }
        if (count == 0) {
            timeout.idle(acknowledged);
            return;
        }
        final int completeCredits = credits.position() / TcpNioThroughputServer.CREDIT_BYTES;
        if (completeCredits > 0) {
            final int last = (completeCredits - 1) * TcpNioThroughputServer.CREDIT_BYTES + BaselineFrames.PREFIX_BYTES;
            acknowledged = BenchmarkFrame.sequence(creditsView, last);
            credits.flip().position(completeCredits * TcpNioThroughputServer.CREDIT_BYTES);
            credits.compact();
        }
    }
}
