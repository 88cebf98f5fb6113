package io.fizeau.validation.handwritten;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteOrder;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** The server of the round-trip loop over blocking socket streams. */
final class TcpBlockingEchoServer implements HandWrittenServerLoop {
    private static final int ACCEPT_TIMEOUT_MS = 200;

    private final HandWrittenSettings settings;
    private final ServerSocket serverSocket;

    TcpBlockingEchoServer(final HandWrittenSettings settings) throws IOException {
        this.settings = settings;
        this.serverSocket = new ServerSocket();
        serverSocket.bind(HostPort.loopback().resolve());
        serverSocket.setSoTimeout(ACCEPT_TIMEOUT_MS);
    }

    @Override
    public Address address() {
        return HostPort.of((InetSocketAddress) serverSocket.getLocalSocketAddress());
    }

    @Override
    public void serve(final HandWrittenServerContext context) throws IOException {
        while (true) {
            try (Socket socket = serverSocket.accept()) {
                socket.setTcpNoDelay(true);
                echo(context, socket.getInputStream(), socket.getOutputStream());
                return;
            } catch (final SocketTimeoutException e) {
                if (!context.isRunning()) {
                    return;
                }
            }
        }
    }

    /** Echoes messages until the client closes its socket or dies. */
    private void echo(final HandWrittenServerContext context, final InputStream in, final OutputStream out)
            throws IOException {
        final HandWrittenFrames frames = new HandWrittenFrames(settings.messageBytes());
        final byte[] frame = new byte[HandWrittenFrames.PREFIX_BYTES + settings.messageBytes()];
        final UnsafeBuffer view = new UnsafeBuffer(frame);
        long nextSequence = 0;
        while (in.readNBytes(frame, 0, frame.length) == frame.length) {
            frames.validate(
                    view, HandWrittenFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), nextSequence);
            out.write(frame);
            context.setReceivedCount(++nextSequence);
        }
    }

    @Override
    public void close() {
        CloseHelper.close(serverSocket);
    }
}
