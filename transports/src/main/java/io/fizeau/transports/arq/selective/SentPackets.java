package io.fizeau.transports.arq.selective;

import org.agrona.BitUtil;

/**
 * Ring buffer of the send time, size, segment and state of recent packets. The oldest entry is overwritten when its
 * slot is needed. Not thread-safe; allocation-free.
 */
final class SentPackets {
    static final long NO_SEGMENT = -1;
    static final byte UNTRACKED = 0;
    static final byte IN_FLIGHT = 1;
    static final byte LOST = 2;
    static final byte ACKNOWLEDGED = 3;

    private final int mask;
    private final long[] sentNs;
    private final long[] segment;
    private final int[] bytes;
    private final byte[] state;
    private long next;
    private long oldestInFlight; // no number below is in flight
    private long oldestUnresolved;

    SentPackets(final int capacity, final long first) {
        final int size = BitUtil.findNextPositivePowerOfTwo(capacity);
        mask = size - 1;
        sentNs = new long[size];
        segment = new long[size];
        bytes = new int[size];
        state = new byte[size];
        next = first;
        oldestInFlight = first;
        oldestUnresolved = first;
    }

    long next() {
        return next;
    }

    /** Returns whether the next packet can be added without overwriting one in flight. */
    boolean hasCapacity() {
        return state[index(next)] != IN_FLIGHT;
    }

    /** Records a packet under the next packet number. */
    void add(final long nowNs, final long segmentNumber, final int datagramBytes) {
        final int slot = index(next);
        sentNs[slot] = nowNs;
        segment[slot] = segmentNumber;
        bytes[slot] = datagramBytes;
        state[slot] = IN_FLIGHT;
        next++;
    }

    /** Returns the state of a packet. */
    byte state(final long packetNumber) {
        return packetNumber >= next || packetNumber < next - state.length ? UNTRACKED : state[index(packetNumber)];
    }

    void state(final long packetNumber, final byte newState) {
        state[index(packetNumber)] = newState;
    }

    long sentNs(final long packetNumber) {
        return sentNs[index(packetNumber)];
    }

    long segment(final long packetNumber) {
        return segment[index(packetNumber)];
    }

    int bytes(final long packetNumber) {
        return bytes[index(packetNumber)];
    }

    /** Returns the lowest packet number that is still tracked. */
    long lowest() {
        return next - state.length;
    }

    /** The lowest number in flight; {@link #next()} if none is. */
    long oldestInFlight() {
        while (oldestInFlight < next && state[index(oldestInFlight)] != IN_FLIGHT) {
            oldestInFlight++;
        }
        return oldestInFlight;
    }

    /** Returns the lowest packet number that an ACK can still affect: in flight or recently lost. */
    long oldestUnresolved() {
        oldestUnresolved = Math.max(oldestUnresolved, next - state.length / 2);
        while (oldestUnresolved < next
                && state[index(oldestUnresolved)] != IN_FLIGHT
                && state[index(oldestUnresolved)] != LOST) {
            oldestUnresolved++;
        }
        return Math.min(oldestUnresolved, oldestInFlight());
    }

    private int index(final long packetNumber) {
        return (int) packetNumber & mask;
    }
}
