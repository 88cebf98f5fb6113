package io.fizeau.studies.balancing;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.HeaderScrambler;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One side of the connections to several servers, with a shared outbound queue. Any thread may enqueue, because some
 * transports have internal threads; a single thread sends.
 *
 * <p>A message holds the attempt ID, the service time and the type, little-endian and whitened by
 * {@link HeaderScrambler}. The remaining bytes are random.
 */
final class ServerChannels {
    /** Client to server: a request. */
    static final byte REQUEST = 0;
    /** Client to server: a tied request. The server reports when it starts serving the request. */
    static final byte TIED_REQUEST = 1;
    /** Client to server: cancels a request that has not started. */
    static final byte CANCEL = 2;
    /** Server to client: the request has completed. */
    static final byte RESPONSE = 3;
    /** Server to client: the tied request has started. */
    static final byte STARTED = 4;
    /** Server to client: the request was cancelled. */
    static final byte CANCELLED = 5;

    static final int MIN_MESSAGE_BYTES = 2 * Long.BYTES + 1;

    private static final int SERVICE_TIME_OFFSET = Long.BYTES;
    private static final int TYPE_OFFSET = 2 * Long.BYTES;
    private static final int QUEUE_CAPACITY = 1 << 18;

    private final AtomicReferenceArray<Connection> connections;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final long[] attemptIds = new long[QUEUE_CAPACITY];
    private final long[] serviceTimesNs = new long[QUEUE_CAPACITY];
    private final short[] servers = new short[QUEUE_CAPACITY];
    private final byte[] types = new byte[QUEUE_CAPACITY];
    private long enqueuedCount; // guarded by this
    private long sentCount; // confined to the sending thread

    ServerChannels(final int serverCount, final int messageBytes) {
        this.connections = new AtomicReferenceArray<>(serverCount);
        this.randomMessage = new RandomMessage(messageBytes, MIN_MESSAGE_BYTES);
        this.message = randomMessage.buffer();
    }

    static byte type(final DirectBuffer buffer, final int offset) {
        return (byte) (buffer.getByte(offset + TYPE_OFFSET) ^ mask(buffer, offset, TYPE_OFFSET));
    }

    static long attemptId(final DirectBuffer buffer, final int offset) {
        return HeaderScrambler.counter(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
    }

    static long serviceTimeNs(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + SERVICE_TIME_OFFSET, ByteOrder.LITTLE_ENDIAN)
                ^ mask(buffer, offset, SERVICE_TIME_OFFSET);
    }

    private static long mask(final DirectBuffer buffer, final int offset, final int wordOffset) {
        return HeaderScrambler.mask(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN), wordOffset);
    }

    void bind(final int server, final Connection connection) {
        connections.set(server, connection);
    }

    Connection connection(final int server) {
        return connections.get(server);
    }

    /** Closes the server's connection and returns whether there was one. */
    boolean close(final int server) {
        final Connection connection = connections.get(server);
        if (connection == null) {
            return false;
        }
        connection.close();
        return true;
    }

    synchronized void enqueue(final int server, final byte type, final long attemptId, final long serviceTimeNs) {
        final int slot = (int) enqueuedCount & QUEUE_CAPACITY - 1;
        servers[slot] = (short) server;
        types[slot] = type;
        attemptIds[slot] = attemptId;
        serviceTimesNs[slot] = serviceTimeNs;
        enqueuedCount++;
    }

    private synchronized long enqueuedCount() {
        return enqueuedCount;
    }

    /**
     * Sends queued messages until the transport applies back pressure. Messages for closed connections are dropped.
     *
     * @return the number of messages dequeued.
     * @throws TransportException if the queue has overflowed.
     */
    int send() {
        final long limit = enqueuedCount();
        if (limit - sentCount > QUEUE_CAPACITY) {
            throw TransportException.badRequest("the transport cannot keep up: choose a lower load");
        }
        final long initialSentCount = sentCount;
        while (sentCount < limit) {
            final int slot = (int) sentCount & QUEUE_CAPACITY - 1;
            final Connection connection = connections.get(servers[slot]);
            if (connection.state() != ConnectionState.CLOSED) {
                message.putLong(0, HeaderScrambler.key(attemptIds[slot]), ByteOrder.LITTLE_ENDIAN);
                message.putLong(
                        SERVICE_TIME_OFFSET,
                        serviceTimesNs[slot] ^ mask(message, 0, SERVICE_TIME_OFFSET),
                        ByteOrder.LITTLE_ENDIAN);
                message.putByte(TYPE_OFFSET, (byte) (types[slot] ^ mask(message, 0, TYPE_OFFSET)));
                if (connection.send(message, 0, message.capacity()) == SendStatus.BACK_PRESSURED) {
                    break;
                }
                randomMessage.refresh();
            }
            sentCount++;
        }
        if (sentCount > initialSentCount) {
            for (int i = 0; i < connections.length(); i++) {
                final Connection connection = connections.get(i);
                if (connection != null) { // null if not connected yet
                    connection.flush();
                }
            }
        }
        return (int) (sentCount - initialSentCount);
    }
}
