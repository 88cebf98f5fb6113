package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.process.RunningProcess;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** A TCK server in this JVM: one node, one listener, an {@link TckEndpoint} per connection, and any polling threads. */
public final class LocalTckServer implements TckServer, ConnectionHandler {
    private static final int POLL_LIMIT = 64;
    private static final long JOIN_TIMEOUT_MS = 5_000;

    private final Node node;
    private final Guarantees guarantees;
    private final ContractViolations violations;
    private final Optional<RunningProcess> process;
    private final TckFixture fixture;
    private final boolean sendsGreeting;
    private final List<TckEndpoint> endpoints = new CopyOnWriteArrayList<>();
    private final List<Thread> pollers = new CopyOnWriteArrayList<>();
    private final Listener listener;
    private volatile boolean isPaused; // written by the test
    private volatile boolean isClosed; // written by close

    /**
     * Starts listening, and starts polling if the node is caller-driven.
     *
     * @param node an open node, which this server closes.
     * @param process the process that this server closes after the node.
     * @param sendsGreeting whether each accepted endpoint sends a short message from {@code onOpen}.
     */
    LocalTckServer(
            final Node node,
            final Address address,
            final Optional<RunningProcess> process,
            final Guarantees guarantees,
            final TckFixture fixture,
            final boolean sendsGreeting) {
        this.node = node;
        this.guarantees = guarantees;
        this.process = process;
        this.fixture = fixture;
        this.violations = fixture.violations();
        this.sendsGreeting = sendsGreeting;
        this.listener = node.listen(address, this);
        if (listener.threadingMode() == ThreadingMode.CALLER) {
            startPoller(this::pollNode);
        }
    }

    @Override
    public Address address() {
        return listener.address();
    }

    /** Returns a live list of the accepted endpoints, in the order in which they opened. */
    public List<TckEndpoint> endpoints() {
        return endpoints;
    }

    /** Returns a live list of the polling threads. */
    public List<Thread> pollers() {
        return pollers;
    }

    @Override
    public TckServerStats stats() {
        long opened = 0;
        // The server of a client-only transport echoes every message, so the clients count for it.
        long messages = guarantees.has(Guarantee.CLIENT_ONLY) ? fixture.clientDeliveries() : 0;
        long bytes = 0;
        long retries = 0;
        final List<CloseReason> reasons = new ArrayList<>();
        for (final TckEndpoint endpoint : endpoints) {
            opened += endpoint.isOpened() ? 1 : 0;
            messages += endpoint.delivered();
            bytes += endpoint.deliveredBytes();
            retries += endpoint.retries();
            final CloseReason reason = endpoint.reason();
            if (reason != null) {
                reasons.add(reason);
            }
        }
        return new TckServerStats(
                opened,
                messages,
                bytes,
                retries,
                listener.acceptedCount(),
                listener.rejectedCount(),
                reasons,
                violations.text());
    }

    @Override
    public String trace() {
        final StringBuilder text = new StringBuilder("listener: accepted=" + listener.acceptedCount() + " rejected="
                + listener.rejectedCount() + " dropped=" + listener.droppedCount());
        for (int i = Math.max(0, endpoints.size() - 2); i < endpoints.size(); i++) {
            text.append('\n').append(endpoints.get(i).trace());
        }
        return text.toString();
    }

    @Override
    public void setPaused(final boolean paused) {
        fixture.assumeOwnServer();
        isPaused = paused;
    }

    @Override
    public void closeListener() {
        listener.close();
    }

    @Override
    public void close() {
        isClosed = true;
        node.close();
        for (final Thread poller : pollers) {
            try {
                poller.join(JOIN_TIMEOUT_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (poller.isAlive()) {
                violations.report("a poll does not return although its node was closed " + JOIN_TIMEOUT_MS + " ms ago");
            }
        }
        process.ifPresent(RunningProcess::close);
    }

    @Override
    public void onOpen(final Connection connection) {
        final boolean isPolled = connection.threadingMode() == ThreadingMode.CALLER;
        final TckEndpoint endpoint = new TckEndpoint(
                        "server connection " + endpoints.size(), true, guarantees, violations, () -> isPaused)
                .withGreeting(sendsGreeting);
        connection.attach(endpoint);
        endpoints.add(endpoint);
        endpoint.onOpen(connection);
        if (isPolled && guarantees.ioModel().isThreadPerConnection()) {
            startPoller(() -> pollConnection(endpoint));
        }
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        final TckEndpoint endpoint = endpointOf(connection, "onMessage");
        return endpoint == null ? Delivery.CONSUMED : endpoint.onMessage(connection, buffer, offset, length);
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        final TckEndpoint endpoint = endpointOf(connection, "onClosed");
        if (endpoint != null) {
            endpoint.onClosed(connection, reason);
        }
    }

    private @Nullable TckEndpoint endpointOf(final Connection connection, final String event) {
        final Object attachment = connection.attachment();
        if (attachment instanceof TckEndpoint endpoint) {
            return endpoint;
        }
        violations.report("server: " + event
                + " was called without a preceding onOpen,"
                + " or the attachment was lost: " + attachment);
        return null;
    }

    private void startPoller(final Runnable task) {
        final Thread thread = fixture.newThread(() -> {
            try {
                task.run();
            } catch (final RuntimeException | Error e) {
                fixture.errors().add(e);
                violations.report("a poll of the server threw " + e);
            }
        });
        pollers.add(thread);
        thread.start();
    }

    private void pollNode() {
        final IdleStrategy idle = Await.newIdleStrategy();
        while (!isClosed) {
            final int workCount = node.poll(POLL_LIMIT);
            if (workCount == 0) {
                for (int i = 0; i < endpoints.size(); i++) { // an iterator would allocate on the hot path
                    flush(endpoints.get(i));
                }
            }
            idle.idle(workCount);
        }
    }

    private void pollConnection(final TckEndpoint endpoint) {
        final IdleStrategy idle = Await.newIdleStrategy();
        while (!isClosed && endpoint.reason() == null) {
            final int workCount = endpoint.connection().poll(POLL_LIMIT);
            if (workCount == 0) {
                flush(endpoint);
            }
            idle.idle(workCount);
        }
    }

    // The polling thread is the sending thread, so it flushes the messages sent by callbacks when it goes idle.
    private void flush(final TckEndpoint endpoint) {
        if (endpoint.isOpened() && endpoint.reason() == null) {
            final SendStatus status = endpoint.connection().flush();
            if (status == SendStatus.TOO_LONG) {
                violations.report("flush returned " + status);
            }
        }
    }
}
