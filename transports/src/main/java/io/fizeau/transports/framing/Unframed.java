package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;

/**
 * A raw byte stream without framing: each read is delivered as one message, regardless of how the peer sent it. The
 * peer can be any socket program.
 *
 * @param maxMessageBytes the max length of one delivered chunk.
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

    /** Delivers the received bytes in chunks of at most the max message length. */
    private static final class ChunkReader implements MessageReader {
        private final Connection connection;
        private final ConnectionHandler handler;
        private final ConnectionLifecycle lifecycle;
        private final int maxMessageBytes;
        private ReadResult outcome = ReadResult.INCOMPLETE;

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
        public boolean awaitsPreface() {
            return false;
        }

        @Override
        public PrefaceStatus readPreface(final ReceiveBuffer in) {
            return PrefaceStatus.VALID;
        }

        @Override
        public int deliver(final ReceiveBuffer in, final int limit) {
            int delivered = 0;
            outcome = ReadResult.LIMIT_REACHED;
            while (delivered < limit) {
                final int length = Math.min(in.available(), maxMessageBytes);
                if (length == 0) {
                    outcome = ReadResult.INCOMPLETE;
                    break;
                }
                if (handler.onMessage(connection, in.view(), in.position(), length) != Delivery.CONSUMED) {
                    outcome = ReadResult.RETRY;
                    break;
                }
                in.skip(length);
                delivered++;
                if (!lifecycle.isOpen()) {
                    outcome = ReadResult.CLOSED;
                    break;
                }
            }
            return delivered;
        }

        @Override
        public ReadResult lastResult() {
            return outcome;
        }

        @Override
        public int requiredBytes(final ReceiveBuffer in) {
            return 1;
        }

        /** Returns true, to support peers that send a file and then half-close. */
        @Override
        public boolean supportsHalfClose() {
            return true;
        }
    }
}
