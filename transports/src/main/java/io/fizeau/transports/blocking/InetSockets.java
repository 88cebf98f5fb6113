package io.fizeau.transports.blocking;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.socket.SocketOptions;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A factory of blocking {@code java.net} TCP sockets, plain or with TLS. Immutable and thread-safe.
 *
 * @param transportName the transport name, for error messages.
 * @param options the socket options.
 * @param readTimeoutMs the read timeout of the streams that are opened with a read timeout; 0 means no timeout.
 * @param decorator the decorator for each socket.
 */
public record InetSockets(String transportName, SocketOptions options, int readTimeoutMs, SocketDecorator decorator)
        implements BlockingSockets {

    @Override
    public BlockingAcceptor listen(final Address address) {
        final HostPort hostPort = SocketErrors.requireHostPort(transportName, address);
        final InetSocketAddress socketAddress = hostPort.resolve();
        ServerSocket socket = null;
        try {
            socket = new WrappingServerSocket();
            options.applyReceiveBuffer(socket::setOption);
            socket.bind(socketAddress, options.backlog());
        } catch (final IOException e) {
            closeAfterFailure(e, socket);
            throw SocketErrors.cannotListen(hostPort, e);
        }
        return new SocketAcceptor(socket, HostPort.of((InetSocketAddress) socket.getLocalSocketAddress()));
    }

    @Override
    public BlockingStream open(final Address address, final boolean hasReadTimeout) {
        final HostPort hostPort = SocketErrors.requireHostPort(transportName, address);
        final InetSocketAddress socketAddress = hostPort.resolve();
        final Socket socket = decorator.newSocket();
        try {
            options.applyTo(SocketOptions.SocketOptionSetter.of(socket), socket.supportedOptions());
            if (hasReadTimeout) {
                socket.setSoTimeout(readTimeoutMs);
            }
        } catch (final IOException e) {
            closeAfterFailure(e, socket);
            throw SocketErrors.operationFailed("open a socket to " + hostPort.text(), e);
        }
        return decorator.wrap(new SocketStream(socket, hostPort, socketAddress, options));
    }

    private static void closeAfterFailure(final IOException failure, final @Nullable Closeable socket) {
        try (socket) {
            return;
        } catch (final IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** A server socket that accepts into sockets created by the decorator. */
    private final class WrappingServerSocket extends ServerSocket {
        WrappingServerSocket() throws IOException {}

        @Override
        public Socket accept() throws IOException {
            final Socket acceptedSocket = decorator.newSocket();
            implAccept(acceptedSocket);
            return acceptedSocket;
        }
    }

    /** A listening TCP socket. */
    private final class SocketAcceptor implements BlockingAcceptor {
        private final ServerSocket socket;
        private final HostPort address;

        SocketAcceptor(final ServerSocket socket, final HostPort address) {
            this.socket = socket;
            this.address = address;
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public @Nullable BlockingStream accept(final int timeoutMs) throws IOException {
            final Socket acceptedSocket;
            try {
                socket.setSoTimeout(timeoutMs);
                acceptedSocket = socket.accept();
            } catch (final SocketTimeoutException e) {
                return null;
            }
            final HostPort remoteAddress = HostPort.of((InetSocketAddress) acceptedSocket.getRemoteSocketAddress());
            return decorator.wrap(new SocketStream(acceptedSocket, remoteAddress, null, options));
        }

        @Override
        public boolean isClosed() {
            return socket.isClosed();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
