package io.fizeau.validation.handwritten;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The server of the round-trip loop over a socket channel. It busy-polls. Stateless. */
final class TcpNioEchoServer {
    private TcpNioEchoServer() {}

    /** Opens the listening socket. */
    static HandWrittenServerLoop listen(final HandWrittenSettings settings) throws IOException {
        return HandWrittenTcpChannels.listen((channel, context) -> echo(settings.messageBytes(), channel, context));
    }

    private static void echo(
            final int messageBytes, final SocketChannel channel, final HandWrittenServerContext context)
            throws IOException {
        final ByteBuffer frame = ByteBuffer.allocateDirect(HandWrittenFrames.PREFIX_BYTES + messageBytes);
        final UnsafeBuffer view = new UnsafeBuffer(frame);
        final HandWrittenFrames frames = new HandWrittenFrames(messageBytes);
        long nextSequence = 0;
        while (context.isRunning()) {
            final int bytesRead = channel.read(frame);
            if (bytesRead < 0) {
                return;
            }
            if (frame.hasRemaining()) {
                Thread.onSpinWait();
                continue;
            }
            frames.validate(
                    view, HandWrittenFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), nextSequence);
            frame.flip();
            while (frame.hasRemaining() && context.isRunning()) {
                channel.write(frame);
            }
            frame.clear();
            context.setReceivedCount(++nextSequence);
        }
    }
}
