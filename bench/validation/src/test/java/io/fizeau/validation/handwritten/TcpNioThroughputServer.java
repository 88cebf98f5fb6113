package io.fizeau.validation.handwritten;

import io.fizeau.core.message.BenchmarkFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The server of the throughput loop over a socket channel. It reads all available bytes, validates the frames in
 * place, and sends credits: header-only frames whose sequence field is the number of messages received. Confined to the
 * serving thread.
 */
final class TcpNioThroughputServer {
    private static final int RECEIVE_BUFFER_BYTES = 256 << 10;
    static final int CREDIT_BYTES = HandWrittenFrames.PREFIX_BYTES + BenchmarkFrame.HEADER_BYTES;

    /** After this many empty reads, the sender is presumably blocked, so the server acknowledges a partial batch. */
    private static final int MAX_IDLE_READS = 1024;

    private final SocketChannel channel;
    private final HandWrittenServerContext context;
    private final HandWrittenFrames frames;
    private final int frameBytes;
    private final int creditInterval;
    private final ByteBuffer receiveBuffer;
    private final UnsafeBuffer view;
    private final ByteBuffer credit = ByteBuffer.allocateDirect(CREDIT_BYTES);
    private final UnsafeBuffer creditView = new UnsafeBuffer(credit);
    private long receivedCount;
    private long creditedCount;

    private TcpNioThroughputServer(
            final HandWrittenSettings settings, final SocketChannel channel, final HandWrittenServerContext context) {
        this.channel = channel;
        this.context = context;
        this.frames = new HandWrittenFrames(settings.messageBytes());
        this.frameBytes = HandWrittenFrames.PREFIX_BYTES + settings.messageBytes();
        this.creditInterval = settings.creditInterval();
        this.receiveBuffer = ByteBuffer.allocateDirect(Math.max(RECEIVE_BUFFER_BYTES, 2 * frameBytes));
        this.view = new UnsafeBuffer(receiveBuffer);
    }

    /** Opens the listening socket. */
    static HandWrittenServerLoop listen(final HandWrittenSettings settings) throws IOException {
        return HandWrittenTcpChannels.listen(
                (channel, context) -> new TcpNioThroughputServer(settings, channel, context).receive());
    }

    private void receive() throws IOException {
        int idleReads = 0;
        while (context.isRunning()) {
            final int bytesRead = channel.read(receiveBuffer);
            if (bytesRead > 0) {
                idleReads = 0;
                validateFrames();
                if (receivedCount - creditedCount >= creditInterval) {
                    sendCredit();
                }
            } else if (bytesRead < 0) {
                return;
            } else {
                Thread.onSpinWait();
                if (++idleReads == MAX_IDLE_READS && receivedCount > creditedCount) {
                    sendCredit();
                }
            }
        }
    }

    private void validateFrames() {
        final int end = receiveBuffer.position();
        int position = 0;
        long sequence = receivedCount;
        while (end - position >= frameBytes) {
            final int length = view.getInt(position, ByteOrder.LITTLE_ENDIAN);
            frames.validate(view, position + HandWrittenFrames.PREFIX_BYTES, length, sequence);
            sequence++;
            position += frameBytes;
        }
        receivedCount = sequence;
        receiveBuffer.flip().position(position);
        receiveBuffer.compact();
    }

    private void sendCredit() throws IOException {
        creditView.putInt(0, BenchmarkFrame.HEADER_BYTES, ByteOrder.LITTLE_ENDIAN);
        BenchmarkFrame.writeHeader(
                creditView, HandWrittenFrames.PREFIX_BYTES, 0, 0, receivedCount, 0, BenchmarkFrame.HEADER_BYTES);
        credit.clear();
        while (credit.hasRemaining() && context.isRunning()) {
            channel.write(credit);
        }
        creditedCount = receivedCount;
        context.setReceivedCount(receivedCount);
    }
}
