package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.loop.NodeThreadFactory;
import io.fizeau.transports.socket.SocketErrors;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.Nullable;

/**
 * A listener backed by a Jetty server, whose threads run the sessions. Thread-safe.
 *
 * @implNote The listener binds its own channel, so that bind errors are reported as in the other transports. One timer
 *     thread checks the timeouts of all sessions and connections.
 */
final class HttpListener implements Listener {
    private static final long MAX_SWEEP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int SWEEPS_PER_TIMEOUT = 8;

    private final HttpOptions options;
    private final NodeContext context;
    private final HostPort address;
    private final HttpRejectionReporter rejections;
    private final HttpSessionRegistry sessions;
    private final NodeThreadFactory threadFactory;
    private final ScheduledThreadPoolExecutor timer;
    private final ScheduledFuture<?> sweepTask;
    private final Server server;
    private final ServerConnector connector;

    private HttpListener(
            final HttpOptions options,
            final @Nullable TlsContexts tls,
            final NodeContext context,
            final ServerSocketChannel channel,
            final ConnectionHandler handler)
            throws IOException {
        this.options = options;
        this.context = context;
        this.address = HostPort.of((InetSocketAddress) channel.getLocalAddress());
        this.rejections = new HttpRejectionReporter(context, options.transportName(), address.text());
        this.sessions = new HttpSessionRegistry(options, handler, context);
        this.threadFactory = new NodeThreadFactory(context);
        this.timer = new ScheduledThreadPoolExecutor(1, threadFactory);
        final HttpConnectionTracker connectionTracker = new HttpConnectionTracker(options, rejections);
        final HttpRequestHandler requestHandler =
                new HttpRequestHandler(options, sessions, connectionTracker, rejections, timer);
        this.server = JettyServerFactory.newServer(threadFactory, timer, requestHandler);
        this.connector = JettyServerFactory.newConnector(server, options, tls, connectionTracker);
        connector.open(channel);
        server.addConnector(connector);
        final long sweepIntervalNs =
                Math.min(Math.min(options.livenessTimeoutNs(), options.connectTimeoutNs()), options.requestTimeoutNs())
                        / SWEEPS_PER_TIMEOUT;
        this.sweepTask = timer.scheduleWithFixedDelay(
                () -> sweep(requestHandler, connectionTracker),
                MAX_SWEEP_INTERVAL_NS,
                Math.max(1, Math.min(MAX_SWEEP_INTERVAL_NS, sweepIntervalNs)),
                TimeUnit.NANOSECONDS);
    }

    /**
     * Starts a listener, which must be stopped with {@link #shutdown()}.
     *
     * @param bindAddress the bind address; port 0 selects an ephemeral port.
     * @param handler receives the callbacks of all sessions.
     * @param tls the server's TLS contexts, or null for cleartext.
     * @param context supplies threads and the error handler.
     * @throws TransportException if the address is in use or not local. No resources remain open.
     */
    static HttpListener listen(
            final HostPort bindAddress,
            final ConnectionHandler handler,
            final HttpOptions options,
            final @Nullable TlsContexts tls,
            final NodeContext context) {
        final InetSocketAddress socketAddress = bindAddress.resolve();
        final HttpListener listener;
        try {
            final ServerSocketChannel channel = ServerSocketChannel.open();
            try {
                if (options.receiveBufferBytes() > 0) {
                    channel.setOption(StandardSocketOptions.SO_RCVBUF, options.receiveBufferBytes());
                }
                channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                channel.bind(socketAddress, options.backlog());
                listener = new HttpListener(options, tls, context, channel, handler);
            } catch (final IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (final IOException e) {
            throw SocketErrors.cannotListen(bindAddress, e);
        }
        listener.start();
        return listener;
    }

    private void start() {
        try {
            server.start();
        } catch (final Exception e) {
            shutdown();
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    options.transportName() + ": cannot start Jetty at " + address.text() + ": " + e.getMessage(),
                    e);
        }
    }

    private void sweep(final HttpRequestHandler requestHandler, final HttpConnectionTracker connectionTracker) {
        try {
            final long nowNs = System.nanoTime();
            sessions.checkTimeouts(nowNs);
            requestHandler.inFlightRequests.forEach(request -> request.checkTimeout(nowNs));
            connectionTracker.checkTimeouts(nowNs);
        } catch (final RuntimeException e) {
            context.errors().onError(e);
        }
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public ThreadingMode threadingMode() {
        return ThreadingMode.INTERNAL;
    }

    @Override
    public long acceptedCount() {
        return sessions.openedCount();
    }

    @Override
    public long rejectedCount() {
        return rejections.count();
    }

    /** Stops accepting connections and sessions. Existing ones stay open. */
    @Override
    public void close() {
        if (sessions.isAccepting()) {
            sessions.stopAccepting();
            connector.close();
        }
    }

    /** Closes the listener and all sessions, and joins its threads. Idempotent. */
    void shutdown() {
        sessions.stopAccepting();
        sessions.closeAll();
        try {
            server.stop();
        } catch (final Exception e) {
            context.errors().onError(e);
        }
        sweepTask.cancel(false);
        timer.shutdownNow();
        threadFactory.join();
    }

    @Override
    public String toString() {
        return options.transportName() + " listener at " + address.text();
    }
}
