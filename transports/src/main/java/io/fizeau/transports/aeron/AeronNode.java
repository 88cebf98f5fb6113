package io.fizeau.transports.aeron;

import io.aeron.Counter;
import io.aeron.Subscription;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * A caller-driven Aeron node.
 *
 * <p>Each poll invokes the embedded media driver, if it has no threads, and polls each image. About once per
 * millisecond, or on each poll during a handshake, it also runs the client conductor, advances handshakes and checks
 * for closed connections.
 */
final class AeronNode implements Node {
    private static final AeronConnection[] NO_CONNECTIONS = {};
    private static final long LOST_GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final int IDLE_CYCLES = 3;
    private static final long RESTART_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final AeronMedium medium;
    final AeronNodeConfig config;
    private final NodeContext context;
    private final PollCloseGuard closeGuard = new PollCloseGuard();
    private final HousekeepingTimer housekeepingTimer = new HousekeepingTimer();
    private final DriverClients links;
    private final AeronHandshakes handshakes;
    private final DeferredCloseQueue closeQueue = new DeferredCloseQueue();
    private final List<AeronListener> listeners = new ArrayList<>();
    private final Object closeLock = new Object();

    private AeronConnection[] connections = NO_CONNECTIONS; // polling thread only
    private int nextConnection; // polling thread only
    private boolean isRestarting; // polling thread only, as is the next field
    private long restartNs;
    private volatile boolean needsHousekeeping; // set by any thread, cleared by the polling thread
    private boolean isClosed; // guarded by closeLock

    private AeronNode(final AeronMedium medium, final AeronNodeConfig config, final NodeContext context) {
        this.medium = medium;
        this.config = config;
        this.context = context;
        this.links = new DriverClients(medium, config, context);
        this.handshakes = new AeronHandshakes(this, medium, config, closeQueue);
    }

    /**
     * Opens a node, which the caller must close.
     *
     * @throws TransportException if the media driver cannot be started or reached.
     */
    static AeronNode open(final AeronMedium medium, final AeronNodeConfig config, final NodeContext context) {
        final AeronNode node = new AeronNode(medium, config, context);
        node.links.openPrimary();
        return node;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final AeronTarget target = medium.parseAddress(address);
        enter();
        try {
            return listen(target, handler, null);
        } finally {
            closeGuard.exit();
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final AeronTarget target = medium.parseAddress(address);
        // A callback may connect. Its poll must stay inside the guard, or a concurrent close would unmap its buffers.
        final boolean isInCallback = closeGuard.isInside();
        if (!isInCallback) {
            enter();
        }
        try {
            final DriverClient link = links.forClient(target);
            final AeronConnection connection = new AeronConnection(this, link, handler, address, null);
            add(connection);
            try {
                handshakes.start(connection, target);
            } catch (final RuntimeException e) {
                remove(connection);
                throw link == null ? e : link.translateError("cannot connect to " + address.text(), e);
            }
            return connection;
        } finally {
            if (!isInCallback) {
                closeGuard.exit();
            }
        }
    }

    @Override
    public int poll(final int limit) {
        if (!closeGuard.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driver = links.driverInvoker();
            int workCount = driver == null ? 0 : driver.invoke();
            workCount += deliver(limit);
            if (needsHousekeeping || housekeepingTimer.isDue() || !handshakes.isEmpty()) {
                workCount += doHousekeeping();
            }
            return workCount;
        } finally {
            closeGuard.exit();
        }
    }

    @Override
    public void close() {
        synchronized (closeLock) {
            if (isClosed) {
                return;
            }
            closeGuard.close();
            isClosed = true;
            final AeronConnection[] remaining = connections;
            for (final AeronConnection connection : remaining) {
                connection.close(CloseReason.LOCAL);
                closeQueue.addConnection(connection.outbound(), connection.image());
            }
            for (final AeronConnection connection : remaining) {
                connection.discardReassembly();
            }
            handshakes.clear();
            closeQueue.releaseAll();
            connections = NO_CONNECTIONS;
            linger(remaining.length > 0);
            listeners.forEach(AeronListener::release);
            links.close();
        }
    }

    /** Polls a single caller-driven connection. */
    int pollConnection(final AeronConnection connection, final int limit) {
        if (config.threadingMode() == ThreadingMode.INTERNAL || !closeGuard.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driver = links.driverInvoker();
            if (driver != null) {
                driver.invoke();
            }
            final int messages = connection.deliver(limit);
            // Aeron's client conductor must keep running even if the caller polls only the connection.
            if (needsHousekeeping || (messages == 0 && housekeepingTimer.isDue())) {
                doHousekeeping();
            }
            return messages;
        } finally {
            closeGuard.exit();
        }
    }

    ThreadingMode threadingMode() {
        return config.threadingMode();
    }

    ErrorHandler errors() {
        return context.errors();
    }

    /** Requests housekeeping in the next poll, because only the polling thread may release resources. Thread-safe. */
    void requestHousekeeping() {
        needsHousekeeping = true;
    }

    /** Registers a connection for polling. Called by the polling thread. */
    void add(final AeronConnection connection) {
        connections = ArrayUtil.add(connections, connection);
    }

    private void remove(final AeronConnection connection) {
        connections = ArrayUtil.remove(connections, connection);
    }

    private void enter() {
        if (!closeGuard.enter()) {
            throw TransportException.badRequest("node " + context.name() + " is closed: open a new one");
        }
        closeGuard.recordOwner();
    }

    private int deliver(final int limit) {
        final AeronConnection[] snapshot = connections;
        int remaining = limit;
        // Rotate the starting connection so that a busy one cannot starve the others.
        int index = nextConnection < snapshot.length ? nextConnection : 0;
        nextConnection = index + 1;
        for (int i = 0; i < snapshot.length && remaining > 0; i++) {
            remaining -= snapshot[index].deliver(remaining);
            index = index + 1 < snapshot.length ? index + 1 : 0;
        }
        return limit - remaining;
    }

    private int doHousekeeping() {
        closeGuard.recordOwner();
        needsHousekeeping = false;
        final long nowNs = System.nanoTime();
        int workCount = links.invokeConductors();
        workCount += handshakes.advance(nowNs);
        for (final AeronConnection connection : connections) {
            connection.checkLiveness(nowNs, LOST_GRACE_NS);
        }
        for (final AeronConnection connection : connections) {
            if (connection.state() == ConnectionState.CLOSED) {
                remove(connection);
                closeQueue.addConnection(connection.outbound(), connection.image());
                connection.discardReassembly();
                workCount++;
            }
        }
        closeQueue.advance(nowNs, config.driver().inactivityTimeoutNs());
        if (listeners.removeIf(listener -> listener.isClosed() && listener.release())) {
            workCount++;
        }
        links.removeClosed();
        if (isRestarting || links.isPrimaryLost()) {
            restart(nowNs);
        }
        return workCount;
    }

    /**
     * Recovers from the loss of the media driver, as after a process pause or host suspend. Replaces the driver and
     * rebinds the listeners, and retries until that succeeds. Connections are not recovered, because their peers have
     * timed them out.
     */
    private void restart(final long nowNs) {
        if (!isRestarting) {
            isRestarting = true;
            restartNs = nowNs + LOST_GRACE_NS; // lets sends in progress return
        }
        if (nowNs - restartNs < 0 || hasConnectionOnLostDriver()) {
            return;
        }
        restartNs = nowNs + RESTART_INTERVAL_NS;
        try {
            links.replacePrimary();
            for (final AeronListener listener : listeners) {
                if (!listener.isClosed() && listener.link().isClosed()) {
                    listen(medium.parseAddress(listener.address()), listener.handler(), listener);
                }
            }
            isRestarting = false;
            errors().onError(driverLostException("it continues with a new driver", null));
        } catch (final RuntimeException e) {
            errors().onError(driverLostException("no new driver is available yet, retrying: " + e.getMessage(), e));
        }
    }

    /** Returns whether connections on the lost driver remain. Their close must be reported before the restart. */
    private boolean hasConnectionOnLostDriver() {
        for (final AeronConnection connection : connections) {
            final DriverClient link = connection.link;
            if (link == null || link.isClosed()) {
                return true;
            }
        }
        return false;
    }

    private TransportException driverLostException(final String outcome, final @Nullable RuntimeException cause) {
        final String message = "node " + context.name()
                + " lost its media driver and its connections: the node or the driver did not run for "
                + TimeUnit.NANOSECONDS.toMillis(config.driver().inactivityTimeoutNs())
                + " ms, as when the process is paused or the host is suspended; " + outcome;
        return new TransportException(NextStep.FAIL_RUN, message, cause);
    }

    /** Binds a new listener, or rebinds an existing one. */
    private Listener listen(
            final AeronTarget target, final ConnectionHandler handler, final @Nullable AeronListener existing) {
        final DriverClient link = links.forServer(target);
        final int streamId = target.streamId() != 0 || !target.endpoint().isEmpty()
                ? target.streamId()
                : (int) link.aeron.nextCorrelationId() & Integer.MAX_VALUE;
        final String channel = medium.channel(target);
        @Nullable Subscription subscription = null;
        final @Nullable AeronListener[] listener = new AeronListener[1];
        try {
            subscription = link.subscribe(
                    channel,
                    streamId,
                    image -> handshakes.onImage(image, () -> listener[0]),
                    () -> needsHousekeeping = true);
            final String endpoint = target.endpoint().isEmpty() ? "" : link.awaitBound(subscription);
            final Address bound = medium.listenerAddress(target, endpoint, link.directory, streamId);
            final Counter claim = AeronEndpoints.claim(
                    link.aeron, medium.channel(medium.parseAddress(bound)), streamId, target.address());
            if (existing != null) {
                listener[0] = existing.rebind(link, subscription, claim);
                return existing;
            }
            final AeronListener created = new AeronListener(this, link, bound, handler, subscription, claim);
            listener[0] = created;
            listeners.add(created);
            return created;
        } catch (final RuntimeException e) {
            if (subscription != null) {
                subscription.close();
            }
            throw link.translateError("cannot listen at " + target.address().text(), e);
        }
    }

    /** Lets the driver send the last accepted messages and the CLOSE markers. */
    private void linger(final boolean hasSentClose) {
        final long startNs = System.nanoTime();
        int idleCycles = 0;
        while (hasSentClose && idleCycles < IDLE_CYCLES && System.nanoTime() - startNs < LINGER_NS) {
            idleCycles = links.flushDriver() == 0 ? idleCycles + 1 : 0;
        }
    }

    /**
     * A timer that fires about once per millisecond. It reads the clock only every few polls, because a clock read
     * costs as much as several IPC polls. Not thread-safe.
     */
    private static final class HousekeepingTimer {
        private static final int POLLS_PER_CLOCK_READ = 16;
        private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private int polls;
        private long lastNs = System.nanoTime() - INTERVAL_NS;

        boolean isDue() {
            return ++polls >= POLLS_PER_CLOCK_READ && checkClock();
        }

        private boolean checkClock() {
            polls = 0;
            final long nowNs = System.nanoTime();
            if (nowNs - lastNs < INTERVAL_NS) {
                return false;
            }
            lastNs = nowNs;
            return true;
        }
    }
}
