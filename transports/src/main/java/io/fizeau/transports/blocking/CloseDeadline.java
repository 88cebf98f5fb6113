package io.fizeau.transports.blocking;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Enforces a timeout on a blocking call that has none, by closing the socket.
 *
 * <pre>{@code
 * try (CloseDeadline deadline = CloseDeadline.start(socket::close, remainingNs)) {
 *     socket.connect(address);
 * }
 * }</pre>
 *
 * <p>Runs on the JDK's shared timer thread, off the hot path. Thread-safe.
 */
public final class CloseDeadline implements AutoCloseable {
    private final CompletableFuture<Void> timer = new CompletableFuture<>();

    private CloseDeadline() {}

    /**
     * Starts a deadline.
     *
     * @param closeAction closes the socket without blocking. It runs on the timer thread unless the deadline is closed
     *     first.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the result of the close
    public static CloseDeadline start(final Runnable closeAction, final long timeoutNs) {
        final CloseDeadline deadline = new CloseDeadline();
        deadline.timer
                .orTimeout(Math.max(1, timeoutNs), TimeUnit.NANOSECONDS)
                .whenComplete((result, timeoutException) -> {
                    if (timeoutException != null) {
                        closeAction.run();
                    }
                });
        return deadline;
    }

    /** Returns whether the deadline expired before it was cancelled, so that the socket is closed or closing. */
    public boolean hasExpired() {
        return timer.isCompletedExceptionally();
    }

    /** Cancels the deadline. */
    @Override
    public void close() {
        timer.complete(null);
    }
}
