package io.fizeau.plugins.loop;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Netty's standard event loop, on one thread that blocks when idle. Thread-safe. */
final class InternalEventLoop implements LoopDriver {
    private static final long TIMEOUT_MS = 10_000;

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final OrderlyShutdown shutdown;
    private final EventLoopGroup group;
    private final EventLoop eventLoop;

    InternalEventLoop(final LoopSettings settings, final NodeContext context) {
        final ThreadFactory threadFactory = task -> {
            // The context creates plain threads, on which Netty would neither recycle objects nor cache buffers.
            final Thread thread = context.threads(ThreadRole.worker("event-loop"))
                    .newThread(() -> FastThreadLocalThread.runWithFastThreadLocal(task));
            threads.add(thread);
            return thread;
        };
        this.shutdown = new OrderlyShutdown(settings.io());
        this.group = new MultiThreadIoEventLoopGroup(1, threadFactory, shutdown);
        this.eventLoop = group.next();
    }

    @Override
    public EventLoop eventLoop() {
        return eventLoop;
    }

    @Override
    public int poll(final boolean mayBlock) {
        return 0;
    }

    @Override
    public void wakeUp() {}

    @Override
    public void runTasks() {}

    @Override
    public boolean runIo() {
        return false;
    }

    @Override
    public void await(final Future<?> future) {
        if (!eventLoop.inEventLoop() && !future.awaitUninterruptibly(TIMEOUT_MS)) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "Netty's event loop did not finish " + future);
        }
    }

    @Override
    public void checkThread() {}

    @Override
    public void close() {
        await(shutdown.closeChannels(eventLoop));
        await(group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
        try {
            for (final Thread thread : threads) {
                thread.join(TIMEOUT_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
