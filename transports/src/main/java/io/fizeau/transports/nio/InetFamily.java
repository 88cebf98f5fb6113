package io.fizeau.transports.nio;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/**
 * TCP sockets over IPv4 and IPv6.
 *
 * @param transportName the transport name, for error messages.
 * @param options the socket options.
 */
public record InetFamily(String transportName, SocketOptions options) implements SocketFamily {
    @Override
    public SocketAddress resolve(final Address address) {
        return SocketErrors.requireHostPort(transportName, address).resolve();
    }

    @Override
    public BoundSocket bind(final Address address) {
        final HostPort bindAddress = SocketErrors.requireHostPort(transportName, address);
        final InetSocketAddress socketAddress = bindAddress.resolve();
        try {
            final ServerSocketChannel channel = SocketFamily.initialize(ServerSocketChannel.open(), serverChannel -> {
                options.applyReceiveBuffer(serverChannel::setOption);
                serverChannel.bind(socketAddress, options.backlog());
            });
            return new BoundSocket(channel, HostPort.of((InetSocketAddress) channel.getLocalAddress()));
        } catch (final IOException e) {
            throw SocketErrors.cannotListen(bindAddress, e);
        }
    }

    @Override
    public SocketChannel open() throws IOException {
        return SocketFamily.initialize(SocketChannel.open(), new SocketInitializer<>() {
            @Override
            public void initialize(final SocketChannel socket) throws IOException {
                configure(socket);
            }
        });
    }

    @Override
    public void configure(final SocketChannel socket) throws IOException {
        options.applyTo(SocketOptions.SocketOptionSetter.of(socket), socket.supportedOptions());
    }

    @Override
    public Address remoteAddressOf(final SocketChannel socket, final Address listenAddress) throws IOException {
        return HostPort.of((InetSocketAddress) socket.getRemoteAddress());
    }

    /** Detects a TCP self-connect, which can occur when connecting to an unused local port. */
    @Override
    public boolean isSelfConnected(final SocketChannel socket) throws IOException {
        return socket.getLocalAddress().equals(socket.getRemoteAddress());
    }
}
