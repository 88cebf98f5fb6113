package io.fizeau.transports.link.relay;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;

/** A ring buffer with the latest packets between client and server, and their first bytes. Confined to the relay thread. */
public final class PacketLog {
    /** The number of packets that the log keeps. */
    public static final int CAPACITY = 1 << 16;

    /** The number of leading bytes that it keeps of each packet. They hold the headers of all built-in transports. */
    public static final int SNAP_BYTES = 128;

    private final long[] timesNs = new long[CAPACITY];
    private final int[] lengths = new int[CAPACITY];
    private final LinkDirection[] directions = new LinkDirection[CAPACITY];
    private final PacketDisposition[] dispositions = new PacketDisposition[CAPACITY];
    private final byte[] snapshots = new byte[CAPACITY * SNAP_BYTES];
    private long count;

    /** Creates an empty log. */
    public PacketLog() {}

    /** Records the packet at offset 0 of a buffer. Does not allocate. */
    public void record(
            final long nowNs,
            final LinkDirection direction,
            final PacketDisposition disposition,
            final DirectBuffer packet,
            final int length) {
        final int slot = slot(count++);
        timesNs[slot] = nowNs;
        lengths[slot] = length;
        directions[slot] = direction;
        dispositions[slot] = disposition;
        packet.getBytes(0, snapshots, slot * SNAP_BYTES, Math.min(length, SNAP_BYTES));
    }

    /** Records that active queue management has dropped a queued packet, if the log still has it. */
    void markAqmDrop(final LinkDirection direction, final long timeNs) {
        for (long index = count - 1; index >= overwrittenCount() && timesNs[slot(index)] - timeNs >= 0; index--) {
            final int slot = slot(index);
            if (timesNs[slot] == timeNs && directions[slot] == direction && !dispositions[slot].isDropped()) {
                dispositions[slot] = PacketDisposition.AQM_DROP;
                return;
            }
        }
    }

    /** Forgets all packets. */
    public void clear() {
        count = 0;
    }

    /** Returns the number of packets that newer ones have displaced. */
    public long overwrittenCount() {
        return Math.max(0, count - CAPACITY);
    }

    /**
     * Returns the packets of one direction from a time on, in order.
     *
     * @throws TransportException if some of them were overwritten.
     */
    public List<LinkPacket> since(final LinkDirection direction, final long startNs) {
        long first = count;
        while (first > overwrittenCount() && timesNs[slot(first - 1)] - startNs >= 0) {
            first--;
        }
        if (first > 0 && first == overwrittenCount()) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "the link keeps only its last " + CAPACITY + " packets: reduce the rate or the delay");
        }
        final List<LinkPacket> packets = new ArrayList<>();
        for (long index = first; index < count; index++) {
            if (directions[slot(index)] == direction) {
                packets.add(packet(slot(index)));
            }
        }
        return packets;
    }

    /** Returns the times at which the packets with data that the log still has were dropped, from a time on. */
    public List<Long> lossTimesNs(final long startNs) {
        return LongStream.range(overwrittenCount(), count)
                .mapToInt(PacketLog::slot)
                .filter(slot -> dispositions[slot].isDropped()
                        && lengths[slot] >= LinkPacket.MIN_DATA_BYTES
                        && timesNs[slot] - startNs >= 0)
                .mapToObj(slot -> timesNs[slot])
                .toList();
    }

    /** Passes each packet, oldest first, with a copy of its first bytes. */
    public void forEach(final BiConsumer<LinkPacket, byte[]> consumer) {
        for (long index = overwrittenCount(); index < count; index++) {
            final int slot = slot(index);
            final int offset = slot * SNAP_BYTES;
            consumer.accept(
                    packet(slot), Arrays.copyOfRange(snapshots, offset, offset + Math.min(lengths[slot], SNAP_BYTES)));
        }
    }

    private LinkPacket packet(final int slot) {
        return new LinkPacket(timesNs[slot], directions[slot], lengths[slot], dispositions[slot]);
    }

    private static int slot(final long index) {
        return (int) (index & (CAPACITY - 1));
    }
}
