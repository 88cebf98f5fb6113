package io.fizeau.transports.link.namespace;

import java.nio.ByteBuffer;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Waits for packets on some TUN devices. Not thread-safe; does not allocate. */
final class TunSelector {
    private static final int TIMESPEC_BYTES = 16;
    private static final int POLLFD_BYTES = 8;
    private static final int EVENTS_OFFSET = 4;
    private static final int REVENTS_OFFSET = 6;
    private static final short POLLIN = 1;

    private final int deviceCount;

    /** A timespec, and then a pollfd for each device. Off-heap, because the kernel gets its address. */
    private final UnsafeBuffer arguments;

    TunSelector(final List<TunDevice> devices) {
        this.deviceCount = devices.size();
        this.arguments = new UnsafeBuffer(ByteBuffer.allocateDirect(offset(deviceCount)));
        for (int i = 0; i < deviceCount; i++) {
            arguments.putInt(offset(i), devices.get(i).fd);
            arguments.putShort(offset(i) + EVENTS_OFFSET, POLLIN);
        }
    }

    /** Waits until a packet is readable or the timeout expires, which must be less than a second. */
    void await(final long timeoutNs) {
        arguments.putLong(Long.BYTES, timeoutNs);
        TunDevice.poll(arguments.addressOffset() + TIMESPEC_BYTES, deviceCount, arguments.addressOffset());
    }

    /** Returns whether the last wait found a packet on a device. */
    boolean isReadable(final int index) {
        return arguments.getShort(offset(index) + REVENTS_OFFSET) != 0;
    }

    private static int offset(final int index) {
        return TIMESPEC_BYTES + index * POLLFD_BYTES;
    }
}
