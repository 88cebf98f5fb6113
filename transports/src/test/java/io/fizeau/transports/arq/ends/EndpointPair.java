package io.fizeau.transports.arq.ends;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.datagram.session.AcceptedSessionHandler;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.DatagramSession;
import io.fizeau.transports.datagram.session.Deadlines;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.ServerEndpoint;
import io.fizeau.transports.datagram.session.SessionResources;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PathLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client and a server on one thread in virtual time, with an impaired path in each direction and a datagram filter.
 */
public final class EndpointPair {
    public static final int MAX_MESSAGE_BYTES = 20_000;

    public static final int MAX_DATAGRAM_BYTES = 1_000;

    private static final long MAX_STEPS = 20_000_000;
    private static final InetSocketAddress CLIENT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress SERVER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    /** A filter that sees each protocol datagram before it enters a path. */
    @FunctionalInterface
    public interface DatagramFilter {
        /**
         * Returns whether the datagram may enter the path.
         *
         * @param buffer the datagram with its header, from offset 0.
         */
        boolean mayPass(TestEndpoint from, byte type, UnsafeBuffer buffer);
    }

    /** A protocol datagram that an endpoint sent, whether or not it arrived. */
    public record Transmission(long nowNs, UnsafeBuffer datagram) {}

    /** A transmission of a segment. */
    public record SentSegment(long nowNs, int sequence, boolean isRetransmission) {}

    /** An observer of the data datagrams that reach the server. */
    @FunctionalInterface
    public interface ArrivalObserver {
        /**
         * Called after the server has processed a segment.
         *
         * @param wasReceived whether the server had the segment before.
         * @param isReceived whether the server has it now.
         */
        void onSegment(int sequence, boolean wasReceived, boolean isReceived);
    }

    private final ReliabilityProtocolFactory kind;
    private final PathLimits limits;
    private final Deque<ImpairedPath> toServer = new ArrayDeque<>();
    private final Deque<ImpairedPath> toClient = new ArrayDeque<>();
    private final DatagramBuffer receiveBuffer;
    private final ServerEndpoint listening;
    private final TestEndpoint client;
    private final TestEndpoint server;
    private DatagramFilter filter = (from, type, buffer) -> true;
    private @Nullable ArrivalObserver arrivalObserver;
    private long nowNs = 1L << 60; // a clock's origin is arbitrary

    /**
     * Creates an unconnected pair.
     *
     * @param window the window in segments.
     * @param isBatched whether messages are batched until a flush.
     * @param initialSequence the client's initial sequence number.
     */
    public EndpointPair(
            final ReliabilityProtocolFactory kind,
            final int window,
            final boolean isBatched,
            final String impairment,
            final int initialSequence) {
        this(
                new SessionSettings(
                        kind,
                        MAX_MESSAGE_BYTES,
                        MAX_DATAGRAM_BYTES,
                        window,
                        isBatched,
                        false,
                        TimeUnit.SECONDS.toNanos(5),
                        TimeUnit.SECONDS.toNanos(20)),
                impairment,
                initialSequence);
    }

    /**
     * Creates an unconnected pair.
     *
     * @param initialSequence the client's initial sequence number.
     */
    public EndpointPair(final SessionSettings settings, final String impairment, final int initialSequence) {
        kind = settings.protocolFactory();
        receiveBuffer = DatagramBuffer.onHeap(settings.maxDatagramBytes());
        limits = new PathLimits(4096, settings.maxDatagramBytes(), 0, 0);
        changeLink(impairment);
        client = new TestEndpoint("client");
        server = new TestEndpoint("server");
        listening = new ServerEndpoint(
                settings,
                new byte[32],
                7,
                1,
                (to, memory, offset, length) -> transmit(server, memory, offset, length),
                remote -> server,
                server.tools);
        client.session = DatagramSession.connect(
                settings,
                SERVER,
                new long[] {0x1234_5678_9abc_def0L, initialSequence},
                (to, memory, offset, length) -> transmit(client, memory, offset, length),
                client,
                client.tools,
                nowNs);
    }

    /** Returns settings with the message and datagram limits of the real transports. */
    public static SessionSettings settings(final ReliabilityProtocolFactory kind, final int window) {
        final long timeoutNs = TimeUnit.SECONDS.toNanos(5);
        return new SessionSettings(kind, 64 << 10, 1_472, window, false, false, timeoutNs, timeoutNs);
    }

    /** An endpoint that accepts all messages unless it is stalled. */
    public final class TestEndpoint implements AcceptedSessionHandler {
        private final String name;
        private final List<Transmission> transmissions = new ArrayList<>();
        private final List<Long> deliveryTimesNs = new ArrayList<>();
        private final List<Long> timeoutTimesNs = new ArrayList<>();
        private final SessionResources tools = SessionResources.create();
        private final List<byte[]> received = new ArrayList<>();
        private final List<byte[]> sent = new ArrayList<>();
        private @Nullable DatagramSession session;
        private boolean isStalled;
        private boolean isSocketFull;
        private boolean isLost;
        private Runnable onMessage = () -> {};

        TestEndpoint(final String name) {
            this.name = name;
        }

        @Override
        public void onSession(final DatagramSession accepted) {
            session = accepted;
        }

        @Override
        public void onOpen() {}

        @Override
        public boolean onMessage(final DirectBuffer buffer, final int offset, final int length) {
            if (isStalled) {
                return false;
            }
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            received.add(message);
            deliveryTimesNs.add(nowNs);
            onMessage.run();
            return true;
        }

        @Override
        public void onClosed(final CloseReason reason) {
            isLost = true;
        }

        public DatagramSession session() {
            return Objects.requireNonNull(session);
        }

        public ReliabilityProtocol protocol() {
            return Objects.requireNonNull(session().protocol());
        }

        public SessionResources tools() {
            return tools;
        }

        /** Returns the messages received. */
        public List<byte[]> received() {
            return received;
        }

        /** Returns the messages accepted for sending. */
        public List<byte[]> sent() {
            return sent;
        }

        /** Returns whether the connection closed without a local close. */
        public boolean isLost() {
            return isLost;
        }

        /** Sets whether the endpoint rejects incoming messages. */
        public void setStalled(final boolean isOn) {
            isStalled = isOn;
        }

        /** Sets whether the socket rejects all sends. */
        public void setSocketFull(final boolean isOn) {
            isSocketFull = isOn;
        }

        /** Sets the action to run for each received message. */
        public void onMessage(final Runnable action) {
            onMessage = action;
        }

        /** Returns the time at which each message was delivered. */
        public List<Long> deliveryTimesNs() {
            return deliveryTimesNs;
        }

        /** Returns the times at which the retransmission or probe timer expired. */
        public List<Long> timeoutTimesNs() {
            return timeoutTimesNs;
        }

        /** Returns the datagrams of one type that the endpoint sent. */
        public List<Transmission> transmissions(final byte type) {
            return transmissions.stream()
                    .filter(each -> DatagramHeaderCodec.type(each.datagram(), 0) == type)
                    .toList();
        }

        /** Returns all transmissions of segments. */
        public List<SentSegment> segments() {
            final Set<Integer> seen = new HashSet<>();
            final List<SentSegment> segments = new ArrayList<>();
            for (final Transmission each : transmissions(SegmentProbe.DATA)) {
                final int sequence = SegmentProbe.sequence(kind, each.datagram(), 0);
                segments.add(new SentSegment(each.nowNs(), sequence, !seen.add(sequence)));
            }
            return segments;
        }

        /** Returns the first transmission of each segment. */
        public List<SentSegment> firstTransmissions() {
            return segments().stream().filter(each -> !each.isRetransmission()).toList();
        }

        /** Returns the later transmissions of segments. */
        public List<SentSegment> retransmissions() {
            return segments().stream().filter(SentSegment::isRetransmission).toList();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    public TestEndpoint client() {
        return client;
    }

    public TestEndpoint server() {
        return server;
    }

    public long nowNs() {
        return nowNs;
    }

    /** Sets the filter for all later datagrams. */
    public void setFilter(final DatagramFilter newFilter) {
        filter = newFilter;
    }

    /** Sets the observer of all later segments. The pair must be connected. */
    public void setArrivalObserver(final ArrivalObserver observer) {
        arrivalObserver = observer;
    }

    /** Applies an impairment to all later datagrams. Datagrams in flight are neither lost nor overtaken. */
    public void changeLink(final String impairment) {
        final Impairment link = Impairment.parse(impairment);
        toServer.add(link.newPath(LinkDirection.TO_SERVER, limits));
        toClient.add(link.newPath(LinkDirection.TO_CLIENT, limits));
    }

    private static ImpairedPath head(final Deque<ImpairedPath> paths) {
        while (paths.size() > 1 && paths.getFirst().nextReleaseNs() == Long.MAX_VALUE) {
            paths.removeFirst();
        }
        return paths.getFirst();
    }

    /** Runs until the handshake is complete and no datagram is in flight. */
    public EndpointPair connect() {
        runUntil(() -> client.session().state() == ConnectionState.OPEN);
        runUntil(() -> head(toServer).nextReleaseNs() == Long.MAX_VALUE
                && head(toClient).nextReleaseNs() == Long.MAX_VALUE);
        return this;
    }

    /** Sends a message whose content is derived from its length and index. */
    public SendStatus send(final TestEndpoint from, final int length) {
        final byte[] message = new byte[length];
        for (int i = 0; i < length; i++) {
            message[i] = (byte) (from.sent.size() * 31 + i * 7);
        }
        final SendStatus status = from.session().send(new UnsafeBuffer(message), 0, length, nowNs);
        if (status == SendStatus.ACCEPTED) {
            from.sent.add(message);
        }
        return status;
    }

    /** Sends several messages, waiting out back pressure. */
    public void sendAll(final TestEndpoint from, final int count, final int length) {
        for (int i = 0; i < count; i++) {
            runUntil(() -> send(from, length) == SendStatus.ACCEPTED);
        }
    }

    /** Delivers an endpoint's pending messages. */
    public void deliver(final TestEndpoint endpoint) {
        endpoint.session().deliver(nowNs);
        drive(endpoint);
    }

    /** Passes a datagram with the given body directly to an endpoint's protocol. */
    public boolean inject(final TestEndpoint endpoint, final int type, final int flags, final byte[] body) {
        final UnsafeBuffer datagram = datagram(type, flags, body);
        final boolean isValid = endpoint.protocol().onDatagram(datagram, 0, datagram.capacity(), nowNs);
        drive(endpoint);
        return isValid;
    }

    /** Builds a datagram with a header and the given body. */
    public static UnsafeBuffer datagram(final int type, final int flags, final byte[] body) {
        final DatagramBuffer memory = DatagramBuffer.onHeap(DatagramHeaderCodec.HEADER_BYTES + body.length);
        memory.view().putBytes(DatagramHeaderCodec.HEADER_BYTES, body);
        new DatagramHeaderCodec().writeHeader(memory, 0, memory.view().capacity(), (byte) 0, (byte) type, flags, 0);
        return memory.view();
    }

    /** Runs for the given virtual time. */
    public void runFor(final long ns) {
        final long endNs = nowNs + ns;
        while (step(endNs)) {
            // Process all events up to the end time.
        }
        nowNs = endNs;
    }

    /** Runs until the condition holds. */
    public void runUntil(final BooleanSupplier condition) {
        for (long steps = 0; !condition.getAsBoolean(); steps++) {
            if (steps > MAX_STEPS || !step(nowNs + TimeUnit.MINUTES.toNanos(1))) {
                throw new AssertionError("no progress at " + nowNs + ": client "
                        + client.tools.arqCounters().values() + ", server "
                        + server.tools.arqCounters().values());
            }
        }
    }

    /** Runs until all messages are delivered and acknowledged. */
    public void runUntilDrained() {
        runUntil(() -> server.received.size() == client.sent.size()
                && client.received.size() == server.sent.size()
                && client.protocol().isDrained()
                && server.protocol().isDrained());
    }

    private boolean step(final long latestNs) {
        long dueNs =
                Deadlines.earlier(head(toServer).nextReleaseNs(), head(toClient).nextReleaseNs());
        dueNs = Deadlines.earlier(dueNs, client.session().deadlineNs());
        if (server.session != null) {
            dueNs = Deadlines.earlier(dueNs, server.session().deadlineNs());
        }
        if (dueNs == ReliabilityProtocol.NEVER || dueNs - latestNs > 0) {
            return false;
        }
        // With a full socket the deadline never advances, so force time forward.
        nowNs = Math.max(dueNs, client.isSocketFull || server.isSocketFull ? nowNs + 1_000 : nowNs);
        head(toServer).poll(nowNs, (buffer, offset, length) -> {
            receiveBuffer.view().putBytes(0, buffer, offset, length);
            onServerDatagram(length);
            return true;
        });
        head(toClient).poll(nowNs, (buffer, offset, length) -> {
            receiveBuffer.view().putBytes(0, buffer, offset, length);
            client.session().onDatagram(receiveBuffer, 0, length, nowNs);
            return true;
        });
        drive(client);
        if (server.session != null) {
            drive(server);
        }
        return true;
    }

    private void onServerDatagram(final int length) {
        if (arrivalObserver == null || DatagramHeaderCodec.type(receiveBuffer.view(), 0) != SegmentProbe.DATA) {
            listening.onDatagram(CLIENT, receiveBuffer, 0, length, true, nowNs);
            return;
        }
        final int sequence = SegmentProbe.sequence(kind, receiveBuffer.view(), 0);
        final ReceiveQueue queue = SegmentProbe.receiveQueue(server.protocol());
        final boolean wasReceived = SegmentProbe.hasReceived(queue, sequence);
        listening.onDatagram(CLIENT, receiveBuffer, 0, length, true, nowNs);
        arrivalObserver.onSegment(sequence, wasReceived, SegmentProbe.hasReceived(queue, sequence));
    }

    private void drive(final TestEndpoint endpoint) {
        if (Deadlines.isDue(endpoint.session().deadlineNs(), nowNs)) {
            endpoint.session().onTimer(nowNs);
            if (endpoint.tools.arqCounters().timeouts > endpoint.timeoutTimesNs.size()) {
                endpoint.timeoutTimesNs.add(nowNs);
            }
        }
    }

    private boolean transmit(final TestEndpoint from, final DatagramBuffer memory, final int offset, final int length) {
        if (from.isSocketFull) {
            return false;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, memory.view(), offset, length);
        final byte type = DatagramHeaderCodec.type(copy, 0);
        if (type >= DatagramHeaderCodec.MIN_PROTOCOL_TYPE) {
            from.transmissions.add(new Transmission(nowNs, copy));
        }
        if (type < DatagramHeaderCodec.MIN_PROTOCOL_TYPE || filter.mayPass(from, type, copy)) {
            final PacketDisposition fate =
                    (from == client ? toServer : toClient).getLast().offer(nowNs, copy, 0, length);
            assert fate != PacketDisposition.OVERFLOW : "the path overflowed";
        }
        return true;
    }
}
