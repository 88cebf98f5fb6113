package io.fizeau.core.transport;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One thread that runs tasks in submission order. Other threads use it to open, poll and close a node that is
 * {@linkplain IoModel#isThreadConfined() thread-confined}. The thread starts with the first task. Thread-safe.
 */
public final class OwnerThread implements AutoCloseable {
    private static final long CALL_TIMEOUT_S = 30;
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final ExecutorService executor;
    private volatile @Nullable Thread thread; // written by the first submitter

    /** Creates an instance whose thread comes from the given factory. */
    public OwnerThread(final ThreadFactory threadFactory) {
        this.executor = Executors.newSingleThreadExecutor(task -> {
            final Thread newThread = threadFactory.newThread(task);
            thread = newThread;
            return newThread;
        });
    }

    /** Queues a task, such as the polling loop, without waiting for it. Later tasks run only after it has returned. */
    public void execute(final Runnable task) {
        executor.execute(task);
    }

    /**
     * Runs an action on this thread, and blocks until it has returned its result or thrown. After {@link #close()}, the
     * calling thread runs the action, because a closed node is no longer confined.
     *
     * @throws TransportException if the action does not finish in time, or the caller is interrupted.
     */
    public <T> T call(final Supplier<T> action) {
        if (Thread.currentThread() == thread) {
            return action.get();
        }
        try {
            return executor.submit(action::get).get(CALL_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (final RejectedExecutionException e) {
            return action.get();
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e.getCause() instanceof Error error ? error : new AssertionError(e);
        } catch (final TimeoutException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "the thread that owns the node did not respond within " + CALL_TIMEOUT_S + " s",
                    e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Runs an action without a result, as {@link #call} does. */
    public void run(final Runnable action) {
        call(() -> {
            action.run();
            return true;
        });
    }

    /** Lets the queued tasks finish, and waits a few seconds for the thread to terminate. Idempotent. */
    @Override
    public void close() {
        executor.shutdown();
        final Thread startedThread = thread;
        if (startedThread != null && startedThread != Thread.currentThread()) {
            try {
                startedThread.join(STOP_TIMEOUT_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
