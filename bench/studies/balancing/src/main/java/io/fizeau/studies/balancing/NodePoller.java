package io.fizeau.studies.balancing;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuTopology;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.ThreadingSupport;
import java.util.concurrent.ThreadFactory;
import org.agrona.concurrent.IdleStrategy;

/**
 * Polls a node as its transport requires: from the caller's loop, from a thread per connection, or not at all if the
 * transport has internal threads. Thread-safe.
 */
final class NodePoller {
    private static final int POLL_LIMIT = 256;

    private final Node node;
    private final ThreadFactory threadFactory;
    private final boolean isPolledByLoop;
    private final boolean isPolledPerConnection;
    private final boolean canSpin;
    private volatile boolean isOpen = true;

    NodePoller(
            final ConfiguredTransport transport,
            final Node node,
            final ThreadFactory threadFactory,
            final boolean isServer) {
        final ThreadingChoice choice = transport.settings().get(CommonOptions.THREADING);
        final ThreadingSupport threadingSupport = transport.threadingSupport();
        final boolean usesInternalThreads =
                (isServer ? threadingSupport.serverMode(choice) : threadingSupport.clientMode(choice))
                        == ThreadingMode.INTERNAL;
        this.node = node;
        this.threadFactory = threadFactory;
        this.isPolledPerConnection =
                !usesInternalThreads && transport.guarantees().ioModel().isThreadPerConnection();
        this.isPolledByLoop = !usesInternalThreads && !isPolledPerConnection;
        // Do not spin if receiver threads need the CPUs.
        this.canSpin = isPolledByLoop && CpuTopology.ofThisHost().cpuCount(CpuAffinity.allowed()) > 1;
        if (isPolledPerConnection && isServer) {
            // Accepts new connections.
            threadFactory
                    .newThread(() -> {
                        final IdleStrategy idleStrategy = IdleMode.SLEEP.newStrategy();
                        while (isOpen) {
                            idleStrategy.idle(node.poll(POLL_LIMIT));
                        }
                    })
                    .start();
        }
    }

    /** Rejects transports that are not reliable and duplex. */
    static void requireSupported(final ConfiguredTransport transport) {
        if (!transport.guarantees().has(Guarantee.RELIABLE)
                || !transport.guarantees().has(Guarantee.DUPLEX)) {
            throw TransportException.badRequest("transport=" + transport.spec().text()
                    + " cannot carry requests to several servers: it must guarantee reliable and duplex");
        }
    }

    /** Registers a new connection, and starts its polling thread if it needs one. */
    void onOpen(final Connection connection) {
        if (isPolledPerConnection) {
            threadFactory
                    .newThread(() -> {
                        while (connection.state() != ConnectionState.CLOSED) {
                            connection.poll(POLL_LIMIT);
                        }
                    })
                    .start();
        }
    }

    /** Returns how the caller's loop waits. */
    IdleMode idleMode() {
        return canSpin ? IdleMode.SPIN : IdleMode.SLEEP;
    }

    /** Polls the node if the caller's loop drives it, and returns the work count. Must be called repeatedly. */
    int poll() {
        return isPolledByLoop ? node.poll(POLL_LIMIT) : 0;
    }

    /** Stops the acceptor thread. Call when closing the node. */
    void close() {
        isOpen = false;
    }
}
