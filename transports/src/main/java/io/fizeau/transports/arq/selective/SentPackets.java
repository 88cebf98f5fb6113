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
    private final long[] sendTimesNs;
    private final long[] segments;
    private final int[] lengths;
    private final byte[] states;
    private long nextPacketNumber;
    private long oldestInFlight; // no lower packet number is in flight
    private long oldestUnresolved;

    SentPackets(final int capacity, final long firstPacketNumber) {
        final int size = BitUtil.findNextPositivePowerOfTwo(capacity);
        mask = size - 1;
        sendTimesNs = new long[size];
        segments = new long[size];
        lengths = new int[size];
        states = new byte[size];
        nextPacketNumber = firstPacketNumber;
        oldestInFlight = firstPacketNumber;
        oldestUnresolved = firstPacketNumber;
    }

    long nextPacketNumber() {
        return nextPacketNumber;
    }

    /** Returns whether the next packet can be added without overwriting one in flight. */
    boolean hasCapacity() {
        return states[index(nextPacketNumber)] != IN_FLIGHT;
    }

    /** Records a packet under the next packet number. */
    void add(final long nowNs, final long segmentNumber, final int datagramBytes) {
        final int slot = index(nextPacketNumber);
        sendTimesNs[slot] = nowNs;
        segments[slot] = segmentNumber;
        lengths[slot] = datagramBytes;
        states[slot] = IN_FLIGHT;
        nextPacketNumber++;
    }

    /** Returns the state of a packet. */
    byte state(final long packetNumber) {
        return packetNumber >= nextPacketNumber || packetNumber < nextPacketNumber - states.length
                ? UNTRACKED
                : states[index(packetNumber)];
    }

    void setState(final long packetNumber, final byte newState) {
        states[index(packetNumber)] = newState;
    }

    long sentNs(final long packetNumber) {
        return sendTimesNs[index(packetNumber)];
    }

    long segment(final long packetNumber) {
        return segments[index(packetNumber)];
    }

    int bytes(final long packetNumber) {
        return lengths[index(packetNumber)];
    }

    /** Returns the lowest packet number that is still tracked. */
    long lowestTracked() {
        return nextPacketNumber - states.length;
    }

    /** Returns the lowest packet number in flight, or {@link #nextPacketNumber()} if no packet is in flight. */
    long oldestInFlight() {
        while (oldestInFlight < nextPacketNumber && states[index(oldestInFlight)] != IN_FLIGHT) {
            oldestInFlight++;
        }
        return oldestInFlight;
    }

    /** Returns the lowest packet number that an ACK can still affect: in flight or recently lost. */
    long oldestUnresolved() {
        oldestUnresolved = Math.max(oldestUnresolved, nextPacketNumber - states.length / 2);
        while (oldestUnresolved < nextPacketNumber
                && states[index(oldestUnresolved)] != IN_FLIGHT
                && states[index(oldestUnresolved)] != LOST) {
            oldestUnresolved++;
        }
        return Math.min(oldestUnresolved, oldestInFlight());
    }

    private int index(final long packetNumber) {
        return (int) packetNumber & mask;
    }
}
