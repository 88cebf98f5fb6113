package io.fizeau.plugins.loop;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.netty.channel.EventLoop;
import io.netty.channel.ManualIoEventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * An event loop that the opening thread runs. Confined to that thread: Netty registers an io_uring ring with the thread
 * that first runs it, and {@code io_uring_enter} fails with EINVAL on any other.
 */
final class CallerEventLoop implements LoopDriver {
    /** Short, because the harness also polls an idle node between time slices. Still longer than a kernel tick. */
    private static final long MAX_BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long AWAIT_STEP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long AWAIT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long NON_BLOCKING = -1;
    private static final long NO_TASK_TIMEOUT = 0;

    private final OrderlyShutdown shutdown;
    private final ManualIoEventLoop eventLoop;
    private final boolean isBlocking;
    private boolean isRunning; // inside an iteration

    CallerEventLoop(final LoopSettings settings) {
        this.shutdown = new OrderlyShutdown(settings.io());
        this.eventLoop = new ManualIoEventLoop(Thread.currentThread(), shutdown);
        this.isBlocking = settings.waitStrategy() == LoopWaitStrategy.SELECT;
        // Netty's allocators cache per thread only on an event loop, and sends happen between its iterations.
        if (ThreadExecutorMap.currentExecutor() == null) {
            ThreadExecutorMap.setCurrentExecutor(eventLoop);
        }
        eventLoop.runNow(); // initialises the I/O handler, which tasks rely on
    }

    static Thread newThread(final Runnable task) {
        return new FastThreadLocalThread(task);
    }

    @Override
    public EventLoop eventLoop() {
        return eventLoop;
    }

    @Override
    public int poll(final boolean mayBlock) {
        return run(isBlocking && mayBlock ? MAX_BLOCK_NS : NON_BLOCKING);
    }

    /** Netty clears a plain wake-up before it blocks, but it does not block while a task is queued. */
    @Override
    public void wakeUp() {
        try {
            if (isBlocking) {
                eventLoop.execute(() -> {});
            }
        } catch (final RejectedExecutionException expected) {
            // The node is closed.
        }
    }

    @Override
    public void runTasks() {
        checkThread();
        if (!isRunning) {
            isRunning = true;
            try {
                eventLoop.runNonBlockingTasks(NO_TASK_TIMEOUT);
            } finally {
                isRunning = false;
            }
        }
    }

    @Override
    public boolean runIo() {
        runTasks();
        return !isRunning && run(NON_BLOCKING) > 0;
    }

    @Override
    public void await(final Future<?> future) {
        final long startNs = System.nanoTime();
        while (!isRunning && !future.isDone()) {
            if (System.nanoTime() - startNs > AWAIT_TIMEOUT_NS) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK, "Netty's event loop did not finish " + future);
            }
            run(AWAIT_STEP_NS);
        }
    }

    @Override
    public void checkThread() {
        if (!eventLoop.inEventLoop()) {
            throw TransportException.badRequest("this node is confined to the thread that opened it, but "
                    + Thread.currentThread().getName() + " used it: add threading=internal to the spec");
        }
    }

    @Override
    public void close() {
        if (!eventLoop.isTerminated()) {
            runIo();
            await(shutdown.closeChannels(eventLoop));
            await(eventLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS));
            if (ThreadExecutorMap.currentExecutor() == eventLoop) {
                ThreadExecutorMap.setCurrentExecutor(null);
            }
        }
    }

    private int run(final long waitNs) {
        checkThread();
        isRunning = true;
        try {
            return eventLoop.run(waitNs);
        } finally {
            isRunning = false;
        }
    }
}
