package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Records all sent datagrams. */
final class DatagramRecorder implements DatagramObserver {
    /** A recorded datagram. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record SentDatagram(long timeNs, LinkDirection direction, byte[] bytes) {
        byte type() {
            return DatagramHeaderCodec.type(new UnsafeBuffer(bytes), 0);
        }

        long connectionId() {
            return DatagramHeaderCodec.connectionId(new UnsafeBuffer(bytes), 0);
        }

        boolean isProtocolDatagram() {
            return type() >= DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
        }
    }

    private final List<SentDatagram> all = new ArrayList<>();

    @Override
    public void onDatagram(
            final long nowNs,
            final LinkDirection direction,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        all.add(new SentDatagram(nowNs, direction, bytes));
    }

    List<SentDatagram> all() {
        return all;
    }

    List<SentDatagram> inDirection(final LinkDirection direction) {
        return all.stream().filter(sent -> sent.direction() == direction).toList();
    }
}
