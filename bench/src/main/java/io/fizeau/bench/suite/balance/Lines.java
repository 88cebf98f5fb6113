package io.fizeau.bench.suite.balance;

import io.fizeau.bench.fork.load.RandomMessage;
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
 * One end of the connections to several servers, and the messages that wait for them. Messages may be added by any thread, because some
 * transports have threads of their own; one thread sends them.
 *
 * <p>A message has the number of a copy, the service time, and the kind, little-endian and whitened by {@link HeaderScrambler}.
 * The rest is random.
 */
final class Lines {
    /** To a server: work on this. */
    static final byte REQUEST = 0;
    /** To a server: work on this, and tell when you begin. */
    static final byte TIED = 1;
    /** To a server: do not begin with this. */
    static final byte CANCEL = 2;
    /** To a client: this is done. */
    static final byte ANSWER = 3;
    /** To a client: a server works on this. */
    static final byte BEGUN = 4;
    /** To a client: this will not be done. */
    static final byte CANCELLED = 5;

    /** The shortest message. */
    static final int LEAST_BYTES = 2 * Long.BYTES + 1;

    private static final int TIME_OFFSET = Long.BYTES;
    private static final int KIND_OFFSET = 2 * Long.BYTES;
    private static final int MOST_WAITING = 1 << 18;

    private final AtomicReferenceArray<Connection> connections;
    private final RandomMessage randomMessage;
    private final UnsafeBuffer message;
    private final long[] copies = new long[MOST_WAITING];
    private final long[] timesNs = new long[MOST_WAITING];
    private final short[] servers = new short[MOST_WAITING];
    private final byte[] kinds = new byte[MOST_WAITING];
    private long added; // under this
    private long sent; // by the sending thread

    Lines(final int servers, final int messageBytes) {
        this.connections = new AtomicReferenceArray<>(servers);
        this.randomMessage = new RandomMessage(messageBytes, LEAST_BYTES);
        this.message = randomMessage.buffer();
    }

    static byte kind(final DirectBuffer buffer, final int offset) {
        return (byte) (buffer.getByte(offset + KIND_OFFSET) ^ mask(buffer, offset, KIND_OFFSET));
    }

    static long copy(final DirectBuffer buffer, final int offset) {
        return HeaderScrambler.counter(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
    }

    static long timeNs(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + TIME_OFFSET, ByteOrder.LITTLE_ENDIAN) ^ mask(buffer, offset, TIME_OFFSET);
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

    /** Closes a connection. {@return whether there was one} */
    boolean close(final int server) {
        final Connection connection = connections.get(server);
        if (connection == null) {
            return false;
        }
        connection.close();
        return true;
    }

    synchronized void add(final int server, final byte kind, final long copy, final long timeNs) {
        final int at = (int) added & MOST_WAITING - 1;
        servers[at] = (short) server;
        kinds[at] = kind;
        copies[at] = copy;
        timesNs[at] = timeNs;
        added++;
    }

    private synchronized long added() {
        return added;
    }

    /**
     * Sends what waits, as far as the transport takes it. What waits for a connection that has closed is dropped.
     *
     * @return how many messages have left.
     * @throws TransportException if more messages wait than there is room for.
     */
    int send() {
        final long until = added();
        if (until - sent > MOST_WAITING) {
            throw TransportException.badRequest("the transport cannot keep up: choose a lower load");
        }
        final long before = sent;
        while (sent < until) {
            final int at = (int) sent & MOST_WAITING - 1;
            final Connection connection = connections.get(servers[at]);
            if (connection.state() != ConnectionState.CLOSED) {
                message.putLong(0, HeaderScrambler.key(copies[at]), ByteOrder.LITTLE_ENDIAN);
                message.putLong(TIME_OFFSET, timesNs[at] ^ mask(message, 0, TIME_OFFSET), ByteOrder.LITTLE_ENDIAN);
                message.putByte(KIND_OFFSET, (byte) (kinds[at] ^ mask(message, 0, KIND_OFFSET)));
                if (connection.send(message, 0, message.capacity()) == SendStatus.BACK_PRESSURED) {
                    break;
                }
                randomMessage.refresh();
            }
            sent++;
        }
        if (sent > before) {
            for (int i = 0; i < connections.length(); i++) {
                final Connection connection = connections.get(i);
                if (connection != null) { // not connected yet
                    connection.flush();
                }
            }
        }
        return (int) (sent - before);
    }
}
