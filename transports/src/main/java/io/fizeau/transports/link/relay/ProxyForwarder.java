package io.fizeau.transports.link.relay;

import io.aeron.protocol.DataHeaderFlyweight;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketSink;
import io.fizeau.transports.socket.AeronConnect;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Receives datagrams from both sides, passes them through the impaired paths and sends them at their release time.
 * Confined to the relay thread.
 */
final class ProxyForwarder implements PacketForwarder {
    /** Length of the session ID that prefixes each packet inside the paths. */
    static final int SESSION_ID_BYTES = 4;

    /** The requested size of each socket buffer. */
    static final int BUFFER_BYTES = 4 << 20;

    private static final int MAX_DATAGRAM_BYTES = 65_536;
    private static final int BATCH_SIZE = 16;
    private static final int MAX_SESSIONS = 1024;
    /** Spin time after the last packet. */
    private static final long SPIN_NS = 50_000;
    /** Spin time before a release, because a parked thread can wake up this late. */
    private static final long WAKEUP_LATENCY_NS = 150_000;
    /** Selector timeouts have millisecond granularity, which is too coarse for shorter waits. */
    private static final long MIN_SELECT_WAIT_NS = 2_000_000;

    private static final long MAX_WAIT_MS = 5;
    private static final long NS_PER_MS = 1_000_000;

    private final Selector selector;
    private final PacketLog log = new PacketLog();
    private final ByteBuffer packet = ByteBuffer.allocateDirect(SESSION_ID_BYTES + MAX_DATAGRAM_BYTES);
    private final UnsafeBuffer packetView = new UnsafeBuffer(packet);
    private final List<Frontend> frontends = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();

    /** The sinks are preallocated to keep the hot path allocation-free. */
    private final PacketSink serverSink =
            (buffer, offset, length) -> send(buffer, offset, length, LinkDirection.TO_SERVER);

    private final PacketSink clientSink =
            (buffer, offset, length) -> send(buffer, offset, length, LinkDirection.TO_CLIENT);
    private long unreachableCount;
    private long lastWorkNs = System.nanoTime();

    /**
     * The proxy's socket that stands for a target: a server, or the port on which an Aeron client receives its responses.
     *
     * @param direction the direction of the packets to the target.
     * @param sessions the sessions by the address of their source.
     */
    private record Frontend(
            DatagramChannel channel,
            InetSocketAddress target,
            LinkDirection direction,
            Map<SocketAddress, Session> sessions) {
        LinkDirection replyDirection() {
            return direction == LinkDirection.TO_SERVER ? LinkDirection.TO_CLIENT : LinkDirection.TO_SERVER;
        }
    }

    ProxyForwarder(final Selector selector) {
        this.selector = selector;
    }

    /** Returns the address of the frontend for a target, and opens it on first use. */
    InetSocketAddress frontendOf(final InetSocketAddress target, final LinkDirection direction) throws IOException {
        for (final Frontend frontend : frontends) {
            if (frontend.target.equals(target) && frontend.direction == direction) {
                return (InetSocketAddress) frontend.channel.getLocalAddress();
            }
        }
        final DatagramChannel channel = Session.openChannel(target.getAddress(), selector);
        frontends.add(new Frontend(channel, target, direction, new HashMap<>()));
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /** Closes all frontends and sessions. */
    void reset() throws IOException {
        for (final Frontend frontend : frontends) {
            frontend.channel.close();
        }
        for (final Session session : sessions) {
            session.upstream().close();
        }
        frontends.clear();
        sessions.clear();

        unreachableCount = 0;
        selector.selectNow();
    }

    /** Returns the local ports of all sockets. */
    List<Integer> ports() throws IOException {
        final List<Integer> ports = new ArrayList<>();
        for (final Frontend frontend : frontends) {
            ports.add(((InetSocketAddress) frontend.channel.getLocalAddress()).getPort());
        }
        for (final Session session : sessions) {
            ports.add(((InetSocketAddress) session.upstream().getLocalAddress()).getPort());
        }
        return ports;
    }

    /** Returns the number of ICMP port unreachable errors. */
    long unreachableCount() {
        return unreachableCount;
    }

    @Override
    public int forward(final LinkPaths paths) {
        try {
            int workCount = release(paths, System.nanoTime());
            for (int i = 0; i < frontends.size(); i++) {
                workCount += receiveFromSources(frontends.get(i), paths);
            }
            for (int i = 0; i < sessions.size(); i++) {
                workCount += receiveFromTarget(sessions.get(i), paths);
            }
            return workCount;
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "proxy socket error: " + e, e);
        }
    }

    @Override
    public void idle(final int workCount, final LinkPaths paths) {
        final long nowNs = System.nanoTime();
        if (workCount > 0) {
            lastWorkNs = nowNs;
            return;
        }
        final long releaseNs = paths.nextReleaseNs(nowNs);
        final long timeToReleaseNs = releaseNs == Long.MAX_VALUE ? Long.MAX_VALUE : releaseNs - nowNs;
        if (timeToReleaseNs < WAKEUP_LATENCY_NS || nowNs - lastWorkNs < SPIN_NS) {
            Thread.onSpinWait();
        } else if (timeToReleaseNs < MIN_SELECT_WAIT_NS) {
            LockSupport.parkNanos(Math.min(SPIN_NS, timeToReleaseNs - WAKEUP_LATENCY_NS));
        } else {
            select(Math.min(MAX_WAIT_MS, timeToReleaseNs / NS_PER_MS - 1));
        }
    }

    @Override
    public PacketLog log() {
        return log;
    }

    @Override
    public void onClose() {
        try {
            reset();
            selector.close();
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "failed to close the proxy: " + e, e);
        }
    }

    private void select(final long timeoutMs) {
        try {
            selector.select(Math.max(1, timeoutMs));
            selector.selectedKeys().clear();
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "proxy select failed: " + e, e);
        }
    }

    private int receiveFromSources(final Frontend frontend, final LinkPaths paths) throws IOException {
        int count = 0;
        while (count < BATCH_SIZE) {
            packet.clear().position(SESSION_ID_BYTES);
            final InetSocketAddress source = (InetSocketAddress) frontend.channel.receive(packet);
            if (source == null) {
                break;
            }
            count++;
            redirectResponses(source.getAddress());
            offer(getOrCreateSession(source, frontend), paths, frontend.direction);
        }
        return count;
    }

    /** If the packet names the port for an Aeron client's responses, replaces it by that of a frontend. */
    private void redirectResponses(final InetAddress client) throws IOException {
        final int messageOffset = SESSION_ID_BYTES + DataHeaderFlyweight.HEADER_LENGTH;
        if (AeronConnect.isAt(packetView, messageOffset, packet.position() - messageOffset)) {
            final int portOffset = messageOffset + AeronConnect.PORT_OFFSET;
            final InetSocketAddress target =
                    new InetSocketAddress(client, packetView.getInt(portOffset, ByteOrder.LITTLE_ENDIAN));
            packetView.putInt(
                    portOffset, frontendOf(target, LinkDirection.TO_CLIENT).getPort(), ByteOrder.LITTLE_ENDIAN);
        }
    }

    private int receiveFromTarget(final Session session, final LinkPaths paths) throws IOException {
        int count = 0;
        while (count < BATCH_SIZE) {
            packet.clear().position(SESSION_ID_BYTES);
            if (!receive(session)) {
                break;
            }
            count++;
            offer(session, paths, session.frontend().replyDirection());
        }
        return count;
    }

    private boolean receive(final Session session) throws IOException {
        try {
            return session.upstream().receive(packet) != null;
        } catch (final PortUnreachableException e) {
            // The target is not listening. The datagram is lost, as on a real network.
            unreachableCount++;
            return false;
        }
    }

    private void offer(final Session session, final LinkPaths paths, final LinkDirection direction) {
        packet.putInt(0, session.id());
        final ImpairedPath path = paths.path(direction);
        final long nowNs = System.nanoTime();
        final int length = packet.position();
        log.record(nowNs, direction, path.offer(nowNs, packetView, 0, length), packetView, length);
        if (path.nextReleaseNs() - nowNs <= 0) {
            release(paths, nowNs);
        }
    }

    private Session getOrCreateSession(final SocketAddress source, final Frontend frontend) throws IOException {
        Session session = frontend.sessions.get(source);
        if (session == null) {
            if (sessions.size() == MAX_SESSIONS) {
                throw new IOException("more than " + MAX_SESSIONS + " clients");
            }
            session = new Session(
                    sessions.size(),
                    source,
                    frontend,
                    Session.openChannel(frontend.target.getAddress(), selector).connect(frontend.target));
            sessions.add(session);
            frontend.sessions.put(source, session);
        }
        return session;
    }

    private int release(final LinkPaths paths, final long nowNs) {
        return paths.toServer().poll(nowNs, serverSink) + paths.toClient().poll(nowNs, clientSink);
    }

    private boolean send(final DirectBuffer buffer, final int offset, final int length, final LinkDirection direction) {
        final ByteBuffer bytes = Objects.requireNonNull(buffer.byteBuffer());
        bytes.limit(offset + length).position(offset + SESSION_ID_BYTES);
        final Session session = sessions.get(bytes.getInt(offset));
        try {
            final int sentBytes = direction == session.frontend().direction
                    ? session.upstream().write(bytes)
                    : session.frontend().channel.send(bytes, session.source());
            return sentBytes > 0 || length == SESSION_ID_BYTES;
        } catch (final PortUnreachableException e) {
            unreachableCount++;
            return true;
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "proxy socket error: " + e, e);
        }
    }

    /**
     * The proxy's state for one source. Confined to the relay thread.
     *
     * @param id the session ID that prefixes its packets.
     * @param frontend where the source sends to.
     * @param upstream the socket connected to the frontend's target.
     */
    private record Session(int id, SocketAddress source, Frontend frontend, DatagramChannel upstream) {

        /** Opens a non-blocking channel on an ephemeral port, with large socket buffers. */
        static DatagramChannel openChannel(final InetAddress host, final Selector selector) throws IOException {
            // The kernel would count the drops of a dual-stack socket in another table.
            final DatagramChannel channel = DatagramChannel.open(
                    host instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
            try {
                channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
                channel.setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
                channel.bind(new InetSocketAddress(host, 0));
                channel.configureBlocking(false);
                channel.register(selector, SelectionKey.OP_READ);
                return channel;
            } catch (final IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        }
    }
}
