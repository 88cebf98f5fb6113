package io.fizeau.transports.aeron;

import io.aeron.Image;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fizeau.core.address.Address;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that consists of a publication to the peer and the image of the peer's publication.
 *
 * <p>The polling thread opens the connection and delivers its messages. Any thread may close it; the next poll then
 * releases the Aeron resources, because the Aeron client is not thread-safe.
 */
final class AeronConnection extends BaseConnection implements ControlledFragmentHandler {
    /** An estimate for the publication and the image, in the client and in an embedded driver. */
    private static final int STATE_BYTES = 8 << 10;

    private final MemoryAccount memory = new MemoryAccount();
    private final AeronNode node;
    final @Nullable DriverClient link;
    private final ConnectionHandler handler;
    private final @Nullable AeronListener listener; // null on the client side

    // Written by the polling thread.
    private @Nullable Image image;
    private @Nullable MessageAssembler reassembly;
    private int partialFragments;
    private int fullFragmentBytes;
    private boolean isAssembling;
    private long unconnectedSinceNs;
    private boolean isDelivering;
    private boolean isUnreachable;

    private volatile @Nullable AeronSender outbound; // written by the polling thread

    private volatile boolean isOutputShutdown; // written by the sending thread

    AeronConnection(
            final AeronNode node,
            final @Nullable DriverClient link,
            final ConnectionHandler handler,
            final Address remote,
            final @Nullable AeronListener listener) {
        super(
                remote,
                node.threadingMode(),
                node.config.driver().maxMessageBytes(),
                handler,
                node.errors(),
                listener != null);
        this.node = node;
        this.link = link;
        this.handler = handler;
        this.listener = listener;
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final AeronSender out = outbound;
        return out == null || !lifecycle.isOpen() ? lifecycle.notOpenStatus() : out.send(buffer, offset, length);
    }

    @Override
    public SendStatus flush() {
        final AeronSender out = outbound;
        return out == null || !lifecycle.isOpen() ? lifecycle.notOpenStatus() : out.flush();
    }

    /**
     * Sends an END marker. Delivery is confirmed by the CLOSE marker that the peer sends after consuming all messages.
     */
    @Override
    public SendStatus shutdownOutput() {
        final AeronSender out = outbound;
        if (out == null || !lifecycle.isOpen()) {
            return closeReason() == CloseReason.PEER_CLOSED && isOutputShutdown
                    ? SendStatus.ACCEPTED
                    : lifecycle.notOpenStatus();
        }
        isOutputShutdown = out.shutdown();
        out.flush();
        return SendStatus.BACK_PRESSURED;
    }

    @Override
    public int poll(final int limit) {
        return node.pollConnection(this, limit);
    }

    @Override
    protected void release() {
        memory.close();
        node.requestHousekeeping();
    }

    @Nullable
    Image image() {
        return image;
    }

    /** Returns the send side, or null if the handshake has not completed. */
    @Nullable
    AeronSender outbound() {
        return outbound;
    }

    /** Opens the connection. Called by the polling thread. */
    void open(final AeronSender out, final Image in) {
        image = in;
        fullFragmentBytes = in.mtuLength() - DriverConfig.FRAME_HEADER_BYTES;
        if (listener != null) {
            try {
                memory.admit(STATE_BYTES, 0);
            } catch (final MemoryBudgetExceededException e) {
                reject(e);
            }
        }
        outbound = out;
        lifecycle.open();
    }

    /** Closes the connection. Thread-safe and idempotent. */
    void close(final CloseReason reason) {
        lifecycle.close(reason);
    }

    /** Makes the next poll close the connection, so that {@code onClosed} does not run inside {@code connect}. */
    void markUnreachable() {
        isUnreachable = true;
        node.requestHousekeeping();
    }

    /** Discards the reassembly buffer of a closed connection. Called by the polling thread. */
    void discardReassembly() {
        reassembly = null;
    }

    /** Delivers up to {@code limit} messages and returns the number consumed. Called by the polling thread. */
    int deliver(final int limit) {
        final Image in = image;
        if (in == null) {
            return 0;
        }
        try {
            final int fragments = in.controlledPoll(this, limit);
            return partialFragments == 0 ? fragments : deliverFragmented(in, fragments, limit);
        } finally {
            if (isDelivering) {
                isDelivering = false;
                lifecycle.endDelivery();
            }
        }
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        // All fragments of a message except the last have the full length, and markers are empty. The length therefore
        // identifies most unfragmented messages without reading the flags, which costs another bounds check.
        return length > 0 && length < fullFragmentBytes && !isAssembling
                ? onMessage(buffer, offset, length)
                : onFragmentSlowPath(buffer, offset, length, header);
    }

    /** Closes the connection if the peer is lost. Called by the polling thread. */
    void checkLiveness(final long nowNs, final long graceNs) {
        final Image in = image;
        final AeronSender out = outbound;
        if (isUnreachable) {
            close(CloseReason.UNREACHABLE);
        }
        if (in == null || out == null) {
            return;
        }
        if (in.isClosed() || in.isEndOfStream() || link == null || link.isClosed()) {
            close(CloseReason.PEER_LOST);
        } else if (out.publication.isConnected()) {
            unconnectedSinceNs = 0;
        } else if (unconnectedSinceNs == 0) {
            // Allow time to read the peer's last messages, which may include a CLOSE marker.
            unconnectedSinceNs = nowNs;
        } else if (nowNs - unconnectedSinceNs > graceNs) {
            close(CloseReason.PEER_LOST);
        }
    }

    private Action onMessage(final DirectBuffer buffer, final int offset, final int length) {
        // The batch begins at its first message, so an empty poll does not write to the lifecycle.
        if (isDelivering ? !lifecycle.isOpen() : !lifecycle.beginDelivery()) {
            return Action.ABORT;
        }
        isDelivering = true;
        try {
            return handler.onMessage(this, buffer, offset, length) == Delivery.CONSUMED
                    ? Action.CONTINUE
                    : Action.ABORT;
        } catch (final Throwable t) {
            lifecycle.fail(t);
            return Action.BREAK;
        }
    }

    private Action onFragmentSlowPath(
            final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (header.flags() == FrameDescriptor.UNFRAGMENTED && !isAssembling) {
            return onMessage(buffer, offset, length);
        }
        if (AeronHandshakeCodec.isMarker(AeronHandshakeCodec.CLOSE_MARKER, length, header)) {
            close(CloseReason.PEER_CLOSED);
            return Action.BREAK;
        }
        if (AeronHandshakeCodec.isMarker(AeronHandshakeCodec.END_MARKER, length, header)) {
            return onPeerEndMarker();
        }
        MessageAssembler assembler = reassembly;
        if (assembler == null) {
            assembler = new MessageAssembler(maxMessageBytes(), memory);
            reassembly = assembler;
        }
        final MessageAssembler.AssemblyResult step;
        try {
            step = assembler.add(buffer, offset, length, header.flags());
        } catch (final MemoryBudgetExceededException e) {
            reject(e);
            return Action.ABORT;
        }
        switch (step) {
            case PARTIAL -> {
                isAssembling = true;
                partialFragments++;
                return Action.CONTINUE;
            }
            case COMPLETE -> {
                final Action action = onMessage(assembler.message, 0, assembler.length);
                isAssembling = action == Action.ABORT;
                if (isAssembling) {
                    assembler.rollBackLastFragment();
                }
                return action;
            }
            default -> {
                close(CloseReason.PROTOCOL_ERROR);
                return Action.ABORT;
            }
        }
    }

    /**
     * Handles the peer's END marker. Acknowledges it by closing, or with only a CLOSE marker if the local END is still
     * unacknowledged.
     */
    private Action onPeerEndMarker() {
        final AeronSender out = outbound;
        if (out == null || !lifecycle.isOpen() || !out.isShutdown()) {
            close(CloseReason.PEER_CLOSED);
            return Action.BREAK;
        }
        if (!AeronHandshakeCodec.sendMarker(out.publication, AeronHandshakeCodec.CLOSE_MARKER)) {
            return Action.ABORT;
        }
        partialFragments++; // a marker does not count as a message
        return Action.CONTINUE;
    }

    private int deliverFragmented(final Image in, final int firstFragments, final int limit) {
        int fragments = firstFragments;
        int messages = 0;
        while (true) {
            messages += fragments - partialFragments;
            final boolean isInProgress = fragments > 0 && partialFragments > 0;
            partialFragments = 0;
            if (!isInProgress || messages >= limit) {
                return messages;
            }
            // Fragments count against Aeron's limit, messages against the caller's.
            fragments = in.controlledPoll(this, limit - messages);
        }
    }

    private void reject(final MemoryBudgetExceededException cause) {
        if (lifecycle.isClosed()) {
            return;
        }
        if (listener != null) {
            listener.onRejected();
        }
        // Report first, because the close may invoke onClosed at once.
        node.errors()
                .onError(new TransportException(
                        listener == null ? NextStep.FAIL_RUN : NextStep.CONTINUE,
                        "aeron rejected " + remoteAddress().text() + ": " + cause.getMessage()));
        close(CloseReason.PROTOCOL_ERROR);
    }

    /** Reassembles fragmented messages. The buffer grows on demand, up to the max message length. Not thread-safe. */
    private static final class MessageAssembler {
        /** The result of adding a fragment. */
        enum AssemblyResult {
            /** More fragments are needed. */
            PARTIAL,
            /** The message is complete and is in {@link #message}. */
            COMPLETE,
            /** The fragment has no preceding BEGIN fragment, or the message is too long. */
            INVALID
        }

        private static final int MIN_CAPACITY = 4096;

        private final int maxMessageBytes;
        private final MemoryAccount memory;
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]);
        private int length;
        private int lengthBeforeLast;
        private boolean isInProgress;

        MessageAssembler(final int maxMessageBytes, final MemoryAccount memory) {
            this.memory = memory;
            this.maxMessageBytes = maxMessageBytes;
        }

        AssemblyResult add(final DirectBuffer fragment, final int offset, final int fragmentLength, final int flags) {
            if ((flags & FrameDescriptor.BEGIN_FRAG_FLAG) != 0) {
                length = 0;
                isInProgress = true;
            }
            if (!isInProgress || fragmentLength > maxMessageBytes - length) {
                isInProgress = false;
                return AssemblyResult.INVALID;
            }
            ensureCapacity(length + fragmentLength);
            message.putBytes(length, fragment, offset, fragmentLength);
            lengthBeforeLast = length;
            length += fragmentLength;
            if ((flags & FrameDescriptor.END_FRAG_FLAG) == 0) {
                return AssemblyResult.PARTIAL;
            }
            isInProgress = false;
            return AssemblyResult.COMPLETE;
        }

        /** Removes the last fragment, which Aeron will redeliver. */
        void rollBackLastFragment() {
            length = lengthBeforeLast;
            isInProgress = true;
        }

        private void ensureCapacity(final int requiredBytes) {
            if (requiredBytes > message.capacity()) {
                final long doubled = Math.max(MIN_CAPACITY, 2L * message.capacity());
                final byte[] larger = memory.replace(
                        message.byteArray(), (int) Math.min(maxMessageBytes, Math.max(requiredBytes, doubled)));
                message.getBytes(0, larger, 0, length);
                message.wrap(larger);
            }
        }
    }
}
