package io.fizeau.transports.datagram.session;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A memory region with two views: an {@link UnsafeBuffer} for field access and a {@link ByteBuffer} for socket I/O. Not
 * thread-safe.
 */
public final class DatagramBuffer {
    private final ByteBuffer byteBuffer;
    private final UnsafeBuffer view;

    private DatagramBuffer(final ByteBuffer byteBuffer) {
        this.byteBuffer = byteBuffer.order(ByteOrder.LITTLE_ENDIAN);
        this.view = new UnsafeBuffer(byteBuffer);
    }

    /** Allocates a zeroed off-heap buffer, which a socket can send without a copy. */
    public static DatagramBuffer direct(final int capacityBytes) {
        return new DatagramBuffer(ByteBuffer.allocateDirect(capacityBytes));
    }

    /** Allocates a zeroed heap buffer, which is cheap to allocate and discard. */
    public static DatagramBuffer onHeap(final int capacityBytes) {
        return new DatagramBuffer(ByteBuffer.allocate(capacityBytes));
    }

    /** Returns the view for sockets and checksums. The caller must set position and limit before use. */
    public ByteBuffer byteBuffer() {
        return byteBuffer;
    }

    /** Returns the view for field access. */
    public UnsafeBuffer view() {
        return view;
    }
}
