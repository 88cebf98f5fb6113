package io.fizeau.core.callback;

import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A base class for the node of a callback-based library. It decides whether a {@link CallbackConnection} invokes its
 * handler in place, inside the library's callback, or queues the event. There are three ways to use it, best first:
 *
 * <ol>
 *   <li><b>The caller runs the library's event loop.</b> Use {@link ThreadingMode#CALLER}, and run one iteration of the
 *       loop in {@link #pollLibrary}. The load generator and the handlers then run on the event loop.
 *   <li><b>The handlers run on the library's threads.</b> Use {@link ThreadingMode#INTERNAL}. Only the
 *       load generator's sends come from another thread.
 *   <li><b>The library's threads hand each message to the caller.</b> Use {@link ThreadingMode#CALLER}, and do not
 *       override {@link #pollLibrary}. This adds a copy and a thread hand-off per message on each side.
 * </ol>
 *
 * <p>Thread safety is as for {@link Node}.
 */
public abstract class CallbackNode implements Node {
    private static final long REDELIVERY_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final NodeContext context;
    private final ThreadingMode threadingMode;
    private final Set<CallbackConnection> connections = ConcurrentHashMap.newKeySet();
    private final Queue<CallbackConnection> backlogged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger backloggedCount = new AtomicInteger();
    private final ScheduledThreadPoolExecutor timer;
    private volatile @Nullable Thread timerThread; // written on the first use of the timer
    private volatile boolean isClosed; // written by the closing thread

    // The polling thread writes these fields around pollLibrary. Any other thread only finds that it is not that
    // thread.
    private @Nullable Thread pollingThread;
    private @Nullable CallbackConnection polledConnection;
    private int remainingDeliveries;

    /**
     * Creates a node without connections.
     *
     * @param threadingMode the threading mode of all its listeners and connections.
     */
    @SuppressWarnings("this-escape") // the timer creates its thread only on first use
    protected CallbackNode(final NodeContext context, final ThreadingMode threadingMode) {
        this.context = context;
        this.threadingMode = threadingMode;
        this.timer = new ScheduledThreadPoolExecutor(1, this::newTimerThread, new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Returns the context that the node was opened with. */
    public final NodeContext context() {
        return context;
    }

    /** Returns the threading mode of all listeners and connections. */
    public final ThreadingMode threadingMode() {
        return threadingMode;
    }

    /**
     * Registers a client or server connection, so that it is closed with this node. Call it before the connection's
     * first event. Thread-safe.
     *
     * @param <C> the connection type.
     * @return the given connection, which is closed if this node is closed.
     */
    public final <C extends CallbackConnection> C add(final C connection) {
        connections.add(connection);
        if (isClosed) {
            connection.close();
        }
        if (connection.state() == ConnectionState.CLOSED) {
            connections.remove(connection);
        }
        return connection;
    }

    @Override
    public final int poll(final int limit) {
        if (threadingMode == ThreadingMode.INTERNAL || isClosed) {
            return 0;
        }
        int eventCount = 0;
        for (int i = backloggedCount.get(); i > 0 && eventCount < limit; i--) {
            final CallbackConnection connection = backlogged.remove();
            backloggedCount.decrementAndGet();
            eventCount += connection.serviceBacklog(limit - eventCount);
        }
        if (eventCount == limit) {
            return eventCount;
        }
        final int remaining = limit - eventCount;
        final int libraryWorkCount = runLibrary(null, remaining, eventCount == 0 && backloggedCount.get() == 0);
        return eventCount + Math.max(libraryWorkCount, remaining - remainingDeliveries);
    }

    @Override
    public final void close() {
        isClosed = true;
        connections.forEach(CallbackConnection::closeAfterCallback);
        stopTimer();
        closeLibrary();
    }

    /**
     * Runs one iteration of the library's event loop on the polling thread. Connections deliver in place the events that
     * are dispatched meanwhile, up to the poll's limit. Called only in caller-driven mode. The default does nothing.
     *
     * @param mayBlock whether the iteration may wait for I/O, for up to 100 ms. Wait only if the transport declares
     *     {@link io.fizeau.core.transport.IoModel#BLOCKING_EVENT_LOOP}.
     * @return the library's work count; 0 if it was idle.
     */
    protected int pollLibrary(final boolean mayBlock) {
        return 0;
    }

    /**
     * Runs a task after a delay, without blocking, unless the node is closed first. With internal threads, this is how a
     * message is redelivered after {@code RETRY}. The default starts one timer thread on first use. Override it if the
     * library's event loop can run tasks.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // a connection reports the errors of its handler
    protected void schedule(final Runnable task, final long delayNs) {
        timer.schedule(task, delayNs, TimeUnit.NANOSECONDS);
    }

    /** Closes the listeners and stops the library's threads. Blocks until they have terminated. Must be idempotent. */
    protected abstract void closeLibrary();

    /** Polls the library for one connection, and returns the number of its events that were consumed. */
    final int pollFor(final CallbackConnection connection, final int limit, final boolean mayBlock) {
        runLibrary(connection, limit, mayBlock);
        return limit - remainingDeliveries;
    }

    private Thread newTimerThread(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("timer")).newThread(task);
        timerThread = thread;
        return thread;
    }

    private void stopTimer() {
        timer.shutdownNow();
        final Thread thread = timerThread;
        try {
            if (thread != null) {
                thread.join(STOP_TIMEOUT_MS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int runLibrary(final @Nullable CallbackConnection connection, final int limit, final boolean mayBlock) {
        pollingThread = Thread.currentThread();
        polledConnection = connection;
        remainingDeliveries = limit;
        try {
            return pollLibrary(mayBlock);
        } finally {
            pollingThread = null;
        }
    }

    /** Returns whether the current thread may invoke a connection's handler now. */
    final boolean mayDeliverInPlace(final CallbackConnection connection) {
        return threadingMode == ThreadingMode.INTERNAL
                || (pollingThread == Thread.currentThread()
                        && remainingDeliveries > 0
                        && (polledConnection == null || polledConnection == connection));
    }

    final void onDeliveredInPlace() {
        if (threadingMode == ThreadingMode.CALLER) {
            remainingDeliveries--;
        }
    }

    /** Arranges for one call of {@link CallbackConnection#serviceBacklog}. Thread-safe. */
    final void onBacklog(final CallbackConnection connection) {
        if (threadingMode == ThreadingMode.INTERNAL) {
            schedule(connection::serviceBacklogAndFlush, REDELIVERY_DELAY_NS);
        } else {
            backlogged.add(connection);
            backloggedCount.incrementAndGet();
        }
    }

    final void remove(final CallbackConnection connection) {
        connections.remove(connection);
    }
}
