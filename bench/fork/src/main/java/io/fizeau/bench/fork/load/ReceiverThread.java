package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/** A thread that polls for responses while another thread sends. */
final class ReceiverThread {
    private static final int POLL_LIMIT = 64;

    private final IntUnaryOperator poller; // takes the poll limit
    private final IdleStrategy idleStrategy;
    private final Thread thread;
    final AtomicLong pollCount =
            new AtomicLong(); // Both poll counters are written by the receiver thread, and are never reset.
    final AtomicLong usefulPollCount = new AtomicLong();
    private volatile boolean isRunning = true;
    private volatile @Nullable Throwable failure;

    /**
     * Starts the thread.
     *
     * @param poller the poll method of a connection or a node.
     */
    ReceiverThread(final ThreadFactory threadFactory, final IntUnaryOperator poller, final LoadSettings settings) {
        this.poller = poller;
        this.idleStrategy = settings.guarantees().ioModel().blocksInPoll()
                ? NoOpIdleStrategy.INSTANCE
                : settings.idleMode().newStrategy();
        this.thread = threadFactory.newThread(this::run);
        thread.start();
    }

    void requireAlive() {
        final Throwable cause = failure;
        if (cause != null) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "the receiving thread failed: " + cause, cause);
        }
    }

    void stop() {
        isRunning = false;
    }

    void join(final long timeoutMs) {
        try {
            thread.join(timeoutMs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (isRunning) {
                pollCount.lazySet(pollCount.getPlain() + 1);
                final int workCount = poller.applyAsInt(POLL_LIMIT);
                idleStrategy.idle(workCount);
                if (workCount > 0) {
                    usefulPollCount.lazySet(usefulPollCount.getPlain() + 1);
                }
            }
        } catch (final RuntimeException | Error e) {
            failure = e;
        }
    }
}
