package io.fizeau.core.simple;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.NodeContext;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** The calls of one node to its plug-in that are off the hot path, and the translation of their exceptions. Thread-safe. */
final class PluginCalls {
    private static final long JOIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    final Guarantees guarantees;
    final NodeContext context;

    private final SimpleTransport transport;
    private final Settings settings;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    PluginCalls(
            final SimpleTransport transport,
            final Settings settings,
            final Guarantees guarantees,
            final NodeContext context) {
        this.transport = transport;
        this.settings = settings;
        this.guarantees = guarantees;
        this.context = context;
    }

    boolean isClientOnly() {
        return guarantees.has(Guarantee.CLIENT_ONLY);
    }

    /** Starts a server. That of a client-only transport is another process, so its acceptor has nothing to do. */
    Acceptor listen(final Address address) {
        final Endpoint endpoint = endpoint(address);
        if (isClientOnly()) {
            return new Acceptor() {
                @Override
                protected int port() {
                    return endpoint.address().getPort();
                }

                @Override
                protected void close() {}
            };
        }
        try {
            return open(() -> transport.listen(endpoint));
        } catch (final Exception e) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "cannot listen on " + address.text() + ": " + e
                            + (e.getCause() == null ? "" : ", caused by " + e.getCause()),
                    e);
        }
    }

    /** Returns a new channel, or null after reporting why the server cannot be reached. */
    @Nullable
    MessageChannel connect(final Address address) {
        final Endpoint endpoint = endpoint(address);
        try {
            return open(() -> transport.connect(endpoint));
        } catch (final Exception e) {
            context.errors().onError(new TransportException(RecoveryAction.CONTINUE, "connect threw " + e, e));
            return null;
        }
    }

    /**
     * Calls a library that has its own threads on a thread of the node. Those that it starts then inherit the CPU affinity and
     * the thread group, by which the harness accounts for them, even if the library takes no thread factory.
     */
    private <T> T open(final Callable<T> call) throws Exception {
        if (!guarantees.ioModel().hasLibraryThreads()) {
            return call.call();
        }
        final FutureTask<T> task = new FutureTask<>(call);
        newThread(task).start();
        try {
            return task.get();
        } catch (final ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : new IllegalStateException(e.getCause());
        } catch (final InterruptedException e) {
            task.cancel(true);
            Thread.currentThread().interrupt();
            throw e;
        }
    }

    /** Returns a channel for a connection that never opens. */
    static MessageChannel unreachableChannel() {
        return new MessageChannel() {
            @Override
            protected boolean offer(final DirectBuffer message, final int offset, final int length) {
                return false;
            }

            @Override
            protected void close() {}
        };
    }

    ChannelWriter newWriter(final MessageChannel channel) {
        return new ChannelWriter(channel, CommonOptions.batchBytes(settings));
    }

    /** Reports the failure of a channel, unless the peer has just closed, and returns the close reason that it implies. */
    CloseReason report(final Exception cause, final @Nullable AcceptorListener listener) {
        if (cause instanceof EOFException) {
            return CloseReason.PEER_CLOSED;
        }
        if (!(cause instanceof IOException)) {
            context.errors().onError(cause);
            return CloseReason.FAILED;
        }
        final boolean isRejection = cause instanceof ProtocolException;
        if (isRejection && listener != null) {
            listener.onRejected();
        }
        context.errors().onError(new TransportException(RecoveryAction.CONTINUE, "a channel threw " + cause, cause));
        return isRejection ? CloseReason.PROTOCOL_ERROR : CloseReason.PEER_LOST;
    }

    /** Closes an acceptor or a channel, and reports a failure. */
    void close(final AutoCloseable resource) {
        try {
            resource.close();
        } catch (final Exception e) {
            context.errors().onError(e);
        }
    }

    /** Waits briefly for the plug-in's threads, which may outlive the shutdown of their pool. */
    void joinThreads() {
        final long deadlineNs = System.nanoTime() + JOIN_TIMEOUT_NS;
        try {
            for (final Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Endpoint endpoint(final Address address) {
        if (address instanceof HostPort hostPort) {
            return new Endpoint(hostPort.resolve(), settings, this::newThread);
        }
        throw TransportException.badRequest("this transport needs host:port, not " + address.text());
    }

    private Thread newThread(final Runnable task) {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        final Thread thread = context.threads().newThread(task);
        threads.add(thread);
        return thread;
    }
}
