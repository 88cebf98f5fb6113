package io.fizeau.core.transport;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Blocking utilities that open and close a {@link Connection}. Intended for setup and teardown, not the hot path. */
public final class Connections {
    private static final long PARK_NS = 50_000;
    private static final int POLL_LIMIT = 64;

    private Connections() {}

    /**
     * Blocks until a connection is open, and polls its node meanwhile if the connection is caller-driven.
     *
     * @param node the node that created {@code connection}. The calling thread must be allowed to poll it.
     * @param connection a connection returned by {@link Node#connect}.
     * @param timeout the maximum time to wait.
     * @throws TransportException if the connection closes, the timeout expires, or the thread is interrupted. The
     *     connection is closed in each case.
     */
    public static void awaitOpen(final Node node, final Connection connection, final Duration timeout) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (connection.state() == ConnectionState.CONNECTING) {
            if (System.nanoTime() - deadlineNs >= 0 || Thread.currentThread().isInterrupted()) {
                connection.close();
                throw new TransportException(
                        RecoveryAction.RETRY,
                        "no connection to " + connection.remoteAddress().text() + " within " + timeout.toMillis()
                                + " ms");
            }
            if (connection.threadingMode() == ThreadingMode.INTERNAL || node.poll(1) == 0) {
                LockSupport.parkNanos(PARK_NS);
            }
        }
        if (connection.state() == ConnectionState.CLOSED) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot connect to " + connection.remoteAddress().text() + ": " + connection.closeReason());
        }
    }

    /**
     * Closes a connection after all accepted messages have been delivered or a timeout has expired.
     *
     * <p>This method half-closes the connection with {@link Connection#shutdownOutput()} and blocks. If the connection
     * is caller-driven, it polls the node and the connection meanwhile, so the handler still receives messages from the
     * peer. A blocking poll can extend the wait by the transport's read timeout.
     *
     * @param node the node that owns {@code connection}. The calling thread must be allowed to poll it and to send.
     * @param connection an open connection, which is closed on return.
     * @param timeout the maximum time to wait for delivery.
     * @return true if all messages were delivered; false if the timeout expired, the connection closed first, or the
     *     thread was interrupted, in which case messages may be lost.
     */
    public static boolean closeGracefully(final Node node, final Connection connection, final Duration timeout) {
        final long startNs = System.nanoTime();
        SendStatus status = connection.shutdownOutput();
        while (status == SendStatus.BACK_PRESSURED
                && System.nanoTime() - startNs < timeout.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            if (connection.threadingMode() == ThreadingMode.INTERNAL
                    || node.poll(POLL_LIMIT) + connection.poll(POLL_LIMIT) == 0) {
                LockSupport.parkNanos(PARK_NS);
            }
            status = connection.shutdownOutput();
        }
        connection.close();
        return status == SendStatus.ACCEPTED;
    }
}
