package io.fizeau.transports;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** An echo server with a polling thread for caller-driven transports. */
public final class EchoServer implements ConnectionHandler, AutoCloseable {
    private final Queue<CloseReason> closeReasons = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Node node;
    private final Listener listener;
    private final Thread thread = new Thread(this::run, "echo-server");
    private volatile boolean isStopped;

    /** Opens a node with the given spec and listens on an unused loopback address. */
    public EchoServer(final String spec) {
        this(spec, Transports.installed().resolve(spec).loopbackAddress());
    }

    /** Opens a node with the given spec and listens on the given address. */
    public EchoServer(final String spec, final Address address) {
        node = Transports.installed().resolve(spec).open(NodeContext.named("server", errors::add));
        listener = node.listen(address, this);
        thread.start();
    }

    /** Returns the listener's address. */
    public Address address() {
        return listener.address();
    }

    /** Returns the listener. */
    public Listener listener() {
        return listener;
    }

    /** Returns the reasons of the closed connections, in order. */
    public Queue<CloseReason> closeReasons() {
        return closeReasons;
    }

    /** Returns the errors that the node has reported. */
    public Queue<Throwable> errors() {
        return errors;
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        if (connection.send(buffer, offset, length) == SendStatus.BACK_PRESSURED) {
            return Delivery.RETRY;
        }
        connection.flush();
        return Delivery.CONSUMED;
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        closeReasons.add(reason);
    }

    private void run() {
        final IdleStrategy idle = new YieldingIdleStrategy();
        while (!isStopped && listener.threadingMode() == ThreadingMode.CALLER) {
            idle.idle(node.poll(64));
        }
    }

    @Override
    public void close() {
        isStopped = true;
        node.close();
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
