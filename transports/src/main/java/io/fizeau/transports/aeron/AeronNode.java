package io.fizeau.transports.aeron;

import io.aeron.Counter;
import io.aeron.Subscription;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Sends;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.aeron.Departures.CloseGuard;
import io.fizeau.transports.aeron.Medium.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.AgentInvoker;
import org.jspecify.annotations.Nullable;

/**
 * One process's end of Aeron, driven by whoever polls it.
 *
 * <p>A poll runs the embedded driver, if that has no threads, and looks into each image; about every millisecond, or as long as
 * something is being set up, it also runs Aeron's client, introduces streams and looks for connections that have ended.
 */
final class AeronNode implements Node {
    private static final AeronConnection[] NONE = {};
    private static final long LOST_GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LINGER_NS = TimeUnit.MILLISECONDS.toNanos(30);
    private static final int QUIET_CYCLES = 3;
    private static final long RESTART_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Medium medium;
    final NodeConfig config;
    private final NodeContext context;
    private final CloseGuard gate = new CloseGuard();
    private final HousekeepingTimer cadence = new HousekeepingTimer();
    private final DriverLinks links;
    private final Handshakes handshakes;
    private final Departures departures = new Departures();
    private final List<AeronListener> listeners = new ArrayList<>();
    private final Object closing = new Object();

    private AeronConnection[] connections = NONE; // the polling thread
    private int nextConnection; // the polling thread
    private boolean isRestarting; // the polling thread, as the next one
    private long restartNs;
    private volatile boolean needsCare; // set by whoever ends something, cleared by the polling thread
    private boolean isClosed; // under closing

    private AeronNode(final Medium medium, final NodeConfig config, final NodeContext context) {
        this.medium = medium;
        this.config = config;
        this.context = context;
        this.links = new DriverLinks(medium, config, context);
        this.handshakes = new Handshakes(this, medium, config, departures);
    }

    /**
     * Opens a node.
     *
     * @param medium UDP or shared memory.
     * @param config its settings.
     * @param context makes threads and takes errors.
     * @return the node, which the caller closes.
     * @throws TransportException if the driver cannot be started or reached.
     */
    static AeronNode open(final Medium medium, final NodeConfig config, final NodeContext context) {
        final AeronNode node = new AeronNode(medium, config, context);
        node.links.openFirst();
        return node;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final Target target = medium.target(address);
        enter();
        try {
            return listen(target, handler, null);
        } finally {
            gate.leave();
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final Target target = medium.target(address);
        enter();
        try {
            final DriverLink link = links.forConnecting(target);
            final AeronConnection connection = new AeronConnection(this, link, handler, address, null);
            add(connection);
            try {
                handshakes.start(connection, target);
            } catch (final RuntimeException e) {
                remove(connection);
                throw link == null ? e : link.explain("cannot connect to " + address.text(), e);
            }
            return connection;
        } finally {
            gate.leave();
        }
    }

    @Override
    public int poll(final int limit) {
        if (!gate.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driver = links.driverInvoker();
            int work = driver == null ? 0 : driver.invoke();
            work += deliver(limit);
            if (needsCare || cadence.isDue() || !handshakes.isEmpty()) {
                work += care();
            }
            return work;
        } finally {
            gate.leave();
        }
    }

    @Override
    public void close() {
        synchronized (closing) {
            if (isClosed) {
                return;
            }
            gate.close();
            isClosed = true;
            final AeronConnection[] left = connections;
            for (final AeronConnection connection : left) {
                connection.end(CloseReason.LOCAL);
                departures.add(connection);
            }
            for (final AeronConnection connection : left) {
                connection.report();
            }
            handshakes.clear();
            departures.finish();
            connections = NONE;
            linger(left.length > 0);
            listeners.forEach(AeronListener::release);
            links.close();
        }
    }

    /** One poll of one connection, for a connection that the caller drives. */
    int pollOnly(final AeronConnection connection, final int limit) {
        if (config.driving() == Driving.OWN || !gate.enter()) {
            return 0;
        }
        try {
            final AgentInvoker driver = links.driverInvoker();
            if (driver != null) {
                driver.invoke();
            }
            final int messages = connection.deliver(limit);
            // Aeron counts on its client being looked after, also when the caller forgets to poll the node for a while.
            if (needsCare || (messages == 0 && cadence.isDue())) {
                care();
            }
            return messages;
        } finally {
            gate.leave();
        }
    }

    Driving driving() {
        return config.driving();
    }

    ErrorHandler errors() {
        return context.errors();
    }

    /** Any thread: something has ended. Whoever polls next cares for it, for nobody else may touch what it has to. */
    void onEnded() {
        needsCare = true;
    }

    /** The polling thread: another connection, which is delivered to once it is open. */
    void add(final AeronConnection connection) {
        connections = ArrayUtil.add(connections, connection);
    }

    private void remove(final AeronConnection connection) {
        connections = ArrayUtil.remove(connections, connection);
    }

    private void enter() {
        if (!gate.enter()) {
            throw TransportException.badRequest("node " + context.name() + " is closed: open a new one");
        }
        gate.own();
    }

    private int deliver(final int limit) {
        final AeronConnection[] all = connections;
        int left = limit;
        // Each poll starts with another connection, so that one that always has messages does not starve the rest.
        int index = nextConnection < all.length ? nextConnection : 0;
        nextConnection = index + 1;
        for (int i = 0; i < all.length && left > 0; i++) {
            left -= all[index].deliver(left);
            index = index + 1 < all.length ? index + 1 : 0;
        }
        return limit - left;
    }

    private int care() {
        gate.own();
        needsCare = false;
        final long nowNs = System.nanoTime();
        int work = links.service();
        work += handshakes.advance(nowNs);
        for (final AeronConnection connection : connections) {
            connection.check(nowNs, LOST_GRACE_NS);
        }
        for (final AeronConnection connection : connections) {
            if (connection.state() == ConnectionState.CLOSED) {
                remove(connection);
                departures.add(connection);
                connection.report();
                work++;
            }
        }
        departures.advance(nowNs, config.driver().silenceNs());
        if (listeners.removeIf(listener -> listener.isClosed() && listener.release())) {
            work++;
        }
        links.dropClosed();
        if (isRestarting || links.hasLostOwn()) {
            restart(nowNs);
        }
        return work;
    }

    /**
     * Goes on after the driver was lost, as it is when this process was stopped for a while or the machine slept: with another driver, and
     * with the listeners where they were. The connections have ended, for their peers have given them up too. Tries again until it works.
     */
    private void restart(final long nowNs) {
        if (!isRestarting) {
            isRestarting = true;
            restartNs = nowNs + LOST_GRACE_NS; // who is sending at this moment comes to an end
        }
        if (nowNs - restartNs < 0 || hasConnectionOnLostDriver()) {
            return;
        }
        restartNs = nowNs + RESTART_INTERVAL_NS;
        try {
            links.replaceOwn();
            for (final AeronListener listener : listeners) {
                if (!listener.isClosed() && listener.link().isClosed()) {
                    listen(medium.target(listener.address()), listener.handler(), listener);
                }
            }
            isRestarting = false;
            errors().onError(lost("it goes on with another driver", null));
        } catch (final RuntimeException e) {
            errors().onError(lost("there is no other driver yet, and it tries again: " + e.getMessage(), e));
        }
    }

    /** They end within a moment, and are reported first. */
    private boolean hasConnectionOnLostDriver() {
        for (final AeronConnection connection : connections) {
            final DriverLink link = connection.link;
            if (link == null || link.isClosed()) {
                return true;
            }
        }
        return false;
    }

    private TransportException lost(final String what, final @Nullable RuntimeException cause) {
        final String message = "node " + context.name()
                + " has lost its media driver and its connections: one of the two did not run for "
                + TimeUnit.NANOSECONDS.toMillis(config.driver().silenceNs())
                + " ms, as when the process is stopped or the machine sleeps; " + what;
        return new TransportException(NextStep.FAIL_RUN, message, cause);
    }

    /** Listens; with a listener that was there before, or a new one. */
    private Listener listen(
            final Target target, final ConnectionHandler handler, final @Nullable AeronListener before) {
        final DriverLink link = links.forListening(target);
        final int streamId = target.streamId() != 0 || !target.endpoint().isEmpty()
                ? target.streamId()
                : (int) link.aeron.nextCorrelationId() & Integer.MAX_VALUE;
        final String channel = medium.channel(target);
        @Nullable Subscription subscription = null;
        final @Nullable AeronListener[] listener = new AeronListener[1];
        try {
            subscription = link.subscribe(
                    channel, streamId, image -> handshakes.onImage(image, () -> listener[0]), () -> needsCare = true);
            final String endpoint = target.endpoint().isEmpty() ? "" : Endpoints.awaitBound(link, subscription);
            final Address bound = medium.listenerAddress(target, endpoint, link.directory, streamId);
            final Counter claim =
                    Endpoints.claim(link.aeron, medium.channel(medium.target(bound)), streamId, target.address());
            if (before != null) {
                listener[0] = before.moveTo(link, subscription, claim);
                return before;
            }
            final AeronListener made = new AeronListener(this, link, bound, handler, subscription, claim);
            listener[0] = made;
            listeners.add(made);
            return made;
        } catch (final RuntimeException e) {
            if (subscription != null) {
                subscription.close();
            }
            throw link.explain("cannot listen at " + target.address().text(), e);
        }
    }

    /** Lets the driver send what was accepted last, goodbyes among it. */
    private void linger(final boolean hasSaidGoodbye) {
        final long startNs = System.nanoTime();
        int quiet = 0;
        while (hasSaidGoodbye && quiet < QUIET_CYCLES && System.nanoTime() - startNs < LINGER_NS) {
            quiet = links.cycle() == 0 ? quiet + 1 : 0;
        }
    }

    /**
     * When housekeeping is due: about every millisecond, found out without reading the clock in each poll. Reading it costs as much
     * as some polls of shared memory do.
     *
     * <p>Used by one thread at a time.
     */
    private static final class HousekeepingTimer {
        private static final int POLLS_PER_LOOK = 16;
        private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

        private int polls;
        private long lastNs = System.nanoTime() - INTERVAL_NS;

        boolean isDue() {
            return ++polls >= POLLS_PER_LOOK && look();
        }

        private boolean look() {
            polls = 0;
            final long nowNs = System.nanoTime();
            if (nowNs - lastNs < INTERVAL_NS) {
                return false;
            }
            lastNs = nowNs;
            return true;
        }
    }

    /**
     * What a node is opened with.
     *
     * @param driver the embedded driver, and the sizes of every channel.
     * @param externalDirectory the directory of a running driver to use instead, or null.
     * @param driving whose threads drive the node.
     * @param sends whether messages may wait for others.
     * @param connectTimeoutNs how long a connection may take to open.
     */
    record NodeConfig(
            DriverConfig driver,
            @Nullable Path externalDirectory,
            Driving driving,
            Sends sends,
            long connectTimeoutNs) {
        /**
         * Whether the sending thread has to make the driver send: the caller drives the node, and the node the driver.
         *
         * @return true if sends are followed by a duty cycle of the driver.
         */
        boolean pushesSends() {
            return driver.isInvoked() && externalDirectory == null && driving == Driving.CALLER;
        }
    }
}
