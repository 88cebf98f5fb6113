package io.fizeau.transports.arq.virtual;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.arq.stream.SendQueue;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * A minimal go-back-N protocol without RTT estimation or delayed ACKs, for tests only. It is too simple to mask a bug
 * in the simulation, the session or the queues.
 */
final class MinimalArq implements ReliabilityProtocolFactory {
    private static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
    private static final byte ACK = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 1;
    private static final int HEADROOM = DatagramHeaderCodec.HEADER_BYTES + Integer.BYTES;
    private static final int ACK_BYTES = 2 * Integer.BYTES;
    private static final long MIN_RTO_NS = 5_000_000;
    private static final long MAX_RTO_NS = 60_000_000_000L;

    @Override
    public byte protocolId() {
        return 100;
    }

    @Override
    public int overheadBytes() {
        return HEADROOM;
    }

    @Override
    public boolean supportsFragmentation() {
        return true;
    }

    @Override
    public ReliabilityProtocol create(final ProtocolEnvironment context) {
        return new MinimalArqProtocol(context);
    }

    private static final class MinimalArqProtocol implements ReliabilityProtocol {
        private final ProtocolContext output;
        private final ArqCounters counters;
        private final SendQueue queue;
        private final ReceiveQueue received;
        private final DatagramBuffer control = DatagramBuffer.onHeap(DatagramHeaderCodec.HEADER_BYTES + ACK_BYTES);
        private final long initialRtoNs;
        private long next;
        private long highest;
        private long credit;
        private boolean isAckPending;
        private boolean isSocketFull;
        private long rtoNs;
        private long retransmitDeadlineNs = NEVER;
        private long now;

        MinimalArqProtocol(final ProtocolEnvironment context) {
            final ProtocolSettings settings = context.settings();
            this.output = context.protocolContext();
            this.counters = context.counters();
            final int payload = settings.maxDatagramBytes() - HEADROOM;
            queue = new SendQueue(settings, HEADROOM, payload);
            received = new ReceiveQueue(context, payload);
            next = settings.initialSendSequence();
            highest = next;
            credit = next + (received.credit() - settings.initialReceiveSequence());
            initialRtoNs = Math.max(MIN_RTO_NS, 3 * settings.initialRttNs());
            rtoNs = initialRtoNs;
        }

        @Override
        public SendStatus offer(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
            now = nowNs;
            if (!queue.offer(buffer, offset, length, Long.MAX_VALUE)) {
                return SendStatus.BACK_PRESSURED;
            }
            sendData();
            return SendStatus.ACCEPTED;
        }

        @Override
        public SendStatus flush(final long nowNs) {
            now = nowNs;
            queue.closeLastSegment();
            sendData();
            return SendStatus.ACCEPTED;
        }

        private void sendData() {
            isSocketFull = false;
            while (next < queue.end() && next < credit && !isSocketFull) {
                sendSegment(next, queue.length(next));
            }
            if (retransmitDeadlineNs == NEVER && !queue.isEmpty() && queue.first() < queue.end()) {
                retransmitDeadlineNs = now + rtoNs;
            }
        }

        private void sendSegment(final long sequence, final int bytes) {
            final int at = queue.offset(sequence);
            queue.memory()
                    .view()
                    .putInt(at + DatagramHeaderCodec.HEADER_BYTES, (int) sequence, ByteOrder.LITTLE_ENDIAN);
            if (!output.send(DATA, 0, queue.memory(), at, HEADROOM + bytes)) {
                isSocketFull = true;
                return;
            }
            if (sequence < highest) {
                counters.retransmitted++;
            } else {
                counters.sent++;
            }
            next = sequence + 1;
            highest = Math.max(highest, next);
        }

        @Override
        public boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
            final byte type = DatagramHeaderCodec.type(buffer, offset);
            final int body = offset + DatagramHeaderCodec.HEADER_BYTES;
            now = nowNs;
            if (type == DATA && length > HEADROOM) {
                onData(buffer, body, length - DatagramHeaderCodec.HEADER_BYTES);
            } else if (type == ACK && length == DatagramHeaderCodec.HEADER_BYTES + ACK_BYTES) {
                onAcknowledgement(
                        SequenceNumbers.read(buffer, body, queue.first()),
                        SequenceNumbers.read(buffer, body + Integer.BYTES, credit));
            } else {
                return false;
            }
            return true;
        }

        private void onData(final DirectBuffer buffer, final int offset, final int length) {
            final long sequence =
                    SequenceNumbers.expand(buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN), received.nextExpected());
            isAckPending = true;
            if (received.contains(sequence)) {
                counters.duplicate++;
            } else if (sequence >= received.credit()) {
                counters.outOfWindow++;
            } else if (received.accept(sequence, buffer, offset + Integer.BYTES, length - Integer.BYTES)) {
                counters.received++;
            } else {
                output.fail(CloseReason.PROTOCOL_ERROR, now);
            }
        }

        private void onAcknowledgement(final long ackNumber, final long newCredit) {
            if (ackNumber > highest || newCredit - ackNumber > 2L * Integer.MAX_VALUE) {
                counters.outOfWindow++;
                return;
            }
            credit = Math.max(credit, newCredit);
            if (ackNumber > queue.first()) {
                queue.release(ackNumber);
                next = Math.max(next, ackNumber);
                rtoNs = initialRtoNs;
                retransmitDeadlineNs = NEVER;
            }
            sendData();
        }

        @Override
        public void deliver(final long nowNs) {
            now = nowNs;
            final long before = received.credit();
            received.deliver();
            isAckPending |= received.credit() != before;
        }

        @Override
        public boolean hasUndelivered() {
            return received.hasUndelivered();
        }

        @Override
        public void onTimer(final long nowNs) {
            now = nowNs;
            if (isAckPending) {
                control.view()
                        .putInt(
                                DatagramHeaderCodec.HEADER_BYTES,
                                (int) received.nextExpected(),
                                ByteOrder.LITTLE_ENDIAN);
                control.view()
                        .putInt(
                                DatagramHeaderCodec.HEADER_BYTES + Integer.BYTES,
                                (int) received.credit(),
                                ByteOrder.LITTLE_ENDIAN);
                isAckPending = !output.send(ACK, 0, control, 0, control.view().capacity());
                counters.acksSent++;
            }
            if (retransmitDeadlineNs != NEVER && nowNs - retransmitDeadlineNs >= 0) {
                counters.timeouts++;
                rtoNs = Math.min(2 * rtoNs, MAX_RTO_NS);
                retransmitDeadlineNs = nowNs + rtoNs;
                next = queue.first();
                if (next >= credit) {
                    probe();
                }
            }
            sendData();
        }

        /** Sends a duplicate segment, so that the peer responds with its credit. */
        private void probe() {
            control.view().putInt(DatagramHeaderCodec.HEADER_BYTES, (int) (next - 1), ByteOrder.LITTLE_ENDIAN);
            output.send(DATA, 0, control, 0, control.view().capacity());
            counters.probesSent++;
        }

        @Override
        public long deadlineNs() {
            return isAckPending || isSocketFull ? now : retransmitDeadlineNs;
        }

        @Override
        public boolean isDrained() {
            return queue.isEmpty();
        }
    }
}
