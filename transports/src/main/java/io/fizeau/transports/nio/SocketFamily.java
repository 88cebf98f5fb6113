package io.fizeau.transports.nio;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.Channel;
import java.nio.channels.SocketChannel;

/**
 * A family of stream sockets: how they are opened, bound and addressed. Each node has its own instance, which holds the
 * socket options.
 *
 * @implSpec Implementations are stateless or immutable. The node owns and closes every channel returned.
 */
public interface SocketFamily {
    /**
     * Resolves an address. May block on a name lookup.
     *
     * @throws TransportException if the address has the wrong form for this family or cannot be resolved.
     */
    SocketAddress resolve(Address address);

    /**
     * Opens a listening socket.
     *
     * @throws TransportException if the address has the wrong form, is in use or is not local. No resources are leaked.
     */
    BoundSocket bind(Address address);

    /**
     * Opens an unconnected client socket, with the options that must be set before connecting.
     *
     * @throws IOException on failure. No resources are leaked.
     */
    SocketChannel open() throws IOException;

    /**
     * Sets the options of an accepted socket.
     *
     * @throws IOException on failure, for example if the peer has disconnected.
     */
    void configure(SocketChannel socket) throws IOException;

    /**
     * Returns the peer address of an accepted socket.
     *
     * @param listenAddress the listener's address; returned if the peer has none, as with a Unix domain socket.
     * @throws IOException if the peer has disconnected.
     */
    Address remoteAddressOf(SocketChannel socket, Address listenAddress) throws IOException;

    /**
     * Returns whether a socket is connected to itself, which means that no server is listening. Called once, when a
     * connect completes.
     *
     * @throws IOException if the socket is closed.
     */
    boolean isSelfConnected(SocketChannel socket) throws IOException;

    /** Initializes a new channel and returns it, or closes it on failure. */
    static <C extends Channel> C initialize(final C channel, final SocketInitializer<C> initializer)
            throws IOException {
        try {
            initializer.initialize(channel);
            return channel;
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * An initialization step for a new channel.
     *
     * @param <C> the channel type.
     */
    @FunctionalInterface
    interface SocketInitializer<C extends Channel> {
        /** Initializes the channel. */
        void initialize(C channel) throws IOException;
    }
}
