package io.fizeau.transports.shm;

import io.fizeau.core.address.Address;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.loop.PolledConnection;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One side of a shared memory connection. One thread may send while another receives; they share only the lifecycle.
 */
final class ShmConnection extends PolledConnection {
    /**
     * The estimated heap size of a connection's objects. It excludes the rings, which the connecting process allocates.
     */
    private static final int STATE_BYTES = 4 << 10;

    private final MemoryAccount memory = new MemoryAccount();
    private final ShmNode node;
    private final ShmRings rings;
    private final MappingGuard sendGuard;
    private final MappingGuard receiveGuard;
    private final OneToOneRingBuffer outbound;
    private final RingReader inbound;
    private final @Nullable ProcessMonitor peerMonitor;
    private final @Nullable ShmListener listener;
    private final @Nullable ShmConnectRequest request;
    private final long connectDeadlineNs;
    private volatile boolean isPeerDead; // written by the polling thread

    /**
     * Creates a connection that takes ownership of the rings.
     *
     * @param peerMonitor the monitor of the peer process, released on close, or null if there is no peer.
     * @param remoteAddress the listener's address.
     * @param listener the accepting listener, or null on the client.
     * @param request the connect request, or null on the server.
     */
    ShmConnection(
            final ShmNode node,
            final ShmRings rings,
            final @Nullable ProcessMonitor peerMonitor,
            final Address remoteAddress,
            final ConnectionHandler handler,
            final @Nullable ShmListener listener,
            final @Nullable ShmConnectRequest request) {
        super(remoteAddress, node, handler, listener != null);
        this.node = node;
        this.rings = rings;
        this.sendGuard = rings.sendGuard;
        this.receiveGuard = rings.receiveGuard;
        this.outbound = rings.outbound;
        this.inbound = rings.inbound;
        this.peerMonitor = peerMonitor;
        this.listener = listener;
        this.request = request;
        this.connectDeadlineNs = System.nanoTime() + node.connectTimeoutNs();
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (length > maxMessageBytes()) {
            return lifecycle.isOpen() ? SendStatus.TOO_LONG : lifecycle.notOpenStatus();
        }
        sendGuard.enter();
        try {
            if (!lifecycle.isOpen()) {
                return lifecycle.notOpenStatus();
            }
            if (isPeerDead || rings.peerState() == ShmRings.CLOSED) {
                isSendRejected = true;
                return SendStatus.CLOSED;
            }
            return outbound.write(RingReader.MESSAGE_TYPE, buffer, offset, length)
                    ? SendStatus.ACCEPTED
                    : SendStatus.BACK_PRESSURED;
        } finally {
            sendGuard.exit();
        }
    }

    /**
     * Completes immediately, because the peer can drain the ring even after this process exits. Fails if the peer is
     * gone and the ring is not empty.
     */
    @Override
    public SendStatus shutdownOutput() {
        sendGuard.enter();
        try {
            if (!lifecycle.isOpen()) {
                return lifecycle.notOpenStatus();
            }
            final boolean hasLostMessages = (isPeerDead || rings.peerState() == ShmRings.CLOSED) && outbound.size() > 0;
            return hasLostMessages ? SendStatus.CLOSED : SendStatus.ACCEPTED;
        } finally {
            sendGuard.exit();
        }
    }

    @Override
    protected int receive(final int limit) {
        receiveGuard.enter();
        try {
            if (!lifecycle.isOpen()) {
                return 0;
            }
            int messageCount = deliver(limit);
            if (messageCount == 0 && (isPeerDead || rings.peerState() == ShmRings.CLOSED)) {
                // Everything that the peer sent before closing is visible now.
                messageCount = deliver(limit);
                if (messageCount == 0) {
                    onPeerDisconnected(isPeerDead ? CloseReason.PEER_LOST : CloseReason.PEER_CLOSED);
                }
            }
            return messageCount;
        } finally {
            receiveGuard.exit();
        }
    }

    private int deliver(final int limit) {
        int offset = inbound.peek();
        if (offset < 0 || !lifecycle.beginDelivery()) {
            if (offset == RingReader.CORRUPT) {
                reject("the peer wrote an invalid record");
            }
            return 0;
        }
        isRetrying = false;
        int messageCount = 0;
        try {
            while (offset >= 0) {
                if (handler.onMessage(this, inbound.buffer(), offset, inbound.length()) != Delivery.CONSUMED) {
                    isRetrying = true;
                    break;
                }
                inbound.advance();
                messageCount++;
                if (messageCount == limit || !lifecycle.isOpen()) {
                    break;
                }
                offset = inbound.peek();
            }
        } catch (final Throwable t) {
            lifecycle.fail(t);
        }
        inbound.publishHead();
        lifecycle.endDelivery();
        if (offset == RingReader.CORRUPT) {
            reject("the peer wrote an invalid record");
        }
        return messageCount;
    }

    /** Handles the death of a monitored process, which may be the peer. Called by the polling thread. */
    void onProcessDied(final ProcessMonitor monitor) {
        if (monitor == peerMonitor) {
            isPeerDead = true;
        }
    }

    private void reject(final String reason) {
        if (lifecycle.close(CloseReason.PROTOCOL_ERROR)) {
            if (listener == null) {
                node.report("closed a connection to " + remoteAddress().text() + ": " + reason);
            } else {
                node.reportRejected("a connection", listener.address(), reason);
            }
        }
    }

    /** Opens an inbound connection, unless it was closed concurrently. Called by the polling thread. */
    void accept() {
        receiveGuard.enter();
        try {
            if (!lifecycle.isClosed()) {
                rings.accept();
                lifecycle.open();
            }
        } finally {
            receiveGuard.exit();
        }
    }

    /**
     * Opens or closes the connection once the server has responded or the connect has timed out. Called by the polling
     * thread.
     *
     * @return true if the connection is no longer connecting.
     */
    boolean finishConnect() {
        receiveGuard.enter();
        try {
            if (lifecycle.state() != ConnectionState.CONNECTING) {
                return true;
            }
            final int serverState = rings.peerState();
            if (serverState == ShmRings.ACCEPTED) {
                cancelRequest();
                lifecycle.open();
            } else if (serverState == ShmRings.CLOSED || isPeerDead || System.nanoTime() - connectDeadlineNs >= 0) {
                lifecycle.close(CloseReason.UNREACHABLE);
            } else {
                return false;
            }
            return true;
        } finally {
            receiveGuard.exit();
        }
    }

    private void cancelRequest() {
        if (request != null) {
            request.cancel();
        }
    }

    /**
     * Reserves memory for the fixed state of an accepted connection. If the memory budget is exceeded, rejects the
     * connection and returns false.
     */
    boolean admit() {
        try {
            memory.admit(STATE_BYTES, 0);
            return true;
        } catch (final MemoryBudgetExceededException e) {
            node.reportRejected("a peer", remoteAddress(), e.getMessage());
            lifecycle.close(CloseReason.PROTOCOL_ERROR);
            return false;
        }
    }

    @Override
    protected void release() {
        memory.close();
        if (listener != null && closeReason() == CloseReason.PROTOCOL_ERROR) {
            listener.onRejected();
        }
        cancelRequest();
        rings.setLocalState(ShmRings.CLOSED);
        if (peerMonitor != null) {
            node.releaseMonitor(peerMonitor);
        }
        node.remove(this);
        node.unmap(rings::tryUnmap);
    }
}
