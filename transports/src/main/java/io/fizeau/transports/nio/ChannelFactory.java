package io.fizeau.transports.nio;

import io.fizeau.core.address.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A factory that wraps sockets in plain or TLS channels. Each node has its own factory. */
@FunctionalInterface
public interface ChannelFactory {
    /** The factory for plaintext channels. */
    ChannelFactory PLAIN = (socket, remoteAddress, isAccepted) -> new PlainChannel(socket);

    /**
     * Creates the channel of a connection. Called by the polling thread.
     *
     * @param socket a non-blocking socket, not yet connected if outbound. The channel takes ownership.
     * @param remoteAddress the remote address.
     * @param isAccepted whether the connection is inbound.
     * @throws IOException on failure, in which case the caller closes the socket.
     */
    ConnectionChannel newChannel(SocketChannel socket, Address remoteAddress, boolean isAccepted) throws IOException;

    /**
     * A channel that delegates directly to the socket.
     *
     * @param socket the underlying socket.
     */
    record PlainChannel(SocketChannel socket) implements ConnectionChannel {
        @Override
        public boolean handshake() {
            return true;
        }

        @Override
        public int read(final ByteBuffer target) throws IOException {
            return socket.read(target);
        }

        @Override
        public int write(final ByteBuffer source) throws IOException {
            return socket.write(source);
        }

        @Override
        public boolean hasBufferedInput() {
            return false;
        }

        @Override
        public boolean wantsWrite() {
            return false;
        }

        @Override
        public void shutdownOutput() throws IOException {
            socket.shutdownOutput();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
