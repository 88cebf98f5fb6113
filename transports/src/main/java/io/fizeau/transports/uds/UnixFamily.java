package io.fizeau.transports.uds;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.transports.nio.BoundSocket;
import io.fizeau.transports.nio.SocketFamily;
import io.fizeau.transports.socket.PeerRejectedException;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.socket.SocketFile;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.attribute.UserPrincipal;
import jdk.net.ExtendedSocketOptions;

/**
 * Unix domain sockets addressed by path.
 *
 * @param sendBufferBytes SO_SNDBUF, or 0 for the system default.
 * @param backlog the listen backlog.
 */
record UnixFamily(int sendBufferBytes, int backlog) implements SocketFamily {

    @Override
    public SocketAddress resolve(final Address address) {
        return SocketFile.address(path(address));
    }

    @Override
    public BoundSocket bind(final Address address) {
        final String path = path(address);
        try {
            final ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            try {
                return new BoundSocket(channel, address, SocketFile.bind(channel, path, backlog));
            } catch (final RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("open a socket at " + path, e);
        }
    }

    @Override
    public SocketChannel open() throws IOException {
        return SocketFamily.initialize(SocketChannel.open(StandardProtocolFamily.UNIX), this::configure);
    }

    @Override
    public void configure(final SocketChannel socket) throws IOException {
        if (sendBufferBytes > 0) {
            socket.setOption(StandardSocketOptions.SO_SNDBUF, sendBufferBytes);
        }
    }

    /** Returns the listener's address, because a client socket has no path. */
    @Override
    public Address remoteAddressOf(final SocketChannel socket, final Address listenAddress) {
        return listenAddress;
    }

    /** Returns false, as Unix domain sockets cannot self-connect. Also verifies the server's user. */
    @Override
    public boolean isSelfConnected(final SocketChannel socket) throws IOException {
        requireTrustedPeerUser(socket);
        return false;
    }

    /**
     * Checks with SO_PEERCRED that the server runs as this user or as root.
     *
     * @throws PeerRejectedException if it does not.
     * @throws IOException if the channel is closed.
     */
    static void requireTrustedPeerUser(final SocketChannel socket) throws IOException {
        final UserPrincipal peerUser =
                socket.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
        if (!peerUser.equals(HostPlatform.current().currentUser())
                && !peerUser.getName().equals("root")) {
            throw new PeerRejectedException("the listening process belongs to user " + peerUser.getName());
        }
    }

    private static String path(final Address address) {
        if (address instanceof LocalPath path) {
            return path.path();
        }
        throw TransportException.badRequest("address " + address.text()
                + " is not valid for uds: specify an absolute path, for example /tmp/fizeau.sock");
    }
}
