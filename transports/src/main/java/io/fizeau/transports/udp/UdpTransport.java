package io.fizeau.transports.udp;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.node.DatagramTransport;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.multicast.MulticastOptions;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Plain UDP with the handshake and checksum of the ARQ transports, but no reliability. */
public final class UdpTransport extends DatagramTransport {
    private static final Option<UdpGroupMode> GROUP = Option.choice(
            "group", UdpGroupMode.class, UdpGroupMode.NONE, "group send of the suite fanout: IP multicast");

    /** Creates the transport. Called by the service loader. */
    public UdpTransport() {
        super(
                "udp",
                "unreliable UDP: one datagram per message, which may be lost, duplicated or reordered",
                GROUP,
                MulticastOptions.INTERFACE,
                MulticastOptions.GROUP_ADDRESS);
    }

    @Override
    protected ReliabilityProtocolFactory protocolFactory(final Settings settings) {
        return UnreliableProtocolFactory.withDefaults();
    }

    @Override
    protected boolean isReliable() {
        return false;
    }

    @Override
    protected Optional<MulticastOptions> multicast(final Settings settings) {
        return MulticastOptions.of(settings, settings.get(GROUP) == UdpGroupMode.MULTICAST);
    }

    private enum UdpGroupMode {
        NONE,
        MULTICAST
    }

    /**
     * The baseline protocol without reliability. Each message is the payload of one {@link #DATA} datagram. It may be
     * lost, duplicated or reordered; the header checksum prevents delivery of corrupt messages.
     */
    public static final class UnreliableProtocolFactory implements ReliabilityProtocolFactory {
        /** The datagram type of a message. Its flags are 0. */
        public static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;

        private UnreliableProtocolFactory() {}

        /** Returns an instance. The protocol has no options. */
        public static UnreliableProtocolFactory withDefaults() {
            return new UnreliableProtocolFactory();
        }

        @Override
        public byte protocolId() {
            return 1;
        }

        @Override
        public int overheadBytes() {
            return DatagramHeaderCodec.HEADER_BYTES;
        }

        @Override
        public boolean supportsFragmentation() {
            return false;
        }

        @Override
        public ReliabilityProtocol create(final ProtocolEnvironment environment) {
            return new UnreliableProtocol(environment);
        }

        /** One endpoint of the protocol. Queues up to one window of messages that the handler has not consumed. */
        private static final class UnreliableProtocol implements ReliabilityProtocol {
            private final ProtocolContext protocolContext;
            private final ArqCounters counters;
            private final int maxMessageBytes;
            private final int capacity;
            private final DatagramBuffer out;
            private final UnsafeBuffer queueBuffer = new UnsafeBuffer(new byte[0]); // allocated lazily
            private final int[] queuedLengths;
            private int head;
            private int queuedCount;

            UnreliableProtocol(final ProtocolEnvironment environment) {
                final ProtocolSettings settings = environment.settings();
                this.protocolContext = environment.protocolContext();
                this.counters = environment.counters();
                this.maxMessageBytes = settings.maxMessageBytes();
                this.capacity = Math.max(1, settings.windowDatagrams());
                this.queuedLengths = new int[capacity];
                final int maxDatagramBytes = DatagramHeaderCodec.HEADER_BYTES + maxMessageBytes;
                this.out = settings.allocate(maxDatagramBytes);
            }

            @Override
            public SendStatus offer(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
                out.view().putBytes(DatagramHeaderCodec.HEADER_BYTES, buffer, offset, length);
                if (!protocolContext.send(
                        UnreliableProtocolFactory.DATA, 0, out, 0, DatagramHeaderCodec.HEADER_BYTES + length)) {
                    return SendStatus.BACK_PRESSURED;
                }
                counters.sent++;
                return SendStatus.ACCEPTED;
            }

            @Override
            public SendStatus flush(final long nowNs) {
                return SendStatus.ACCEPTED;
            }

            @Override
            public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
                final int messageOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
                final int messageLength = length - DatagramHeaderCodec.HEADER_BYTES;
                if (DatagramHeaderCodec.type(buffer, offset) != UnreliableProtocolFactory.DATA
                        || DatagramHeaderCodec.flags(buffer, offset) != 0
                        || messageLength > maxMessageBytes) {
                    return false;
                }
                if (queuedCount == capacity) {
                    counters.outOfWindow++;
                    return true;
                }
                counters.received++;
                if (queuedCount > 0 || !protocolContext.deliver(buffer, messageOffset, messageLength)) {
                    enqueue(buffer, messageOffset, messageLength);
                }
                return true;
            }

            @Override
            public void deliver(final long nowNs) {
                while (queuedCount > 0
                        && protocolContext.deliver(queueBuffer, head * maxMessageBytes, queuedLengths[head])) {
                    head = (head + 1) % capacity;
                    queuedCount--;
                }
            }

            private void enqueue(final DirectBuffer buffer, final int offset, final int length) {
                if (queueBuffer.capacity() == 0) {
                    queueBuffer.wrap(new byte[Math.multiplyExact(capacity, maxMessageBytes)]);
                }
                final int index = (head + queuedCount) % capacity;
                queueBuffer.putBytes(index * maxMessageBytes, buffer, offset, length);
                queuedLengths[index] = length;
                queuedCount++;
            }

            @Override
            public boolean hasUndelivered() {
                return queuedCount > 0;
            }

            @Override
            public void onTimer(final long nowNs) {
                // No timers.
            }

            @Override
            public long deadlineNs() {
                return NEVER;
            }

            @Override
            public boolean isDrained() {
                return true;
            }
        }
    }
}
