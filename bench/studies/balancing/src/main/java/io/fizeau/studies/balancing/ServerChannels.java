package io.fizeau.studies.balancing;

import io.fizeau.bench.common.workload.RandomMessage;
import io.fizeau.bench.protocol.DeliveryCounts;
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
 * <p>A message holds the attempt ID, the service time, the type and the connection's sequence number, little-endian
 * and whitened by {@link HeaderScrambler}. The remaining bytes are random.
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

    /** Client to server: asks for a {@link #REPORT}. */
    static final byte QUERY = 6;

    /** Server to client: the connection's {@link DeliveryCounts}, in place of the attempt ID and the service time. */
    static final byte REPORT = 7;

    static final int MIN_MESSAGE_BYTES = 3 * Long.BYTES;

    private static final int SERVICE_TIME_OFFSET = Long.BYTES;
    private static final int TYPE_OFFSET = 2 * Long.BYTES;
    private static final int QUEUE_CAPACITY = 1 << 18;

    private final AtomicReferenceArray<Connection> connections;
    private final Connection[] numberedConnections; // this and nextSequences are confined to the sending thread
    private final long[] nextSequences;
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
        this.numberedConnections = new Connection[serverCount];
        this.nextSequences = new long[serverCount];
        this.randomMessage = new RandomMessage(messageBytes, MIN_MESSAGE_BYTES);
        this.message = randomMessage.buffer();
    }

    static byte type(final DirectBuffer buffer, final int offset) {
        return (byte) (buffer.getByte(offset + TYPE_OFFSET) ^ mask(buffer, offset, TYPE_OFFSET));
    }

    static long sequence(final DirectBuffer buffer, final int offset) {
        return (buffer.getLong(offset + TYPE_OFFSET, ByteOrder.LITTLE_ENDIAN) ^ mask(buffer, offset, TYPE_OFFSET))
                >>> Byte.SIZE;
    }

    static DeliveryCounts report(final DirectBuffer buffer, final int offset) {
        final long packed = serviceTimeNs(buffer, offset);
        return new DeliveryCounts(
                packed >>> Integer.SIZE, Integer.toUnsignedLong((int) packed), ~attemptId(buffer, offset));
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

    void enqueueReport(final int server, final DeliveryCounts counts) {
        // The complement differs from every attempt ID, so the whitened header repeats no other.
        enqueue(server, REPORT, ~counts.reordered(), (counts.lost() << Integer.SIZE) | counts.duplicated());
    }

    /** Sends the message with the connection's next sequence number. A new connection starts at 0. */
    private SendStatus sendNumbered(final int server, final Connection connection, final byte type) {
        if (!connection.equals(numberedConnections[server])) {
            numberedConnections[server] = connection;
            nextSequences[server] = 0;
        }
        final long word = (nextSequences[server] << Byte.SIZE) | type;
        message.putLong(TYPE_OFFSET, word ^ mask(message, 0, TYPE_OFFSET), ByteOrder.LITTLE_ENDIAN);
        final SendStatus status = connection.send(message, 0, message.capacity());
        if (status == SendStatus.ACCEPTED) {
            nextSequences[server]++;
        }
        return status;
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
                if (sendNumbered(servers[slot], connection, types[slot]) == SendStatus.BACK_PRESSURED) {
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
