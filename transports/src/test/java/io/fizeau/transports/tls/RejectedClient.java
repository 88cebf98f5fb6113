package io.fizeau.transports.tls;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A caller-driven client that is expected to be rejected by the server, or to reject it. */
public final class RejectedClient implements ConnectionHandler, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
    private final Node node;
    private final Connection connection;
    private volatile long messages; // written by the receiving thread

    public RejectedClient(final String spec, final Address address) {
        node = Transports.installed().resolve(spec).open(NodeContext.named("client", errors::add));
        connection = node.connect(address, this);
    }

    RejectedClient awaitOpen() {
        Connections.awaitOpen(node, connection, TIMEOUT);
        return this;
    }

    void awaitMessage() {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (messages == 0 && System.nanoTime() - deadlineNs < 0) {
            connection.poll(1);
        }
    }

    /** Waits until the connection closes and returns the reason. */
    public CloseReason awaitClose() {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (connection.state() != ConnectionState.CLOSED && System.nanoTime() - deadlineNs < 0) {
            node.poll(1);
            connection.poll(1);
        }
        return connection.closeReason();
    }

    /** Sends a message without waiting for a response. */
    void send() {
        connection.send(message, 0, message.capacity());
        connection.flush();
    }

    /** Returns the messages reported to the error handler. */
    public List<String> errorMessages() {
        return errors.stream().map(Throwable::getMessage).toList();
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    public Delivery onMessage(final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        messages++;
        return Delivery.CONSUMED;
    }

    @Override
    public void close() {
        node.close();
    }
}
