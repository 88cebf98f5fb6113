package io.fizeau.transports.nio;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.framing.MessageReader;
import io.fizeau.transports.framing.ReadResult;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.socket.MessageProgress;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;

/**
 * The receiving half of a connection. It reads into the node's shared buffer, delivers in place, and copies only
 * leftover bytes to a private buffer. Confined to the polling thread.
 */
final class NioReceiver {
    /**
     * A partial message up to this length is copied in front of the next read. A longer one is completed in the private
     * buffer.
     */
    private static final int MAX_COPY_BYTES = 1024;

    private final NioConnection connection;
    private final ConnectionChannel channel;
    private final MessageReader reader;
    private final ConnectionLifecycle lifecycle;
    private final NioSender sender;
    private final ReceiveBuffer sharedBuffer;
    private final ReceiveBuffer privateBuffer = ReceiveBuffer.direct(0).budgeted();
    private final MessageProgress progress;
    private boolean hasUndelivered;
    private boolean isRedeliveryPending;
    private boolean isEndOfStream;

    NioReceiver(
            final NioConnection connection,
            final ConnectionChannel channel,
            final MessageReader reader,
            final ConnectionLifecycle lifecycle,
            final NioSender sender,
            final ReceiveBuffer sharedBuffer,
            final MessageProgress progress) {
        this.connection = connection;
        this.channel = channel;
        this.reader = reader;
        this.lifecycle = lifecycle;
        this.sender = sender;
        this.sharedBuffer = sharedBuffer;
        this.progress = progress;
    }

    /** Releases the buffer of a closed connection. Thread-safe. */
    void close() {
        privateBuffer.close();
    }

    boolean isAwaitingPreface() {
        return reader.isAwaitingPreface();
    }

    /** Returns whether buffered messages can be delivered without a read. */
    boolean hasUndelivered() {
        return hasUndelivered;
    }

    /** Returns whether reading is suspended, because of a pending redelivery or end of stream. */
    boolean isReadSuspended() {
        return isRedeliveryPending || isEndOfStream;
    }

    /** Returns whether the handler asked for redelivery of the first buffered message. */
    boolean isRedeliveryPending() {
        return isRedeliveryPending;
    }

    /**
     * Delivers buffered messages, or else reads once and delivers. Returns the number consumed, at most {@code limit}.
     */
    int doWork(final int limit) {
        try {
            return deliverOrReceive(limit);
        } catch (final OutOfMemoryError e) {
            // Fail only this connection, not the event loop.
            connection.onOutOfMemory(e);
            return 0;
        } catch (final MemoryBudgetExceededException e) {
            connection.reject(PeerRejectedException.memoryBudgetExceeded(e));
            return 0;
        }
    }

    private int deliverOrReceive(final int limit) {
        if (hasUndelivered) {
            final int messageCount = deliver(privateBuffer, limit);
            if (messageCount > 0 || hasUndelivered) {
                return messageCount;
            }
        }
        if (isEndOfStream) {
            closeWhenFlushed();
        }
        return isEndOfStream || lifecycle.isClosed() ? 0 : receive(limit);
    }

    private int receive(final int limit) {
        final int remainingBytes = privateBuffer.available();
        final ReceiveBuffer in = bufferFor(remainingBytes);
        final int bytesRead;
        try {
            bytesRead = channel.read(in.writableBuffer());
        } catch (final PeerRejectedException e) {
            connection.reject(e);
            return 0;
        } catch (final IOException e) {
            lifecycle.close(CloseReason.PEER_LOST);
            return 0;
        }
        if (bytesRead <= 0) {
            if (bytesRead < 0) {
                onEndOfStream();
            }
            return 0;
        }
        in.advanceWriterIndex(bytesRead);
        if (in == sharedBuffer && remainingBytes > 0) {
            in.prependFrom(privateBuffer);
        }
        if (reader.isAwaitingPreface() && !readPreface(in)) {
            return 0;
        }
        return deliver(in, limit);
    }

    private ReceiveBuffer bufferFor(final int remainingBytes) {
        if (remainingBytes > 0) {
            final int requiredBytes = reader.requiredBytes(privateBuffer);
            if (remainingBytes > MAX_COPY_BYTES
                    || (requiredBytes > sharedBuffer.capacity() && requiredBytes <= privateBuffer.capacity())) {
                privateBuffer.ensureWritableUpTo(Math.max(1, requiredBytes - remainingBytes));
                return privateBuffer;
            }
        }
        sharedBuffer.clearWithHeadroom(remainingBytes);
        return sharedBuffer;
    }

    private int deliver(final ReceiveBuffer in, final int limit) {
        hasUndelivered = false;
        isRedeliveryPending = false;
        if (!lifecycle.beginDelivery()) {
            return 0;
        }
        int messageCount = 0;
        try {
            messageCount = reader.deliver(in, limit);
        } catch (final Throwable t) {
            lifecycle.fail(t);
        }
        lifecycle.endDelivery();
        if (lifecycle.isOpen()) {
            connection.flushCallbackSends();
            afterDelivery(in, messageCount);
        }
        return messageCount;
    }

    private void afterDelivery(final ReceiveBuffer in, final int messageCount) {
        final ReadResult readResult = reader.lastResult();
        if (readResult == ReadResult.MALFORMED) {
            connection.reject(PeerRejectedException.invalidMessage(connection.maxMessageBytes()));
            return;
        }
        if (readResult == ReadResult.RETRY) {
            if (sender.isBroken()) {
                // The handler is back-pressured by a broken sender and would retry forever. Reads are suspended, so
                // EOF would never be seen.
                lifecycle.close(CloseReason.PEER_LOST);
                return;
            }
            isRedeliveryPending = true;
        }
        final int remainingBytes = in.available();
        hasUndelivered = isRedeliveryPending || (readResult == ReadResult.LIMIT_REACHED && remainingBytes > 0);
        if (remainingBytes > 0 && in == sharedBuffer) {
            // The next connection will overwrite the shared buffer.
            privateBuffer.appendFrom(sharedBuffer);
        }
        privateBuffer.shrinkIfEmpty();
        progress.update(messageCount > 0, readResult == ReadResult.INCOMPLETE ? remainingBytes : 0);
        if (remainingBytes > 0) {
            connection.trackPartialMessage();
        }
    }

    private boolean readPreface(final ReceiveBuffer in) {
        switch (reader.readPreface(in)) {
            case VALID -> {
                return connection.open();
            }
            case INCOMPLETE -> {
                if (in == sharedBuffer) {
                    privateBuffer.appendFrom(in);
                }
            }
            case INVALID -> connection.reject(PeerRejectedException.invalidPreface(connection.maxMessageBytes()));
        }
        return false;
    }

    /** A peer that has half-closed the connection still expects the responses to its last messages. */
    private void onEndOfStream() {
        if (privateBuffer.available() == 0) {
            isEndOfStream = true;
            sender.writePending();
            closeWhenFlushed();
            return;
        }
        lifecycle.close(CloseReason.PEER_LOST);
    }

    private void closeWhenFlushed() {
        if (sender.isEmpty()) {
            lifecycle.close(sender.wasReset() ? CloseReason.PEER_LOST : CloseReason.PEER_CLOSED);
        }
    }
}
