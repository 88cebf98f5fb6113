package io.fizeau.core.tck.faulty;

import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayDeque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A group with a bounded queue for each receiver. One thread uses the sender and all receivers. */
record MemoryGroup(long id, Fault fault, List<ArrayDeque<byte[]>> queues) implements GroupSender {
    private static final int CAPACITY = 32;

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (length > FaultyRingWriter.MAX_MESSAGE_BYTES) {
            return SendStatus.TOO_LONG;
        }
        if (fault != Fault.GROUP_DROPS_WHEN_FULL && queues.stream().anyMatch(queue -> queue.size() == CAPACITY)) {
            return SendStatus.BACK_PRESSURED;
        }
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        queues.stream()
                .limit(fault == Fault.GROUP_OF_ONE ? 1 : queues.size())
                .filter(queue -> queue.size() < CAPACITY)
                .forEach(queue -> queue.add(message));
        return SendStatus.ACCEPTED;
    }

    @Override
    public void close() {
        queues.clear();
    }

    GroupReceiver join(final GroupHandler handler) {
        final ArrayDeque<byte[]> queue = new ArrayDeque<>();
        queues.add(queue);
        return new GroupReceiver() {
            private boolean isClosed;

            @Override
            public boolean isJoined() {
                return !isClosed;
            }

            @Override
            public int poll(final int limit) {
                final byte[] message = queue.peek();
                if (isClosed
                        || message == null
                        || (handler.onMessage(new UnsafeBuffer(message), 0, message.length) == Delivery.RETRY
                                && fault != Fault.GROUP_IGNORES_RETRY)) {
                    return 0;
                }
                queue.remove();
                return 1;
            }

            @Override
            public void close() {
                isClosed = true;
                if (fault != Fault.GROUP_KEEPS_RECEIVER) {
                    queues.remove(queue);
                }
            }
        };
    }
}
