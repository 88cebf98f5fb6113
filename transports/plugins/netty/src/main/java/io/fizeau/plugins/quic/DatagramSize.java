package io.fizeau.plugins.quic;

import io.fizeau.core.host.HostPlatform;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;

/**
 * The largest UDP payload that IP does not fragment, as QUIC requires (RFC 9000, section 14). Each side announces its size in
 * the handshake, and both use the smaller one. Stateless.
 *
 * <p>The library's own MTU discovery is no substitute: it needs the DF bit, which Netty does not set, so every probe would succeed.
 */
final class DatagramSize {
    /** QUIC's minimum, and the library's default. */
    static final int MIN_BYTES = 1200;

    /** Fits an MTU of 1,500 bytes, also with IPv6. The limit keeps loopback comparable with Ethernet. */
    static final int MAX_BYTES = 1452;

    private static final int IPV4_AND_UDP_HEADER_BYTES = 28;
    private static final int IPV6_AND_UDP_HEADER_BYTES = 48;

    // See ip(7).
    private static final int IPPROTO_IP = 0;
    private static final int IP_MTU = 14;

    private DatagramSize() {}

    /** Returns the size for the path to a server, or the minimum if its MTU is unknown. Sends nothing. */
    static int toward(final InetSocketAddress server) {
        try {
            return forMtu(
                    HostPlatform.isLinux() && Epoll.isAvailable() ? pathMtu(server) : outgoingMtu(server),
                    server.getAddress());
        } catch (final IOException e) {
            return MIN_BYTES; // the connection reports an unreachable server
        }
    }

    /** Returns the size for a listener. One without a single interface leaves the limit to its clients. */
    static int at(final InetAddress local) throws IOException {
        final NetworkInterface device = NetworkInterface.getByInetAddress(local);
        return device == null ? MAX_BYTES : forMtu(device.getMTU(), local);
    }

    static int forMtu(final int mtuBytes, final InetAddress address) {
        final int headerBytes = address instanceof Inet4Address ? IPV4_AND_UDP_HEADER_BYTES : IPV6_AND_UDP_HEADER_BYTES;
        return Math.max(MIN_BYTES, Math.min(MAX_BYTES, mtuBytes - headerBytes));
    }

    /** Linux also knows the MTU of the route, and what routers have reported to earlier traffic. */
    private static int pathMtu(final InetSocketAddress server) throws IOException {
        final Socket socket = Socket.newSocketDgram();
        try {
            socket.connect(server);
            return socket.getIntOpt(IPPROTO_IP, IP_MTU);
        } finally {
            socket.close();
        }
    }

    private static int outgoingMtu(final InetSocketAddress server) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(server);
            final NetworkInterface device = NetworkInterface.getByInetAddress(socket.getLocalAddress());
            if (device == null) {
                throw new IOException("no interface has the address " + socket.getLocalAddress());
            }
            return device.getMTU();
        }
    }
}
