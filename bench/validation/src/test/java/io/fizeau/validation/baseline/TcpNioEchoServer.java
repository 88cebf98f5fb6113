package io.fizeau.validation.baseline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The server of the round-trip baseline over a socket channel. It busy-polls. Stateless. */
final class TcpNioEchoServer {
    private TcpNioEchoServer() {}

    /** Opens the listening socket. */
    static BaselineServerLoop listen(final BaselineSettings settings) throws IOException {
        return BaselineTcpChannels.listen((channel, context) -> echo(settings.messageBytes(), channel, context));
    }

    private static void echo(final int messageBytes, final SocketChannel channel, final BaselineServerContext context)
            throws IOException {
        final ByteBuffer frame = ByteBuffer.allocateDirect(BaselineFrames.PREFIX_BYTES + messageBytes);
        final UnsafeBuffer view = new UnsafeBuffer(frame);
        final BaselineFrames frames = new BaselineFrames(messageBytes);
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
            frames.validate(view, BaselineFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), nextSequence);
            frame.flip();
            while (frame.hasRemaining() && context.isRunning()) {
                channel.write(frame);
            }
            frame.clear();
            context.setReceivedCount(++nextSequence);
        }
    }
}
