package io.fizeau.transports.shm;

import org.agrona.BitUtil;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * The shared memory layout. A listener has one page with a doorbell. A connection has a header page with a state word
 * per side, each on its own cache line, followed by two Agrona ring buffers: client to server, then server to client.
 * Stateless.
 */
final class ShmLayout {
    /** The lower bound of {@code maxMessage}. */
    static final int MIN_MESSAGE_LIMIT_BYTES = 64;

    /** The upper bound of {@code maxMessage}. */
    static final int MAX_MESSAGE_LIMIT_BYTES = 16 << 20;

    /** The size of a listener's memory and of a connection's header. */
    static final int PAGE_BYTES = 4096;

    /** The offset of the doorbell, a long that clients change to signal a connect request. */
    static final int DOORBELL_OFFSET = 0;

    static final int CLIENT_STATE_OFFSET = 2 * BitUtil.CACHE_LINE_LENGTH;

    static final int SERVER_STATE_OFFSET = 4 * BitUtil.CACHE_LINE_LENGTH;

    /** Agrona limits a message to an eighth of the ring capacity. */
    static final int CAPACITY_PER_MAX_MESSAGE = 8;

    private ShmLayout() {}

    /** Returns the ring capacity needed for the given max message length. */
    static int ringCapacity(final int maxMessageBytes) {
        return BitUtil.findNextPositivePowerOfTwo(CAPACITY_PER_MAX_MESSAGE * maxMessageBytes);
    }

    /** Returns the size of a ring including Agrona's trailer. */
    static int ringBytes(final int maxMessageBytes) {
        return ringCapacity(maxMessageBytes) + RingBufferDescriptor.TRAILER_LENGTH;
    }

    /** Returns the size of a connection's shared memory. */
    static long connectionBytes(final int maxMessageBytes) {
        return PAGE_BYTES + 2L * ringBytes(maxMessageBytes);
    }
}
