package io.fizeau.core.tck;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the ports of servers that a test closes, and then expects to be unreachable. The kernel could give an ephemeral port to
 * another program's server meanwhile. Thread-safe.
 */
final class ReleasedPorts {
    /** The range ends below the ephemeral ports of Linux and macOS. */
    private static final int FIRST_PORT = 12_000;

    private static final int PORT_COUNT = 20_000;

    /** Processes with consecutive IDs start far apart. */
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * 997 % PORT_COUNT));

    private ReleasedPorts() {}

    /** Returns the address with an unused port in place of port 0, and any other address unchanged. */
    static Address assign(final Address address) {
        if (address instanceof HostPort any && any.port() == 0) {
            for (int i = 0; i < PORT_COUNT; i++) {
                final HostPort candidate = new HostPort(any.host(), FIRST_PORT + NEXT.getAndIncrement() % PORT_COUNT);
                if (isUnused(candidate.resolve())) {
                    return candidate;
                }
            }
        }
        return address;
    }

    private static boolean isUnused(final InetSocketAddress address) {
        try (ServerSocket tcp = new ServerSocket(address.getPort(), 1, address.getAddress());
                DatagramSocket udp = new DatagramSocket(address)) {
            return tcp.isBound() && udp.isBound();
        } catch (final IOException e) {
            return false;
        }
    }
}
