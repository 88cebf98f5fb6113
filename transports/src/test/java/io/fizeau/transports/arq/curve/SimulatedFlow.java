package io.fizeau.transports.arq.curve;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.SegmentProbe;
import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Both protocol endpoints of one connection, with a source of single-segment messages and a log of each segment. */
public final class SimulatedFlow {
    /** Offset of the flow index in the header, which is otherwise unused because there are no sessions. */
    private static final int FLOW_INDEX_OFFSET = 8;

    private static final int TYPE_OFFSET = 2; // this and the next offset match the datagram header
    private static final int FLAGS_OFFSET = 3;
    private static final int LENGTH_BYTES = 4;

    private final SimulatedNetwork network;
    private final int index;
    private final ReliabilityProtocolFactory kind;
    private final int firstSequence;
    private final Endpoint client;
    private final Endpoint server;
    private final ReceiveQueue receiveQueue;
    private final SegmentLog log = new SegmentLog();
    private final UnsafeBuffer message;
    private LongPredicate filter = number -> true;

    private long intervalNs;
    private long nextMessageNs = ReliabilityProtocol.NEVER;
    private long messagesLeft;
    private boolean isBackPressured; // retried after the next event
    private long offered;
    private long delivered;

    SimulatedFlow(
            final SimulatedNetwork network,
            final int index,
            final ReliabilityProtocolFactory kind,
            final ProtocolSettings settings) {
        this.network = network;
        this.index = index;
        this.kind = kind;
        this.firstSequence = (int) settings.initialSendSequence();
        this.message = new UnsafeBuffer(new byte[settings.maxDatagramBytes() - kind.overheadBytes() - LENGTH_BYTES]);
        final ProtocolSettings mirrored = new ProtocolSettings(
                settings.maxMessageBytes(),
                settings.maxDatagramBytes(),
                settings.windowDatagrams(),
                settings.isBatched(),
                settings.isDirect(),
                settings.initialReceiveSequence(),
                settings.initialSendSequence(),
                settings.initialRttNs());
        this.client = new Endpoint(LinkDirection.TO_SERVER, settings);
        this.server = new Endpoint(LinkDirection.TO_CLIENT, mirrored);
        this.receiveQueue = SegmentProbe.receiveQueue(server.protocol);
    }

    /** Sends as fast as the protocol accepts messages from now on. */
    public void saturate() {
        send(Long.MAX_VALUE, 0);
    }

    /** Sends messages at a fixed interval in ns, starting now. */
    public void send(final long messages, final long newIntervalNs) {
        messagesLeft = messages;
        intervalNs = newIntervalNs;
        nextMessageNs = network.nowNs();
    }

    /** Sets which data datagrams pass, by zero-based index. The link's impairment applies too. */
    public void filter(final LongPredicate newFilter) {
        filter = newFilter;
    }

    /** Returns the number of messages delivered. */
    public long delivered() {
        return delivered;
    }

    public SegmentLog log() {
        return log;
    }

    /** Returns the sender's counters. */
    public ArqCounters counters() {
        return client.counters;
    }

    /** Returns the sending endpoint. */
    public ReliabilityProtocol protocol() {
        return client.protocol;
    }

    static int indexOf(final DirectBuffer datagram) {
        return datagram.getInt(FLOW_INDEX_OFFSET);
    }

    void onArrival(final LinkDirection direction, final UnsafeBuffer datagram, final int length) {
        final Endpoint side = direction == LinkDirection.TO_SERVER ? server : client;
        final long deliveredBefore = delivered;
        final long recoveredBefore = side.counters.recovered;
        if (!side.protocol.onDatagram(datagram, 0, length, network.nowNs())) {
            throw new AssertionError("a datagram was rejected");
        }
        if (DatagramHeaderCodec.type(datagram, 0) == SegmentProbe.DATA) {
            logIfReceived(SegmentProbe.sequence(kind, datagram, 0) - firstSequence);
        }
        if (side.counters.recovered > recoveredBefore) {
            for (int segment = (int) deliveredBefore; segment < offered; segment++) {
                logIfReceived(segment);
            }
        }
    }

    private void logIfReceived(final int segment) {
        if (SegmentProbe.hasReceived(receiveQueue, firstSequence + segment)) {
            log.onReceived(segment, network.nowNs());
        }
    }

    /** Returns the next deadline. */
    long nextNs(final long freeNs) {
        return Math.min(
                isBackPressured ? ReliabilityProtocol.NEVER : nextMessageNs,
                Math.min(client.nextNs(freeNs), server.nextNs(freeNs)));
    }

    /** Runs the work that is due and returns whether there was any. */
    boolean doWork(final long freeNs) {
        boolean isActive = false;
        if (SimulatedNetwork.isDue(nextMessageNs, network.nowNs())) {
            isActive = produce();
        }
        for (final Endpoint side : new Endpoint[] {client, server}) {
            if (SimulatedNetwork.isDue(side.nextNs(freeNs), network.nowNs())) {
                side.onTime();
                isActive = true;
            }
        }
        return isActive;
    }

    private boolean produce() {
        boolean hasProduced = false;
        isBackPressured = false;
        while (messagesLeft > 0 && nextMessageNs <= network.nowNs()) {
            message.putLong(0, offered);
            if (client.protocol.offer(message, 0, message.capacity(), network.nowNs()) != SendStatus.ACCEPTED) {
                isBackPressured = true;
                return hasProduced;
            }
            offered++;
            messagesLeft--;
            nextMessageNs += intervalNs;
            hasProduced = true;
        }
        if (messagesLeft == 0) {
            nextMessageNs = ReliabilityProtocol.NEVER;
        }
        return hasProduced;
    }

    private final class Endpoint implements ProtocolContext {
        final ArqCounters counters = new ArqCounters();
        final ReliabilityProtocol protocol;
        private final LinkDirection direction;
        private long sent;
        private boolean isSocketFull;
        private long pollNs;

        Endpoint(final LinkDirection direction, final ProtocolSettings settings) {
            this.direction = direction;
            this.protocol = kind.create(new ProtocolEnvironment(settings, this, counters));
        }

        long nextNs(final long freeNs) {
            final long deadlineNs = protocol.deadlineNs();
            return isSocketFull && network.isBusy() ? Math.min(freeNs, pollNs) : deadlineNs;
        }

        void onTime() {
            pollNs = network.nowNs() + network.pollNs();
            protocol.onTimer(network.nowNs());
        }

        @Override
        public boolean send(
                final byte type, final int flags, final DatagramBuffer memory, final int offset, final int length) {
            isSocketFull = direction == LinkDirection.TO_SERVER && network.isBusy();
            if (isSocketFull) {
                return false;
            }
            final UnsafeBuffer view = memory.view();
            view.putByte(offset + TYPE_OFFSET, type);
            view.putByte(offset + FLAGS_OFFSET, (byte) flags);
            view.putInt(offset + FLOW_INDEX_OFFSET, index);
            final boolean isFiltered = direction == LinkDirection.TO_SERVER && !filter.test(sent);
            sent++;
            final boolean isLost =
                    network.offer(direction, view, offset, length, isFiltered) != PacketDisposition.QUEUED;
            if (type == SegmentProbe.DATA) {
                log.onSent(SegmentProbe.sequence(kind, view, offset) - firstSequence, network.nowNs(), isLost);
            }
            return true;
        }

        @Override
        public boolean deliver(final DirectBuffer buffer, final int offset, final int length) {
            if (length != message.capacity() || buffer.getLong(offset) != delivered) {
                throw new AssertionError("message " + delivered + " arrived out of order or corrupt");
            }
            delivered++;
            return true;
        }

        @Override
        public void fail(final CloseReason reason, final long nowNs) {
            throw new AssertionError("the connection failed: " + reason);
        }
    }
}
