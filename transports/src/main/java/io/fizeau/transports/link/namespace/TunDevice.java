package io.fizeau.transports.link.namespace;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.PacketSink;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.agrona.DirectBuffer;

/**
 * A TUN device. Reads return the IP packets that the kernel routes to it, and writes inject packets as if received. The
 * device is removed on close or process exit. Not thread-safe; read and write do not allocate.
 */
final class TunDevice {
    /** Returned by {@link #read} if no packet is available. */
    static final int NO_PACKET = 0;

    static final String PATH = "/dev/net/tun";

    private static final int O_RDWR = 2;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x80000;
    private static final long TUNSETIFF = 0x400454caL;
    private static final short IFF_TUN = 0x0001;
    private static final short IFF_NO_PI = 0x1000;
    private static final int IFREQ_BYTES = 40;
    private static final int IFNAMSIZ = 16;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int PR_SET_TIMERSLACK = 29;
    private static final int SCHED_OTHER = 0;
    private static final int SCHED_FIFO = 1;

    final String name;
    final int fd;

    private boolean isClosed;
    private long writeFailureCount;

    private TunDevice(final String name, final int fd) {
        this.name = name;
        this.fd = fd;
    }

    /** Creates a device, initially down. */
    static TunDevice open(final String name) {
        final int fd;
        try {
            fd = TunCalls.open(PATH, O_RDWR | O_NONBLOCK | O_CLOEXEC);
        } catch (final LastErrorException e) {
            throw failure(PATH + " cannot be opened (error " + e.getErrorCode() + ")", e);
        } catch (final LinkageError e) {
            throw failure("native calls are unavailable: " + e.getMessage(), e);
        }
        try {
            final byte[] request = new byte[IFREQ_BYTES];
            final byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
            System.arraycopy(bytes, 0, request, 0, Math.min(bytes.length, IFNAMSIZ - 1));
            ByteBuffer.wrap(request).order(ByteOrder.nativeOrder()).putShort(IFNAMSIZ, (short) (IFF_TUN | IFF_NO_PI));
            TunCalls.ioctl(fd, new NativeLong(TUNSETIFF), request);
            assert Arrays.equals(bytes, Arrays.copyOf(request, bytes.length));
            return new TunDevice(name, fd);
        } catch (final LastErrorException e) {
            TunCalls.close(fd);
            throw failure("cannot create TUN device " + name + " (error " + e.getErrorCode() + ")", e);
        }
    }

    /** Reduces the calling thread's timer slack from the default of 50 us to the minimum. */
    static void minimizeTimerSlack() {
        final int result = TunCalls.prctl(PR_SET_TIMERSLACK, 1, 0, 0, 0);
        assert result == 0;
    }

    /**
     * Sets or clears real-time priority for the calling thread, under which no busy thread delays its wake-ups. Does nothing without
     * the privilege; the link's report then shows any inaccurate delay.
     */
    static void setRealTimePriority(final boolean isRealTime) {
        TunCalls.sched_setscheduler(0, isRealTime ? SCHED_FIFO : SCHED_OTHER, new int[] {isRealTime ? 1 : 0});
    }

    /** Reads a packet to an off-heap address and returns its length, or {@link #NO_PACKET}. */
    int read(final long address, final int capacity) {
        final long count = TunCalls.read(fd, address, capacity);
        if (count < 0) {
            checkRetryable("read");
            return NO_PACKET;
        }
        return (int) count;
    }

    /** Writes a packet from an off-heap buffer, as a {@link PacketSink} that refuses none. It counts those that the kernel rejects. */
    boolean write(final DirectBuffer buffer, final int offset, final int length) {
        if (TunCalls.write(fd, buffer.addressOffset() + offset, length) != length) {
            writeFailureCount++;
        }
        return true;
    }

    long writeFailureCount() {
        return writeFailureCount;
    }

    /** Calls ppoll(2) with the addresses of an array of pollfd and of a timespec. */
    static void poll(final long descriptors, final int count, final long timeout) {
        if (TunCalls.ppoll(descriptors, count, timeout, 0) < 0) {
            checkRetryable("wait for");
        }
    }

    void close() {
        if (!isClosed) {
            isClosed = true;
            TunCalls.close(fd);
        }
    }

    private static void checkRetryable(final String operation) {
        final int error = Native.getLastError();
        if (error != EAGAIN && error != EINTR) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot " + operation + " the TUN device (error " + error + ")");
        }
    }

    private static TransportException failure(final String message, final Throwable cause) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message, cause);
    }

    /**
     * JNA bindings for the TUN device. Pointers and sizes are passed as 64-bit values. Methods without a throws clause
     * are for the hot path: they return -1 and leave errno in {@link Native#getLastError()}. Class initialization fails
     * if native calls are unavailable.
     */
    private static final class TunCalls {
        static {
            Native.register("c");
        }

        private TunCalls() {}

        static native int open(String path, int flags) throws LastErrorException;

        static native int ioctl(int fd, NativeLong request, byte[] argument) throws LastErrorException;

        static native long read(int fd, long address, long length);

        static native long write(int fd, long address, long length);

        static native int ppoll(long descriptors, long count, long timeout, long mask);

        static native int close(int fd);

        static native int sched_setscheduler(int thread, int policy, int[] priority);

        static native int prctl(int option, long argument, long unused2, long unused3, long unused4);
    }
}
