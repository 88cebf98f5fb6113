package io.fizeau.transports.aeron;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.loop.BaseConnection;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A publication to the peer and the image of the peer's publication to us.
 *
 * <p>The thread that polls the node opens the connection, delivers its messages and reports its end. Any thread may close it;
 * that takes effect for the sender at once, and for the handler when the polling thread comes by.
 */
final class AeronConnection extends BaseConnection implements ControlledFragmentHandler {
    /** An estimate for the publication and the image, in the client and in an embedded driver. */
    private static final int STATE_BYTES = 8 << 10;

    private final MemoryAccount memory = new MemoryAccount();
    private final AeronNode node;
    final @Nullable DriverLink link;
    private final ConnectionHandler handler;
    private final @Nullable AeronListener listener; // null at the connecting end

    // Written by the polling thread.
    private @Nullable Image image;
    private @Nullable Reassembly reassembly;
    private int partialFragments;
    private int fullFragmentBytes;
    private boolean isAssembling;
    private long unconnectedSinceNs;
    private boolean isMet;
    private boolean isReported;

    private volatile @Nullable Outbound outbound; // the polling thread, and null again by whoever closes
    private volatile ConnectionState state = ConnectionState.CONNECTING; // under this object's lock
    private volatile @Nullable CloseReason closeReason; // under this object's lock

    private volatile boolean isOutputShut; // the sending thread

    private @Nullable Outbound retired; // under this object's lock

    AeronConnection(
            final AeronNode node,
            final @Nullable DriverLink link,
            final ConnectionHandler handler,
            final Address remote,
            final @Nullable AeronListener listener) {
        super(remote, node.driving(), node.config.driver().maxMessageBytes());
        this.node = node;
        this.link = link;
        this.handler = handler;
        this.listener = listener;
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final Outbound out = outbound;
        return out == null ? unable() : out.send(buffer, offset, length);
    }

    @Override
    public SendStatus flush() {
        final Outbound out = outbound;
        return out == null ? unable() : out.flush();
    }

    /** Delivered is what a peer that has closed or shut its own output has read: it answers the end of ours with a goodbye. */
    @Override
    public SendStatus shutdownOutput() {
        final Outbound out = outbound;
        if (out == null) {
            return closeReason == CloseReason.PEER_CLOSED && isOutputShut ? SendStatus.ACCEPTED : unable();
        }
        isOutputShut = out.shutdown();
        out.flush();
        return SendStatus.BACK_PRESSURED;
    }

    @Override
    public int poll(final int limit) {
        return node.pollOnly(this, limit);
    }

    @Override
    public ConnectionState state() {
        return state;
    }

    @Override
    public @Nullable CloseReason closeReason() {
        return closeReason;
    }

    @Override
    public void close() {
        end(CloseReason.LOCAL);
    }

    @Override
    public String toString() {
        return (listener != null ? "from " : "to ") + remoteAddress().text() + ' ' + state;
    }

    @Nullable
    Image image() {
        return image;
    }

    /** What is left to be freed of the sending half after the end. */
    synchronized @Nullable Outbound retired() {
        return retired;
    }

    /** The polling thread: messages flow from now on. */
    void open(final Outbound out, final Image in) {
        image = in;
        fullFragmentBytes = in.mtuLength() - DriverConfig.FRAME_HEADER_BYTES;
        if (listener != null) {
            try {
                memory.admit(STATE_BYTES, 0);
            } catch (final MemoryBudget.ExceededException e) {
                reject(e);
            }
        }
        synchronized (this) {
            if (state != ConnectionState.CONNECTING) {
                retired = out;
                return;
            }
            state = ConnectionState.OPEN;
            outbound = out;
        }
        isMet = true;
        try {
            handler.onOpen(this);
        } catch (final Throwable t) {
            fail(t);
        }
    }

    /** Ends it, if it has not ended; the handler hears of it by {@link #report()}. */
    void end(final CloseReason reason) {
        synchronized (this) {
            if (state == ConnectionState.CLOSED) {
                return;
            }
            retired = outbound;
            outbound = null;
            closeReason = reason;
            state = ConnectionState.CLOSED;
        }
        node.onEnded();
    }

    /** The polling thread: tells the handler of the end, once; an accepted connection that never opened it has not met. */
    void report() {
        final CloseReason reason = closeReason;
        if (isReported || reason == null) {
            return;
        }
        isReported = true;
        reassembly = null;
        memory.close();
        try {
            if (isMet || listener == null) {
                handler.onClosed(this, reason);
            }
        } catch (final Throwable t) {
            node.errors().onError(t);
        }
    }

    /** The polling thread: delivers up to so many messages, and returns how many were consumed. */
    int deliver(final int limit) {
        final Image in = image;
        if (in == null) {
            return 0;
        }
        final int fragments = in.controlledPoll(this, limit);
        return partialFragments == 0 ? fragments : deliverFragmented(in, fragments, limit);
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        // Every fragment of a longer message but its last has the full length, and a goodbye has none: so the length
        // tells a
        // whole message, and the flags, behind another bounds check, are read only where it does not.
        return length > 0 && length < fullFragmentBytes && !isAssembling
                ? onMessage(buffer, offset, length)
                : onAnyFragment(buffer, offset, length, header);
    }

    /** The polling thread: whether the peer has gone. */
    void check(final long nowNs, final long graceNs) {
        final Image in = image;
        final Outbound out = outbound;
        if (in == null || out == null) {
            return;
        }
        if (in.isClosed() || in.isEndOfStream() || link == null || link.isClosed()) {
            end(CloseReason.PEER_LOST);
        } else if (out.publication.isConnected()) {
            unconnectedSinceNs = 0;
        } else if (unconnectedSinceNs == 0) {
            // What the peer said last, a goodbye maybe, is still to be read.
            unconnectedSinceNs = nowNs;
        } else if (nowNs - unconnectedSinceNs > graceNs) {
            end(CloseReason.PEER_LOST);
        }
    }

    private SendStatus unable() {
        return state == ConnectionState.CONNECTING ? SendStatus.NOT_CONNECTED : SendStatus.CLOSED;
    }

    private Action onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (state != ConnectionState.OPEN) {
            return Action.ABORT;
        }
        try {
            return handler.onMessage(this, buffer, offset, length) == Delivery.CONSUMED
                    ? Action.CONTINUE
                    : Action.ABORT;
        } catch (final Throwable t) {
            fail(t);
            return Action.BREAK;
        }
    }

    private Action onAnyFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (header.flags() == FrameDescriptor.UNFRAGMENTED && !isAssembling) {
            return onMessage(buffer, offset, length);
        }
        if (HandshakeMessage.isMark(HandshakeMessage.GOODBYE, length, header)) {
            end(CloseReason.PEER_CLOSED);
            return Action.BREAK;
        }
        if (HandshakeMessage.isMark(HandshakeMessage.END, length, header)) {
            return onPeersEnd();
        }
        Reassembly parts = reassembly;
        if (parts == null) {
            parts = new Reassembly(maxMessageBytes(), memory);
            reassembly = parts;
        }
        final Reassembly.Step step;
        try {
            step = parts.add(buffer, offset, length, header.flags());
        } catch (final MemoryBudget.ExceededException e) {
            reject(e);
            return Action.ABORT;
        }
        switch (step) {
            case PARTIAL -> {
                isAssembling = true;
                partialFragments++;
                return Action.CONTINUE;
            }
            case WHOLE -> {
                final Action action = onMessage(parts.message, 0, parts.length);
                isAssembling = action == Action.ABORT;
                if (isAssembling) {
                    parts.takeBack();
                }
                return action;
            }
            default -> {
                end(CloseReason.PROTOCOL_ERROR);
                return Action.ABORT;
            }
        }
    }

    /** All messages of the peer are consumed. To tell it so this end closes, unless it still awaits the same from the peer. */
    private Action onPeersEnd() {
        final Outbound out = outbound;
        if (out == null || !out.isShut()) {
            end(CloseReason.PEER_CLOSED);
            return Action.BREAK;
        }
        if (!HandshakeMessage.sendMark(out.publication, HandshakeMessage.GOODBYE)) {
            return Action.ABORT;
        }
        partialFragments++; // it is no message
        return Action.CONTINUE;
    }

    private int deliverFragmented(final Image in, final int firstFragments, final int limit) {
        int fragments = firstFragments;
        int messages = 0;
        while (true) {
            messages += fragments - partialFragments;
            final boolean isUnderWay = fragments > 0 && partialFragments > 0;
            partialFragments = 0;
            if (!isUnderWay || messages >= limit) {
                return messages;
            }
            // Fragments count against Aeron's limit, messages against the caller's.
            fragments = in.controlledPoll(this, limit - messages);
        }
    }

    private void reject(final MemoryBudget.ExceededException cause) {
        if (state == ConnectionState.CLOSED) {
            return;
        }
        if (listener != null) {
            listener.onRejected();
        }
        end(CloseReason.PROTOCOL_ERROR);
        node.errors()
                .onError(new TransportException(
                        listener == null ? NextStep.FAIL_RUN : NextStep.GO_ON,
                        "aeron refused " + remoteAddress().text() + ": " + cause.getMessage()));
    }

    private void fail(final Throwable t) {
        end(CloseReason.FAILED);
        node.errors().onError(t);
    }

    /**
     * Puts messages together that are longer than a fragment. Its buffer grows with the longest message seen, and never beyond the
     * longest allowed.
     *
     * <p>Used by one thread.
     */
    private static final class Reassembly {
        /** What a fragment was. */
        enum Step {
            /** More must come. */
            PARTIAL,
            /** The message is whole, in {@link #message}. */
            WHOLE,
            /** It continues nothing, or the message is longer than allowed. */
            INVALID
        }

        private static final int LEAST_CAPACITY = 4096;

        private final int maxMessageBytes;
        private final MemoryAccount memory;
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]);
        private int length;
        private int lengthBeforeLast;
        private boolean isUnderWay;

        Reassembly(final int maxMessageBytes, final MemoryAccount memory) {
            this.memory = memory;
            this.maxMessageBytes = maxMessageBytes;
        }

        Step add(final DirectBuffer fragment, final int offset, final int fragmentLength, final int flags) {
            if ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0) {
                length = 0;
                isUnderWay = true;
            }
            if (!isUnderWay || fragmentLength > maxMessageBytes - length) {
                isUnderWay = false;
                return Step.INVALID;
            }
            reserve(length + fragmentLength);
            message.putBytes(length, fragment, offset, fragmentLength);
            lengthBeforeLast = length;
            length += fragmentLength;
            if ((flags & FrameDescriptor.END_FRAG_FLAG) == 0) {
                return Step.PARTIAL;
            }
            isUnderWay = false;
            return Step.WHOLE;
        }

        /** Takes the last fragment back: it will come again. */
        void takeBack() {
            length = lengthBeforeLast;
            isUnderWay = true;
        }

        private void reserve(final int needed) {
            if (needed > message.capacity()) {
                final long doubled = Math.max(LEAST_CAPACITY, 2L * message.capacity());
                final byte[] larger =
                        memory.replace(message.byteArray(), (int) Math.min(maxMessageBytes, Math.max(needed, doubled)));
                message.getBytes(0, larger, 0, length);
                message.wrap(larger);
            }
        }
    }
}
