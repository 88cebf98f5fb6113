package io.fizeau.transports.shm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;

/**
 * The shared memory of a connection: one ring buffer per direction and one state word per side. The memory is
 * anonymous, so the kernel frees it when both sides are gone, even after a crash.
 *
 * <p>Supports one sending and one receiving thread, which must hold {@link #sendGuard} and {@link #receiveGuard}
 * respectively. The peer's state may be read under either guard.
 */
final class ShmRings {
    /** State: the server has accepted. The initial state is 0. */
    static final int ACCEPTED = 1;

    /** State: this side has closed, or the server has rejected the connection. */
    static final int CLOSED = 2;

    final MappingGuard sendGuard = new MappingGuard();
    final MappingGuard receiveGuard = new MappingGuard();
    final OneToOneRingBuffer outbound;
    final RingReader inbound;

    private final ByteBuffer memory;
    private final UnsafeBuffer header;
    private final int localStateOffset;
    private final int peerStateOffset;
    private boolean isUnmapped; // guarded by this

    private ShmRings(final ByteBuffer memory, final int maxMessageBytes, final boolean isServer) {
        final int ringBytes = ShmLayout.ringBytes(maxMessageBytes);
        this.memory = memory;
        this.header = new UnsafeBuffer(memory, 0, ShmLayout.PAGE_BYTES);
        final UnsafeBuffer clientToServerRing = new UnsafeBuffer(memory, ShmLayout.PAGE_BYTES, ringBytes);
        final UnsafeBuffer serverToClientRing = new UnsafeBuffer(memory, ShmLayout.PAGE_BYTES + ringBytes, ringBytes);
        this.outbound = new OneToOneRingBuffer(isServer ? serverToClientRing : clientToServerRing);
        this.inbound = new RingReader(
                isServer ? clientToServerRing : serverToClientRing,
                ShmLayout.ringCapacity(maxMessageBytes),
                maxMessageBytes);
        this.localStateOffset = isServer ? ShmLayout.SERVER_STATE_OFFSET : ShmLayout.CLIENT_STATE_OFFSET;
        this.peerStateOffset = isServer ? ShmLayout.CLIENT_STATE_OFFSET : ShmLayout.SERVER_STATE_OFFSET;
    }

    /** Maps a connection's memory for the server or the client side. */
    static ShmRings map(final SealedMemory memory, final int maxMessageBytes, final boolean isServer)
            throws IOException {
        return new ShmRings(memory.map(), maxMessageBytes, isServer);
    }

    /** Returns process-local rings for a failed connect, with the server's state already closed. */
    static ShmRings unreachable() {
        final int minMessageBytes = ShmLayout.MIN_MESSAGE_LIMIT_BYTES;
        final ByteBuffer memory = ByteBuffer.allocateDirect((int) ShmLayout.connectionBytes(minMessageBytes));
        memory.order(ByteOrder.nativeOrder()).putInt(ShmLayout.SERVER_STATE_OFFSET, CLOSED);
        return new ShmRings(memory, minMessageBytes, false);
    }

    /** Marks a connection as rejected without mapping its memory. */
    static void reject(final SealedMemory memory) throws IOException {
        final ByteBuffer state = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
        memory.write(state.putInt(0, CLOSED), ShmLayout.SERVER_STATE_OFFSET);
    }

    /** Sets the local state to accepted, unless it is already closed. */
    void accept() {
        header.compareAndSetInt(localStateOffset, 0, ACCEPTED);
    }

    /** Publishes this side's state. */
    void setLocalState(final int state) {
        header.putIntRelease(localStateOffset, state);
    }

    /** Returns the peer's state. */
    int peerState() {
        return header.getIntVolatile(peerStateOffset);
    }

    /**
     * Unmaps the memory unless a guard is held, and returns whether it is unmapped. Call only after the connection has
     * closed.
     */
    synchronized boolean tryUnmap() {
        if (!isUnmapped && !sendGuard.isInUse() && !receiveGuard.isInUse()) {
            isUnmapped = true;
            BufferUtil.free(memory);
        }
        return isUnmapped;
    }
}
