package io.fizeau.bench.suite.balance;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.DrivingChoice;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.DrivingSupport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/** Whose threads receive at one end: the loop's own, one for each connection, or the transport's. Thread-safe. */
final class Ends {
    private static final int POLL_LIMIT = 256;
    private static final long STOP_MS = TimeUnit.SECONDS.toMillis(5);

    private final Node node;
    private final ThreadFactory threads;
    private final boolean isPolledByLoop;
    private final boolean isPolledPerConnection;
    private final boolean maySpin;
    private volatile boolean isOpen = true;

    Ends(final ConfiguredTransport transport, final Node node, final ThreadFactory threads, final boolean isListening) {
        final DrivingChoice choice = transport.settings().get(CommonOptions.DRIVING);
        final DrivingSupport driving = transport.driving();
        final boolean isOwn =
                (isListening ? driving.forListening(choice) : driving.forConnecting(choice)) == Driving.OWN;
        this.node = node;
        this.threads = threads;
        this.isPolledPerConnection = !isOwn && transport.guarantees().has(Guarantee.POLLED_PER_CONNECTION);
        this.isPolledByLoop = !isOwn && !isPolledPerConnection;
        // Threads that wait for messages need the processors. A pinned thread would see only its own.
        this.maySpin = isPolledByLoop && Runtime.getRuntime().availableProcessors() > 1;
        if (isPolledPerConnection && isListening) {
            // Takes new connections.
            threads.newThread(() -> {
                        final IdleStrategy idle = Idle.SLEEP.newStrategy();
                        while (isOpen) {
                            idle.idle(node.poll(POLL_LIMIT));
                        }
                    })
                    .start();
        }
    }

    /** Refuses transports that cannot carry this kind of load. */
    static void check(final ConfiguredTransport transport) {
        if (!transport.guarantees().has(Guarantee.RELIABLE)
                || !transport.guarantees().has(Guarantee.DUPLEX)) {
            throw TransportException.badRequest("transport=" + transport.spec().text()
                    + " cannot carry requests to several servers: it must promise reliable and duplex");
        }
    }

    /** To be called for each new connection. */
    void onOpen(final Connection connection) {
        if (isPolledPerConnection) {
            threads.newThread(() -> {
                        while (connection.state() != ConnectionState.CLOSED) {
                            connection.poll(POLL_LIMIT);
                        }
                    })
                    .start();
        }
    }

    /** {@return what a loop does that has found nothing} */
    IdleStrategy newIdle() {
        return (maySpin ? Idle.SPIN : Idle.SLEEP).newStrategy();
    }

    /** To be called again and again by the loop. {@return how much was received} */
    int poll() {
        return isPolledByLoop ? node.poll(POLL_LIMIT) : 0;
    }

    /** To be called when the node is closed. */
    void close() {
        isOpen = false;
    }

    void join(final Thread thread) {
        try {
            thread.join(STOP_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
