package io.fizeau.bench.coordinator.probe;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A UDP socket of the probe. While it receives, it acknowledges the peer's datagrams. It ignores those without the probe's
 * token, and an acknowledgement is no longer than its request, so a stranger can neither amplify traffic nor become the peer.
 * Confined to the thread that created it.
 */
final class UdpEndpoint implements FlowSocket, AutoCloseable {
    /** Aeron's default, which passes most tunnels unfragmented. */
    private static final int DATAGRAM_BYTES = 1408;

    /** The headers of Ethernet, IPv4 and UDP. */
    private static final int IPV4_HEADER_BYTES = 42;

    private static final int IPV6_HEADER_BYTES = 62;
    private static final int SOCKET_BUFFER_BYTES = 2 << 20;
    private static final long PING_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long BUSY_CLOCK_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(2);

    // The layout of a datagram. An acknowledgement keeps the first four fields, apart from the type.
    private static final int TOKEN = 0;
    private static final int TYPE = 8;
    private static final int SEQUENCE = 16;
    private static final int SEND_TIME = 24;
    private static final int RECEIVED_COUNT = 32;
    private static final int RECEIVER_TIME = 40;
    private static final int RECEIVER_BUSY = 48;
    private static final int ACK_BYTES = 56;

    private static final byte DATA = 0;
    private static final byte ACK_REQUEST = 1;
    private static final byte ACK = 2;

    private final long token;
    private final DatagramChannel channel;
    private final Selector selector;
    private final BusyClock clock = new BusyClock();
    private final ByteBuffer out = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
    private final ByteBuffer in = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
    private final int headerBytes;
    private @Nullable SocketAddress target; // the owning thread writes this field and the following ones
    private @Nullable SocketAddress lastSource;
    private long nextSequence;
    private long receivedCount;
    private long busyNs;
    private long busyReadNs = System.nanoTime();

    UdpEndpoint(final long token, final InetSocketAddress address) throws IOException {
        this.token = token;
        this.headerBytes = address.getAddress() instanceof Inet6Address ? IPV6_HEADER_BYTES : IPV4_HEADER_BYTES;
        this.channel = DatagramChannel.open();
        this.selector = Selector.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                    .setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                    .bind(address)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ);
        } catch (final IOException e) {
            close();
            throw e;
        }
    }

    InetSocketAddress address() throws IOException {
        return (InetSocketAddress) channel.getLocalAddress();
    }

    /** Returns the number of the peer's datagrams so far, without its acknowledgements. */
    long receivedCount() {
        return receivedCount;
    }

    /** Runs a {@link UdpFlow} to an address. */
    FlowResult measure(final SocketAddress receiver, final long roundTripNs) throws IOException {
        target = receiver;
        return new UdpFlow(this, roundTripNs).measure();
    }

    /** Runs a {@link UdpFlow} to the source of the last datagram. */
    FlowResult measureReturn(final long roundTripNs) throws IOException {
        return lastSource == null ? FlowResult.NONE : measure(lastSource, roundTripNs);
    }

    /** Returns {@link Pings#roundTripNs}. */
    long ping(final InetSocketAddress receiver) throws IOException {
        target = receiver;
        return Pings.roundTripNs(() -> {
            send(ACK_REQUEST, ACK_BYTES);
            return receive(PING_TIMEOUT_NS).map(ProbeAck::roundTripNs).orElse(0L);
        });
    }

    @Override
    public int packetBytes() {
        return DATAGRAM_BYTES + headerBytes;
    }

    @Override
    public long nextSequence() {
        return nextSequence;
    }

    @Override
    public boolean send(final boolean requestsAck) {
        return send(requestsAck ? ACK_REQUEST : DATA, DATAGRAM_BYTES);
    }

    private boolean send(final byte type, final int length) {
        out.clear()
                .limit(length)
                .putLong(TOKEN, token)
                .put(TYPE, type)
                .putLong(SEQUENCE, nextSequence)
                .putLong(SEND_TIME, System.nanoTime());
        final boolean isSent = transmit(out, Objects.requireNonNull(target));
        nextSequence += isSent ? 1 : 0;
        return isSent;
    }

    /** Returns false if the socket is full. A datagram that the host's own firewall or routes refuse is lost like any other. */
    private boolean transmit(final ByteBuffer datagram, final SocketAddress receiver) {
        try {
            return channel.send(datagram, receiver) > 0;
        } catch (final IOException refused) {
            return true;
        }
    }

    @Override
    public Optional<ProbeAck> receive(final long timeoutNs) throws IOException {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        for (long remainingNs = timeoutNs; remainingNs > 0; remainingNs = deadlineNs - System.nanoTime()) {
            final SocketAddress source = channel.receive(in.clear());
            if (source == null) {
                selector.select(key -> {}, Math.max(1, TimeUnit.NANOSECONDS.toMillis(remainingNs)));
            } else if (in.position() >= ACK_BYTES && in.getLong(TOKEN) == token) {
                if (in.get(TYPE) == ACK) {
                    return Optional.of(new ProbeAck(
                            in.getLong(SEQUENCE),
                            System.nanoTime() - in.getLong(SEND_TIME),
                            in.getLong(RECEIVED_COUNT),
                            in.getLong(RECEIVER_TIME),
                            in.getLong(RECEIVER_BUSY)));
                }
                acknowledge(source);
            }
        }
        return Optional.empty();
    }

    private void acknowledge(final SocketAddress source) {
        lastSource = source;
        receivedCount++;
        if (in.get(TYPE) == ACK_REQUEST) {
            final long nowNs = System.nanoTime();
            if (nowNs - busyReadNs > BUSY_CLOCK_PERIOD_NS) {
                busyNs = clock.busyNs();
                busyReadNs = nowNs;
            }
            in.position(0)
                    .limit(ACK_BYTES)
                    .put(TYPE, ACK)
                    .putLong(RECEIVED_COUNT, receivedCount)
                    .putLong(RECEIVER_TIME, nowNs)
                    .putLong(RECEIVER_BUSY, busyNs);
            transmit(in, source);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long busyNs() {
        return clock.busyNs();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(selector, channel, clock);
    }
}
