package io.fizeau.studies.consensus;

import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.TransportException;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.CloseHelper;

/**
 * Consecutive TCP and UDP ports that stay bound until a cluster node uses them. They lie below the ephemeral range, so no
 * outgoing connection takes one while the node is down. In a given range, they lie at the top for the same reason: all other
 * ports are taken from the bottom.
 */
final class PortReservation implements AutoCloseable {
    private static final int MIN_PORT = 10_000;
    private static final int MAX_PORT = 32_000;
    private static final int MAX_ATTEMPTS = 100;

    private final List<Closeable> sockets = new ArrayList<>();
    private int firstPort;

    /** Binds the ports. Throws a {@link TransportException} if the host has no such ports. */
    PortReservation(final String host, final int count, final PortRange range) {
        final int maxAttempts = range.isAny() ? MAX_ATTEMPTS : range.size() / count;
        String reason = "the range is too small";
        for (int attempt = 1; attempt <= maxAttempts; attempt++) {
            firstPort = range.isAny()
                    ? ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT)
                    : range.last() + 1 - attempt * count;
            try {
                final InetAddress address = InetAddress.getByName(host);
                for (int port = firstPort; port < firstPort + count; port++) {
                    sockets.add(new ServerSocket(port, 1, address));
                    sockets.add(new DatagramSocket(port, address));
                }
                return;
            } catch (final IOException e) {
                close();
                reason = String.valueOf(e.getMessage());
            }
        }
        throw TransportException.badRequest("cannot bind " + count + " consecutive ports at " + host + ": " + reason
                + (range.isAny() ? "" : "; widen the port range " + range));
    }

    int firstPort() {
        return firstPort;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(sockets);
        sockets.clear();
    }
}
