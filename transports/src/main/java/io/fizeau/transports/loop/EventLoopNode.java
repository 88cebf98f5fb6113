package io.fizeau.transports.loop;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs a caller-driven node on an internal event loop thread, which implements {@code threading=internal} for any such
 * transport.
 *
 * <pre>{@code
 * public Node open(Settings settings, NodeContext context) {
 *     ThreadingMode mode = threadingModeOf(settings);
 *     MyNode node = new MyNode(settings, context, mode);
 *     return mode == ThreadingMode.INTERNAL
 *             ? EventLoopNode.start(node, node::wakeup, settings.get(CommonOptions.IDLE).newStrategy(), context)
 *             : node;
 * }
 * }</pre>
 *
 * <p>The delegate must be created in the mode {@link io.fizeau.core.settings.ThreadingMode#INTERNAL}: its connections and
 * listeners report that mode and return 0 from {@code poll}, while the node's {@code poll(int)}, called by the event
 * loop, does the work. Its connections must allow one other thread to call {@code send} and {@code flush} while the
 * loop polls, because the transport then {@linkplain io.fizeau.core.transport.IoModel#allowsConcurrentSend() allows concurrent sends}.
 *
 * <p>The delegate's {@code listen}, {@code connect} and {@code close} run on the event loop, so they need no locks.
 * Calls from other threads are queued and block until done; calls from callbacks run immediately. Exceptions from
 * {@code poll} go to the error handler, and the loop continues.
 *
 * <p>Thread-safe. {@link #close()} must not be called from the event loop thread.
 */
public final class EventLoopNode implements Node {
    private static final int POLL_LIMIT = 256;

    private final Node delegate;
    private final Runnable wakeup;
    private final NodeContext context;
    private final Queue<FutureTask<?>> pendingCalls = new ConcurrentLinkedQueue<>();
    private final AgentRunner runner;
    private final Thread thread;

    private String threadName = ""; // written once, before the thread starts
    private volatile boolean isClosing; // written by the closing thread

    private EventLoopNode(
            final Node delegate, final Runnable wakeup, final IdleStrategy idleStrategy, final NodeContext context) {
        this.delegate = delegate;
        this.wakeup = wakeup;
        this.context = context;
        this.runner = new AgentRunner(idleStrategy, context.errors(), null, new EventLoopAgent());
        this.thread = AgentRunner.startOnThread(runner, this::newThread);
    }

    /**
     * Starts an event loop for a node and returns the node to expose to the user.
     *
     * @param delegate the delegate, which the event loop owns and closes.
     * @param wakeup unblocks the delegate's {@code poll}, or does nothing if that never blocks. Called from any thread.
     * @param idleStrategy the idle strategy; a no-op strategy for a delegate that blocks.
     * @param context provides the thread factory and the error handler.
     */
    public static Node start(
            final Node delegate, final Runnable wakeup, final IdleStrategy idleStrategy, final NodeContext context) {
        return new EventLoopNode(delegate, wakeup, idleStrategy, context);
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        return callOnEventLoop(() -> delegate.listen(address, handler));
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        return callOnEventLoop(() -> delegate.connect(address, handler));
    }

    /** Returns 0, because the event loop does the polling. */
    @Override
    public int poll(final int limit) {
        return 0;
    }

    @Override
    public void close() {
        if (Thread.currentThread() == thread) {
            throw TransportException.badRequest(
                    "node " + context.name() + " cannot be closed from its own callback: close it from another thread");
        }
        isClosing = true;
        wakeup.run();
        runner.close(NodeThreads.REPORT_INTERVAL_MS, blockedThread -> NodeThreads.reportBusy(blockedThread, context));
        // The runner only waits for its agent to close, not for the thread to terminate.
        NodeThreads.join(thread, context);
    }

    private Thread newThread(final Runnable task) {
        final Thread newThread =
                context.threads(ThreadRole.worker("event-loop")).newThread(task);
        threadName = newThread.getName();
        return newThread;
    }

    private <T> T callOnEventLoop(final Callable<T> call) {
        final FutureTask<T> task = new FutureTask<>(call);
        if (Thread.currentThread() == thread) {
            task.run();
        } else {
            pendingCalls.add(task);
            wakeup.run();
            if (isClosing) {
                // The loop may already have drained the queue for the last time.
                task.cancel(false);
            }
        }
        return awaitResult(task);
    }

    private <T> T awaitResult(final FutureTask<T> task) {
        try {
            return task.get();
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "node " + context.name() + " failed: " + e.getCause(), e);
        } catch (final CancellationException e) {
            throw TransportException.badRequest("node " + context.name() + " is closed: open a new one", e);
        } catch (final InterruptedException e) {
            task.cancel(false);
            Thread.currentThread().interrupt();
            throw new TransportException(
                    RecoveryAction.RETRY, "node " + context.name() + ": the calling thread was interrupted", e);
        }
    }

    /** The event loop's duty cycle. */
    private final class EventLoopAgent implements Agent {
        @Override
        public int doWork() {
            int workCount = 0;
            for (FutureTask<?> call = pendingCalls.poll(); call != null; call = pendingCalls.poll()) {
                call.run();
                workCount++;
            }
            return isClosing ? workCount : workCount + delegate.poll(POLL_LIMIT);
        }

        @Override
        public void onClose() {
            isClosing = true;
            delegate.close();
            for (FutureTask<?> call = pendingCalls.poll(); call != null; call = pendingCalls.poll()) {
                call.cancel(false);
            }
        }

        /** Returns the name given by the thread factory, because the runner renames its thread to the role name. */
        @Override
        public String roleName() {
            return threadName;
        }
    }
}
