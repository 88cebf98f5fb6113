package io.fizeau.transports.consensus;

import java.util.ArrayDeque;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * FIFO queue of messages that must not be sent until the node's earlier writes are durable. Not thread-safe; allocates
 * only to grow.
 */
final class DurableOutbox {
    private final ArrayDeque<PendingMessage> queue = new ArrayDeque<>();
    private final ArrayDeque<PendingMessage> pool = new ArrayDeque<>();

    /** A pooled message buffer. */
    private static final class PendingMessage {
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]);
        private int length;
        private int nodeId;
        private long logPosition;
    }

    void add(final int nodeId, final ConsensusPacket packet, final long logPosition) {
        final PendingMessage pendingMessage = pool.isEmpty() ? new PendingMessage() : pool.remove();
        if (pendingMessage.message.capacity() < packet.length) {
            pendingMessage.message.wrap(new byte[packet.length]);
        }
        pendingMessage.message.putBytes(0, packet.buffer, 0, packet.length);
        pendingMessage.length = packet.length;
        pendingMessage.nodeId = nodeId;
        pendingMessage.logPosition = logPosition;
        queue.add(pendingMessage);
    }

    /** Sends all messages whose log position is durable. */
    void release(final LogStorage storage, final OutboxSink sink) {
        while (!queue.isEmpty() && queue.getFirst().logPosition <= storage.durablePosition()) {
            final PendingMessage pendingMessage = queue.remove();
            sink.send(pendingMessage.nodeId, pendingMessage.message, pendingMessage.length);
            pool.add(pendingMessage);
        }
    }
}
