package io.fizeau.transports.aeron;

import io.aeron.Counter;
import io.aeron.Subscription;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.GroupHandler;
import io.fizeau.core.transport.GroupReceiver;
import io.fizeau.core.transport.GroupSender;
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
 * <p>Each poll invokes the embedded media driver, if the driver has no threads, and polls each image. Periodically,
 * or on each poll during a handshake, the node also does housekeeping: it runs the client conductor,
 * advances handshakes and checks for closed connections.
 */
final class AeronNode implements Node {
    private static final int MAX_DRIVER_CYCLES_PER_POLL = 64;

    private static final AeronConnection[] NO_CONNECTIONS = {};
    private static final long LOSS_GRACE_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final int LINGER_IDLE_CYCLES = 3;
    private static final long RESTART_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final AeronMedium medium;
    final AeronNodeConfig config;
    private final NodeContext context;
    private final PollCloseGuard closeGuard = new PollCloseGuard();
    private final HousekeepingTimer housekeepingTimer = new HousekeepingTimer();
    private final DriverClients driverClients;
    private final AeronHandshakes handshakes;
    private final DeferredCloseQueue closeQueue = new DeferredCloseQueue();
    private final List<AeronListener> listeners = new ArrayList<>();
    private final Object closeLock = new Object();

    private AeronConnection[] connections = NO_CONNECTIONS; // polling thread only
    private int nextConnectionIndex; // polling thread only
    private boolean isRestarting; // polling thread only, as is the next field
    private long nextRestartNs;
    private volatile boolean needsHousekeeping; // set by any thread, cleared by the polling thread
    private boolean isClosed; // guarded by closeLock

    private AeronNode(final AeronMedium medium, final AeronNodeConfig config, final NodeContext context) {
        this.medium = medium;
        this.config = config;
        this.context = context;
        this.driverClients = new DriverClients(medium, config, context);
        this.handshakes = new AeronHandshakes(this, medium, config, closeQueue);
    }

    /**
     * Opens a node, which the caller must close.
     *
     * @throws TransportException if the media driver cannot be started or reached.
     */
    static AeronNode open(final AeronMedium medium, final AeronNodeConfig config, final NodeContext context) {
        final AeronNode node = new AeronNode(medium, config, context);
        node.driverClients.openPrimary();
        return node;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final AeronTarget target = medium.parseAddress(address);
        enterCloseGuard();
        try {
            return listen(target, handler, null);
        } finally {
            closeGuard.exit();
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final AeronTarget target = medium.parseAddress(address);
        // A callback may call connect. The enclosing poll must then stay inside the guard, or a concurrent close would
        // unmap the buffers that the poll uses.
        final boolean isInCallback = closeGuard.isInside();
        if (!isInCallback) {
            enterCloseGuard();
        }
        try {
            final DriverClient driverClient = driverClients.forClient(target);
            final AeronConnection connection = new AeronConnection(this, driverClient, handler, address, null);
            add(connection);
            try {
                handshakes.start(connection, target);
            } catch (final RuntimeException e) {
                remove(connection);
                throw driverClient == null ? e : driverClient.translateError("cannot connect to " + address.text(), e);
            }
            return connection;
        } finally {
            if (!isInCallback) {
                closeGuard.exit();
            }
        }
    }

    @Override
    public GroupSender openGroup(final Address listenerAddress) {
        final AeronTarget target = medium.parseAddress(listenerAddress);
        final DriverClient driverClient = driverClients.forServer(target);
        try {
            return AeronGroupSender.open(groupChannels(), target, driverClient, config);
        } catch (final RuntimeException e) {
            throw driverClient.translateError("cannot open a group at " + listenerAddress.text(), e);
        }
    }

    @Override
    public GroupReceiver joinGroup(final Address listenerAddress, final long groupId, final GroupHandler handler) {
        final AeronTarget target = medium.parseAddress(listenerAddress);
        final String action = "cannot join the group of " + listenerAddress.text();
        final DriverClient driverClient = driverClients.forClient(target);
        if (driverClient == null) {
            throw new TransportException(RecoveryAction.RETRY, action + ": its media driver is not running");
        }
        try {
            final String channel = groupChannels().subscription(target, AeronGroupSender.port(groupId));
            return new AeronGroupReceiver(
                    driverClient.subscribe(channel, AeronGroupSender.streamId(groupId), image -> {}, () -> {}),
                    handler);
        } catch (final RuntimeException e) {
            throw driverClient.translateError(action, e);
        }
    }

    private GroupChannels groupChannels() {
        return config.group().orElseThrow(() -> TransportException.badRequest("a group send needs the option group"));
    }

    @Override
    public int poll(final int limit) {
        if (!closeGuard.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driverInvoker = driverClients.driverInvoker();
            int workCount = driverInvoker == null ? 0 : driverInvoker.invoke();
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
            final AeronConnection[] remainingConnections = connections;
            for (final AeronConnection connection : remainingConnections) {
                connection.close(CloseReason.LOCAL);
                closeQueue.addConnection(connection.sender(), connection.image());
            }
            for (final AeronConnection connection : remainingConnections) {
                connection.completeClose();
            }
            handshakes.clear();
            closeQueue.releaseAll();
            connections = NO_CONNECTIONS;
            linger(remainingConnections.length > 0);
            listeners.forEach(AeronListener::release);
            driverClients.close();
        }
    }

    /** Polls a single caller-driven connection. */
    int pollConnection(final AeronConnection connection, final int limit) {
        if (config.threadingMode() == ThreadingMode.INTERNAL || !closeGuard.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driverInvoker = driverClients.driverInvoker();
            // A driver cycle reads one datagram, which delivers nothing behind a gap. The caller idles after an empty
            // poll,
            // so returning now would let the socket's backlog grow and delay the retransmission.
            int cycles = 0;
            int driverWorkCount;
            int messageCount;
            do {
                driverWorkCount = driverInvoker == null ? 0 : driverInvoker.invoke();
                messageCount = connection.deliver(limit);
            } while (messageCount == 0 && driverWorkCount > 0 && ++cycles < MAX_DRIVER_CYCLES_PER_POLL);
            // Aeron's client conductor must keep running even if the caller polls only the connection.
            if (needsHousekeeping || (messageCount == 0 && housekeepingTimer.isDue())) {
                doHousekeeping();
            }
            return messageCount;
        } finally {
            closeGuard.exit();
        }
    }

    ThreadingMode threadingMode() {
        return config.threadingMode();
    }

    ErrorHandler errorHandler() {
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

    private void enterCloseGuard() {
        if (!closeGuard.enter()) {
            throw TransportException.badRequest("node " + context.name() + " is closed: open a new one");
        }
        closeGuard.recordOwner();
    }

    private int deliver(final int limit) {
        final AeronConnection[] snapshot = connections;
        int remainingLimit = limit;
        // Rotate the starting connection so that a busy one cannot starve the others.
        int index = nextConnectionIndex < snapshot.length ? nextConnectionIndex : 0;
        nextConnectionIndex = index + 1;
        for (int i = 0; i < snapshot.length && remainingLimit > 0; i++) {
            remainingLimit -= snapshot[index].deliver(remainingLimit);
            index = index + 1 < snapshot.length ? index + 1 : 0;
        }
        return limit - remainingLimit;
    }

    private int doHousekeeping() {
        closeGuard.recordOwner();
        needsHousekeeping = false;
        final long nowNs = System.nanoTime();
        int workCount = driverClients.invokeConductors();
        workCount += handshakes.advance(nowNs);
        for (final AeronConnection connection : connections) {
            connection.checkLiveness(nowNs, LOSS_GRACE_PERIOD_NS);
        }
        for (final AeronConnection connection : connections) {
            if (connection.state() == ConnectionState.CLOSED) {
                remove(connection);
                closeQueue.addConnection(connection.sender(), connection.image());
                connection.completeClose();
                workCount++;
            }
        }
        closeQueue.advance(nowNs, config.driver().inactivityTimeoutNs());
        for (int i = listeners.size() - 1; i >= 0; i--) {
            if (listeners.get(i).isClosed() && listeners.get(i).release()) {
                listeners.remove(i);
                workCount++;
            }
        }
        driverClients.removeClosed();
        if (isRestarting || driverClients.isPrimaryLost()) {
            restart(nowNs);
        }
        return workCount;
    }

    /**
     * Recovers from the loss of the media driver, for example after a process pause or a host suspend. Replaces the
     * driver and rebinds the listeners, and retries until both succeed. Connections are not recovered, because their
     * peers have timed them out.
     */
    private void restart(final long nowNs) {
        if (!isRestarting) {
            isRestarting = true;
            nextRestartNs = nowNs + LOSS_GRACE_PERIOD_NS; // lets sends in progress return
        }
        if (nowNs - nextRestartNs < 0 || hasConnectionOnLostDriver()) {
            return;
        }
        nextRestartNs = nowNs + RESTART_INTERVAL_NS;
        try {
            driverClients.replacePrimary();
            for (final AeronListener listener : listeners) {
                if (!listener.isClosed() && listener.driverClient().isClosed()) {
                    listen(medium.parseAddress(listener.address()), listener.handler(), listener);
                }
            }
            isRestarting = false;
            errorHandler().onError(driverLostException("it continues with a new driver", null));
        } catch (final RuntimeException e) {
            errorHandler()
                    .onError(driverLostException("no new driver is available yet, retrying: " + e.getMessage(), e));
        }
    }

    /**
     * Returns whether any connection on the lost driver remains. Such connections must be reported as closed before the
     * restart.
     */
    private boolean hasConnectionOnLostDriver() {
        for (final AeronConnection connection : connections) {
            final DriverClient driverClient = connection.driverClient;
            if (driverClient == null || driverClient.isClosed()) {
                return true;
            }
        }
        return false;
    }

    private TransportException driverLostException(final String outcome, final @Nullable RuntimeException cause) {
        final String message = "node " + context.name()
                + " lost its media driver and its connections: the node or the driver did not run for over "
                + TimeUnit.NANOSECONDS.toMillis(config.driver().inactivityTimeoutNs())
                + " ms, as when the process is paused or the host is suspended; " + outcome;
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message, cause);
    }

    /** Binds a new listener, or rebinds an existing one. */
    private Listener listen(
            final AeronTarget target, final ConnectionHandler handler, final @Nullable AeronListener existingListener) {
        final DriverClient driverClient = driverClients.forServer(target);
        final int streamId = target.streamId() != 0 || !target.endpoint().isEmpty()
                ? target.streamId()
                : (int) driverClient.aeron.nextCorrelationId() & Integer.MAX_VALUE;
        final String channel = medium.channel(target);
        @Nullable Subscription subscription = null;
        final @Nullable AeronListener[] listenerHolder = new AeronListener[1];
        try {
            subscription = driverClient.subscribe(
                    channel,
                    streamId,
                    image -> handshakes.onImage(image, () -> listenerHolder[0]),
                    () -> needsHousekeeping = true);
            final String endpoint = target.endpoint().isEmpty() ? "" : driverClient.awaitBound(subscription);
            final Address boundAddress = medium.listenerAddress(target, endpoint, driverClient.directory, streamId);
            final Counter claim = AeronEndpoints.claim(
                    driverClient.aeron, medium.channel(medium.parseAddress(boundAddress)), streamId, target.address());
            if (existingListener != null) {
                listenerHolder[0] = existingListener.rebind(driverClient, subscription, claim);
                return existingListener;
            }
            final AeronListener newListener =
                    new AeronListener(this, driverClient, boundAddress, handler, subscription, claim);
            listenerHolder[0] = newListener;
            listeners.add(newListener);
            return newListener;
        } catch (final RuntimeException e) {
            if (subscription != null) {
                subscription.close();
            }
            throw driverClient.translateError(
                    "cannot listen at " + target.address().text(), e);
        }
    }

    /** Lets the driver send the last accepted messages and the CLOSE markers. */
    private void linger(final boolean hasSentClose) {
        final long startNs = System.nanoTime();
        int idleCycles = 0;
        while (hasSentClose && idleCycles < LINGER_IDLE_CYCLES && System.nanoTime() - startNs < LINGER_NS) {
            idleCycles = driverClients.flushDriver() == 0 ? idleCycles + 1 : 0;
        }
    }

    /**
     * The timer of the housekeeping. It reads the clock only every few polls, because a clock read
     * costs as much as several IPC polls. Not thread-safe.
     */
    private static final class HousekeepingTimer {
        private static final int POLLS_PER_CLOCK_READ = 16;

        /** C2 compiles the housekeeping after 5,000 calls. At a longer interval, that would fall into a measurement. */
        private static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(100);

        private int pollCount;
        private long lastFireNs = System.nanoTime() - INTERVAL_NS;

        boolean isDue() {
            return ++pollCount >= POLLS_PER_CLOCK_READ && checkClock();
        }

        private boolean checkClock() {
            pollCount = 0;
            final long nowNs = System.nanoTime();
            if (nowNs - lastFireNs < INTERVAL_NS) {
                return false;
            }
            lastFireNs = nowNs;
            return true;
        }
    }
}
