package io.fizeau.transports;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A caller-driven connection to an {@link EchoServer}. */
public final class EchoClient implements ConnectionHandler, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Node node;
    private final Connection connection;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[1 << 20]);
    private volatile long echoCount;
    private volatile @Nullable CloseReason closeReason;
    private int sequence;

    /** Opens a node with the given spec and initiates a connection. */
    public EchoClient(final String spec, final Address address) {
        node = Transports.installed().resolve(spec).open(NodeContext.named("client", errors::add));
        connection = node.connect(address, this);
    }

    /** Waits until the connection is open, and returns this client. */
    public EchoClient awaitOpen() {
        Connections.awaitOpen(node, connection, TIMEOUT);
        return this;
    }

    /**
     * Sends a message and waits for its echo.
     *
     * @param length its length, at least 4.
     */
    public void roundTrip(final int length) {
        message.putInt(0, ++sequence);
        final long expected = echoCount + 1;
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        SendStatus status = connection.send(message, 0, length);
        while (status == SendStatus.BACK_PRESSURED && System.nanoTime() - deadlineNs < 0) {
            status = connection.send(message, 0, length);
        }
        assertThat(status).isEqualTo(SendStatus.ACCEPTED);
        while (connection.flush() == SendStatus.BACK_PRESSURED && System.nanoTime() - deadlineNs < 0) {
            connection.poll(1);
        }
        while (echoCount < expected && System.nanoTime() - deadlineNs < 0) {
            connection.poll(1);
        }
        assertThat(echoCount).isEqualTo(expected);
    }

    /** Waits until the connection closes, and returns the reason, or null on timeout. */
    public @Nullable CloseReason awaitClosed() {
        final long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        while (closeReason == null && System.nanoTime() - deadlineNs < 0) {
            node.poll(1);
            connection.poll(1);
        }
        return closeReason;
    }

    /** Returns the connection under test. */
    public Connection connection() {
        return connection;
    }

    @Override
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    public Delivery onMessage(final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        if (buffer.getInt(offset) != sequence) {
            throw new IllegalStateException("echo " + buffer.getInt(offset) + " of message " + sequence);
        }
        echoCount++;
        return Delivery.CONSUMED;
    }

    @Override
    public void onClosed(final Connection from, final CloseReason reason) {
        closeReason = reason;
    }

    @Override
    public void close() {
        node.close();
        assertThat(errors).isEmpty();
    }
}
