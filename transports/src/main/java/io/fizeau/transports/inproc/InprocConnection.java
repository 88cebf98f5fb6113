package io.fizeau.transports.inproc;

import io.fizeau.core.address.Channel;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.loop.PollingNode.PolledConnection;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/** One end of a link. */
final class InprocConnection extends PolledConnection {
    private static final int MESSAGE_TYPE = 1;

    private final InprocNode node;
    private final InprocLink link;
    private final boolean isListening;
    private final OneToOneRingBuffer inbound;
    private final OneToOneRingBuffer outbound;
    private final ControlledMessageHandler onMessage = this::onMessage;
    private boolean isDelivering; // by the delivering thread

    InprocConnection(
            final InprocNode node, final InprocLink link, final boolean isListening, final ConnectionHandler handler) {
        super("inproc", link.address, node, handler, isListening);
        this.node = node;
        this.link = link;
        this.isListening = isListening;
        this.inbound = link.inbound(isListening);
        this.outbound = link.outbound(isListening);
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!life.isOpen()) {
            return life.notOpen();
        }
        if (length > maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        if (link.isPeerGone(isListening)) {
            isRefused = true;
            return SendStatus.CLOSED;
        }
        return outbound.write(MESSAGE_TYPE, buffer, offset, length) ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** What is in the ring stays there for the peer, unless that is gone. */
    @Override
    public SendStatus shutdownOutput() {
        return link.isPeerGone(isListening) && outbound.size() > 0 ? SendStatus.CLOSED : flush();
    }

    @Override
    public int poll(final int limit) {
        return life.isOpen() ? super.poll(limit) : 0;
    }

    /** Opens it; by the driving thread. */
    void open() {
        life.open();
    }

    /** Ends it because nobody listens there; by the driving thread. */
    void refuse() {
        life.close(CloseReason.UNREACHABLE);
    }

    @Override
    protected int receive(final int limit) {
        // Before the ring is read, so that what the peer sent before it went is still found.
        final boolean isPeerGone = link.isPeerGone(isListening);
        isRetrying = false;
        int messages = 0;
        try {
            messages = inbound.controlledRead(onMessage, limit);
        } catch (final Throwable t) {
            life.fail(t);
        }
        if (isDelivering) {
            isDelivering = false;
            life.leave();
        }
        // A read that gets no further than the end of the ring gives none either, though more may wait at its
        // beginning.
        if (isPeerGone && messages == 0 && (isRetrying || inbound.size() == 0)) {
            onPeerGone(CloseReason.PEER_CLOSED);
        }
        return messages;
    }

    private ControlledMessageHandler.Action onMessage(
            final int type, final MutableDirectBuffer buffer, final int offset, final int length) {
        // With the first message only: a poll that finds nothing touches nothing that is shared.
        if (!isDelivering) {
            if (!life.enter()) {
                return ControlledMessageHandler.Action.ABORT;
            }
            isDelivering = true;
        }
        if (handler.onMessage(this, buffer, offset, length) != Delivery.CONSUMED) {
            isRetrying = true;
            return ControlledMessageHandler.Action.ABORT;
        }
        return life.isOpen() ? ControlledMessageHandler.Action.CONTINUE : ControlledMessageHandler.Action.BREAK;
    }

    @Override
    protected void release() {
        link.leave(isListening);
        node.forget(this);
    }

    /** What the two ends of a connection share: a ring each way, and who has gone. */
    static final class InprocLink {
        private static final int MESSAGES_A_RING = 8;

        private final Channel address;
        private final MemoryAccount memory = new MemoryAccount();
        private final OneToOneRingBuffer toListener;
        private final OneToOneRingBuffer toConnector;

        private volatile boolean isListenerGone; // by the listening end
        private volatile boolean isConnectorGone; // by the connecting end

        /** Creates the link of a connection that never opens. Its rings are minimal and are not counted. */
        InprocLink(final Channel address) {
            this.address = address;
            this.toListener = newRing(Long.BYTES);
            this.toConnector = toListener;
        }

        /** Throws {@link MemoryBudget.ExceededException} if the budget cannot hold the rings. */
        InprocLink(final Channel address, final int maxMessageBytes) {
            memory.admit(0, 2L * ringBytes(maxMessageBytes));
            this.address = address;
            this.toListener = newRing(maxMessageBytes);
            this.toConnector = newRing(maxMessageBytes);
        }

        OneToOneRingBuffer inbound(final boolean isListening) {
            return isListening ? toListener : toConnector;
        }

        OneToOneRingBuffer outbound(final boolean isListening) {
            return isListening ? toConnector : toListener;
        }

        boolean isPeerGone(final boolean isListening) {
            return isListening ? isConnectorGone : isListenerGone;
        }

        void leave(final boolean isListening) {
            if (isListening) {
                isListenerGone = true;
            } else {
                isConnectorGone = true;
            }
            if (isListenerGone && isConnectorGone) {
                memory.close();
            }
        }

        private static int ringBytes(final int maxMessageBytes) {
            return BitUtil.findNextPositivePowerOfTwo(MESSAGES_A_RING * maxMessageBytes);
        }

        private static OneToOneRingBuffer newRing(final int maxMessageBytes) {
            final int capacity = ringBytes(maxMessageBytes);
            return new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                    capacity + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        }
    }
}
