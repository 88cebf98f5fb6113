package io.fizeau.transports.arq.ends;

import io.fizeau.transports.arq.stream.ReceiveQueue;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.lang.reflect.Field;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Observes the segments of the ARQ protocols from outside: on the wire, and in the queues of an endpoint. Sequence
 * numbers are the 32 bits that are on the wire.
 */
public final class SegmentProbe {
    /** The type of a data datagram in every protocol. */
    public static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;

    private static final byte STOP_AND_WAIT = 2;
    private static final byte GO_BACK_N = 3;
    private static final byte SELECTIVE = 4;
    private static final byte NAK = 5;
    private static final byte FEC = 6;

    private SegmentProbe() {}

    /** Returns the sequence number of a data datagram, according to the protocol's documented wire format. */
    public static int sequence(final ReliabilityProtocolFactory kind, final DirectBuffer datagram, final int offset) {
        final int fieldOffset = switch (kind.protocolId()) {
            case STOP_AND_WAIT, GO_BACK_N -> 16;
            case SELECTIVE -> 4;
            case NAK, FEC -> 0;
            default -> throw new AssertionError("unknown wire format: " + kind);
        };
        return datagram.getInt(offset + DatagramHeaderCodec.HEADER_BYTES + fieldOffset, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns an endpoint's receive queue. */
    public static ReceiveQueue receiveQueue(final ReliabilityProtocol protocol) {
        return (ReceiveQueue) field(field(protocol, "receiver"), "queue");
    }

    /** Returns whether an endpoint has accepted a segment, or has recovered it by FEC. */
    public static boolean hasReceived(final ReceiveQueue queue, final int sequence) {
        return queue.contains(SequenceNumbers.expand(sequence, queue.nextExpected()));
    }

    /** Returns the first segment that an endpoint's peer has not acknowledged. Works for a mutant's classes too. */
    public static int firstUnacked(final ReliabilityProtocol protocol) {
        return (int) (long) field(field(field(protocol, "sender"), "queue"), "first");
    }

    private static Object field(final Object owner, final String name) {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    try {
                        return field.get(owner);
                    } catch (final IllegalAccessException e) {
                        throw new LinkageError(e.getMessage(), e);
                    }
                }
            }
        }
        throw new LinkageError(owner.getClass() + " has no field " + name);
    }
}
