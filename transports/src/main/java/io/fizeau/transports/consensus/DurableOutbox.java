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
        private long position;
    }

    void add(final int nodeId, final ConsensusPacket packet, final long position) {
        final PendingMessage pending = pool.isEmpty() ? new PendingMessage() : pool.remove();
        if (pending.message.capacity() < packet.length) {
            pending.message.wrap(new byte[packet.length]);
        }
        pending.message.putBytes(0, packet.bytes, 0, packet.length);
        pending.length = packet.length;
        pending.nodeId = nodeId;
        pending.position = position;
        queue.add(pending);
    }

    /** Sends all messages whose log position is durable. */
    void release(final LogStorage storage, final OutboxSink sink) {
        while (!queue.isEmpty() && queue.getFirst().position <= storage.durablePosition()) {
            final PendingMessage pending = queue.remove();
            sink.send(pending.nodeId, pending.message, pending.length);
            pool.add(pending);
        }
    }
}
