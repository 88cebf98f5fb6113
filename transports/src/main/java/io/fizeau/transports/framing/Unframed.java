package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;

/**
 * A raw byte stream without framing: each read is delivered as one message, regardless of how the peer sent it. The
 * peer can be any socket program.
 *
 * @param maxMessageBytes the maximum length of one delivered chunk.
 * @param batchBytes the batch size, or 0 for no batching.
 */
public record Unframed(int maxMessageBytes, int batchBytes) implements StreamFraming {
    @Override
    public MessageCodec newCodec(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final boolean isAccepted) {
        return new MessageCodec(
                new ChunkReader(connection, handler, lifecycle, maxMessageBytes),
                FrameWriter.direct(batchBytes).unframed().budgeted());
    }

    /** Delivers the received bytes in chunks of at most the maximum message length. */
    private static final class ChunkReader implements MessageReader {
        private final Connection connection;
        private final ConnectionHandler handler;
        private final ConnectionLifecycle lifecycle;
        private final int maxMessageBytes;
        private ReadResult lastResult = ReadResult.INCOMPLETE;

        ChunkReader(
                final Connection connection,
                final ConnectionHandler handler,
                final ConnectionLifecycle lifecycle,
                final int maxMessageBytes) {
            this.connection = connection;
            this.handler = handler;
            this.lifecycle = lifecycle;
            this.maxMessageBytes = maxMessageBytes;
        }

        @Override
        public boolean isAwaitingPreface() {
            return false;
        }

        @Override
        public PrefaceStatus readPreface(final ReceiveBuffer in) {
            return PrefaceStatus.VALID;
        }

        @Override
        public int deliver(final ReceiveBuffer in, final int limit) {
            int deliveredCount = 0;
            lastResult = ReadResult.LIMIT_REACHED;
            while (deliveredCount < limit) {
                final int length = Math.min(in.available(), maxMessageBytes);
                if (length == 0) {
                    lastResult = ReadResult.INCOMPLETE;
                    break;
                }
                if (handler.onMessage(connection, in.view(), in.position(), length) != Delivery.CONSUMED) {
                    lastResult = ReadResult.RETRY;
                    break;
                }
                in.skip(length);
                deliveredCount++;
                if (!lifecycle.isOpen()) {
                    lastResult = ReadResult.CLOSED;
                    break;
                }
            }
            return deliveredCount;
        }

        @Override
        public ReadResult lastResult() {
            return lastResult;
        }

        @Override
        public int requiredBytes(final ReceiveBuffer in) {
            return 1;
        }
    }
}
