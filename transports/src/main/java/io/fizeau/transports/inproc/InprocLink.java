package io.fizeau.transports.inproc;

import io.fizeau.core.address.Channel;
import io.fizeau.core.memory.MemoryAccount;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** The state shared by both sides of a connection: one ring buffer and one closed flag per direction. */
final class InprocLink {
    private static final int MESSAGES_PER_RING = 8;

    final Channel address;
    private final MemoryAccount memory = new MemoryAccount();
    private final OneToOneRingBuffer toServer;
    private final OneToOneRingBuffer toClient;

    private volatile boolean isServerClosed; // written by the server
    private volatile boolean isClientClosed; // written by the client

    /**
     * Creates the link of a connection that never opens. Its ring buffers are minimal and are not charged to the memory
     * budget.
     */
    InprocLink(final Channel address) {
        this.address = address;
        this.toServer = newRing(Long.BYTES);
        this.toClient = toServer;
    }

    /**
     * Creates a link and charges its ring buffers to the memory budget.
     *
     * @throws io.fizeau.core.memory.MemoryBudgetExceededException if the budget is exhausted.
     */
    InprocLink(final Channel address, final int maxMessageBytes) {
        memory.admit(0, 2L * ringBytes(maxMessageBytes));
        this.address = address;
        this.toServer = newRing(maxMessageBytes);
        this.toClient = newRing(maxMessageBytes);
    }

    OneToOneRingBuffer inbound(final boolean isServer) {
        return isServer ? toServer : toClient;
    }

    OneToOneRingBuffer outbound(final boolean isServer) {
        return isServer ? toClient : toServer;
    }

    boolean isPeerClosed(final boolean isServer) {
        return isServer ? isClientClosed : isServerClosed;
    }

    void closeSide(final boolean isServer) {
        if (isServer) {
            isServerClosed = true;
        } else {
            isClientClosed = true;
        }
        if (isServerClosed && isClientClosed) {
            memory.close();
        }
    }

    private static int ringBytes(final int maxMessageBytes) {
        return BitUtil.findNextPositivePowerOfTwo(MESSAGES_PER_RING * maxMessageBytes);
    }

    private static OneToOneRingBuffer newRing(final int maxMessageBytes) {
        final int capacity = ringBytes(maxMessageBytes);
        return new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                capacity + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
    }
}
