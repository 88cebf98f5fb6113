package io.fizeau.transports.nio;

import io.fizeau.core.address.Address;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;

/**
 * A listening socket.
 *
 * @param channel the bound channel, which this record closes.
 * @param address the bound address, with the actual port.
 * @param cleanup deletes leftover files, such as a socket file. Called once after the channel is closed, from any
 *     thread.
 */
public record BoundSocket(ServerSocketChannel channel, Address address, Closeable cleanup) implements Closeable {
    /** Creates a socket that needs no cleanup. */
    public BoundSocket(final ServerSocketChannel channel, final Address address) {
        this(channel, address, BoundSocket::noCleanup);
    }

    /** Closes the channel, and runs the cleanup even if that fails. */
    @Override
    public void close() throws IOException {
        try {
            channel.close();
        } finally {
            cleanup.close();
        }
    }

    private static void noCleanup() {}
}
