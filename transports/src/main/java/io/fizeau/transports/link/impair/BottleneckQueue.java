package io.fizeau.transports.link.impair;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RateLimit} in virtual time: a FIFO queue that a schedule drains, or a token bucket that it fills. A packet's fate is
 * decided when it reaches the head, at the time at which that happened, however late {@link #advance} is called.
 *
 * <p>It counts in <em>positions</em>: the capacity of the schedule up to a time, in bytes. So rounding errors do not accumulate,
 * and unused capacity is lost. Does not allocate per packet. Not thread-safe.
 */
final class BottleneckQueue {
    /** Receives each packet as it leaves the head of the queue, in order. */
    interface Listener {
        /** Takes a packet whose last bit is serialized at the given time. */
        void onDeparture(int slot, long departureNs);

        /** Takes a packet that active queue management has dropped. */
        void onDrop(int slot, long arrivalNs, long nowNs);
    }

    private final RateLimit limit;
    private final Listener listener;
    private final @Nullable Codel codel;

    // A ring buffer of the waiting packets.
    private final int[] slots;
    private final int[] lengths;
    private final long[] arrivalsNs;
    private int head;
    private int size;
    private long waitingBytes;

    private RateSchedule schedule;
    private boolean isStarted;
    private long originNs; // the time 0 of the schedule
    private double capacityOffset; // added to a position, it gives the capacity since the start

    /** The position up to which packets have used the capacity. */
    private double usedPosition;

    private long busyUntilNs;
    private int lastLength;
    private long departedBytes;

    BottleneckQueue(final RateLimit limit, final int maxPackets, final long seed, final Listener listener) {
        this.limit = limit;
        this.listener = listener;
        final long frameNs = TimeUnit.SECONDS.toNanos((long) Byte.SIZE * RateSchedule.FRAME_BYTES)
                / limit.rate().meanBitsPerSecond();
        this.codel = limit.codel()
                .map(settings -> new Codel(settings, frameNs, seed))
                .orElse(null);
        this.schedule = limit.rate();
        this.slots = new int[maxPackets];
        this.lengths = new int[maxPackets];
        this.arrivalsNs = new long[maxPackets];
    }

    /** Continues with another schedule, from a time within it. The packet that is being serialized keeps its departure time. */
    void setSchedule(final long nowNs, final RateSchedule newSchedule, final long offsetNs) {
        final double capacity = capacityBytes(nowNs);
        final double backlog = isStarted ? usedPosition - position(nowNs) : -limit.policerBytes();
        advance(nowNs);
        busyUntilNs = isStarted && busyUntilNs - nowNs > 0 ? busyUntilNs : nowNs;
        isStarted = true;
        schedule = newSchedule;
        originNs = nowNs - offsetNs;
        capacityOffset = capacity - position(nowNs);
        usedPosition = position(busyUntilNs) + (limit.isPolicer() ? backlog : 0);
    }

    /** Returns {@link PacketDisposition#QUEUED} if a packet that arrives now can be {@linkplain #add added}. The first one starts the schedule. */
    PacketDisposition admit(final long nowNs, final int length) {
        if (!isStarted) {
            setSchedule(nowNs, schedule, 0);
        }
        if (limit.isPolicer()) {
            usedPosition = Math.max(usedPosition, position(nowNs) - limit.policerBytes());
            return usedPosition + length <= position(nowNs) ? PacketDisposition.QUEUED : PacketDisposition.POLICED;
        }
        return waitingBytes + unserializedBytes(nowNs) + length <= limit.queueBytes()
                ? PacketDisposition.QUEUED
                : PacketDisposition.TAIL_DROP;
    }

    void add(final long nowNs, final int slot, final int length) {
        if (limit.isPolicer()) {
            usedPosition += length;
            departedBytes += length;
            listener.onDeparture(slot, nowNs);
            return;
        }
        final int tail = wrap(head + size++);
        slots[tail] = slot;
        lengths[tail] = length;
        arrivalsNs[tail] = nowNs;
        waitingBytes += length;
        advance(nowNs);
    }

    /** Serves the packets that have reached the head by now. */
    void advance(final long nowNs) {
        while (size > 0 && busyUntilNs - nowNs <= 0) {
            final int slot = slots[head];
            final int length = lengths[head];
            final long arrivalNs = arrivalsNs[head];
            head = wrap(head + 1);
            size--;
            waitingBytes -= length;
            final boolean hasWaited = busyUntilNs - arrivalNs >= 0;
            final long startNs = hasWaited ? busyUntilNs : arrivalNs;
            if (codel != null && codel.shouldDrop(startNs, startNs - arrivalNs, waitingBytes)) {
                listener.onDrop(slot, arrivalNs, startNs);
            } else {
                usedPosition = (hasWaited ? usedPosition : Math.max(usedPosition, position(arrivalNs))) + length;
                busyUntilNs = originNs + schedule.timeOfNs(usedPosition);
                lastLength = length;
                departedBytes += length;
                listener.onDeparture(slot, busyUntilNs);
            }
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns the slot of the last waiting packet, which must exist. */
    int tailSlot() {
        return slots[wrap(head + size - 1)];
    }

    /** Returns when the first waiting packet reaches the head. */
    long busyUntilNs() {
        return busyUntilNs;
    }

    /** Returns the bytes that have been serialized. */
    long sentBytes(final long nowNs) {
        advance(nowNs);
        return departedBytes - unserializedBytes(nowNs);
    }

    /** Returns the bytes that could have been serialized since the start. */
    double capacityBytes(final long nowNs) {
        return isStarted ? capacityOffset + position(nowNs) : 0;
    }

    private long unserializedBytes(final long nowNs) {
        // The tolerance keeps a rounding error from counting as a byte.
        return isStarted && busyUntilNs - nowNs > 0
                ? Math.min(lastLength, (long) Math.ceil(usedPosition - position(nowNs) - 1e-4))
                : 0;
    }

    private double position(final long timeNs) {
        return schedule.bytesBefore(timeNs - originNs);
    }

    private int wrap(final int index) {
        return index < slots.length ? index : index - slots.length;
    }
}
