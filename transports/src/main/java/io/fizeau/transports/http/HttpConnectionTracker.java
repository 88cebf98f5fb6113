package io.fizeau.transports.http;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the TCP connections of one listener and enforces their timeouts. A connection is closed if it sends no valid
 * request within the connect timeout, even if it trickles bytes, or if it later stays idle for several liveness
 * timeouts. Thread-safe.
 */
final class HttpConnectionTracker {
    private static final int IDLE_TIMEOUT_FACTOR = 3;
    /** The estimated heap size of Jetty's connection, parser and header cache. */
    private static final int STATE_BYTES = 16 << 10;

    private final HttpOptions options;
    private final HttpRejectionReporter rejections;
    private final AtomicInteger openCount = new AtomicInteger();
    private final Map<EndPoint, TrackedHttpConnection> connections = new ConcurrentHashMap<>();

    HttpConnectionTracker(final HttpOptions options, final HttpRejectionReporter rejections) {
        this.options = options;
        this.rejections = rejections;
    }

    void onOpened(final EndPoint endPoint) {
        final TrackedHttpConnection trackedConnection = new TrackedHttpConnection(endPoint);
        connections.put(endPoint, trackedConnection);
        if (openCount.incrementAndGet() > options.maxConnections()) {
            trackedConnection.reject("the limit of maxConnections=" + options.maxConnections() + " is reached");
            endPoint.close();
            return;
        }
        try {
            trackedConnection.memory.admit(STATE_BYTES, 0);
        } catch (final MemoryBudgetExceededException e) {
            trackedConnection.reject(String.valueOf(e.getMessage()));
            endPoint.close();
        }
    }

    void onClosed(final EndPoint endPoint) {
        openCount.decrementAndGet();
        final TrackedHttpConnection trackedConnection = connections.get(endPoint);
        if (trackedConnection != null) {
            trackedConnection.onConnectionClosed();
        }
    }

    /** Returns the tracked connection of a request. */
    @Nullable
    TrackedHttpConnection find(final Request request) {
        return connections.get(
                unwrapToNetwork(request.getConnectionMetaData().getConnection().getEndPoint()));
    }

    /** Returns the tracked connection of an endpoint, unwrapping layers such as TLS. */
    @Nullable
    TrackedHttpConnection find(final EndPoint endPoint) {
        return connections.get(unwrapToNetwork(endPoint));
    }

    private static EndPoint unwrapToNetwork(final EndPoint endPoint) {
        EndPoint networkEndPoint = endPoint;
        while (networkEndPoint instanceof EndPoint.Wrapper wrapper) {
            networkEndPoint = wrapper.unwrap();
        }
        return networkEndPoint;
    }

    void checkTimeouts(final long nowNs) {
        connections.values().removeIf(TrackedHttpConnection::sweepIfClosed);
        connections.values().forEach(trackedConnection -> trackedConnection.checkTimeouts(nowNs));
    }

    /** The state of one TCP connection. */
    final class TrackedHttpConnection {
        private final EndPoint endPoint;
        private final MemoryAccount memory = new MemoryAccount();
        private final @Nullable SocketAddress peer;
        private final Set<HttpServerSession> boundSessions = ConcurrentHashMap.newKeySet(0);
        private volatile long lastRequestNs =
                System.nanoTime(); // this and the next field are written by request threads
        private volatile boolean hasValidRequest;
        private volatile boolean isRejected; // written by any thread
        private volatile boolean isClosed; // this and the next field are written by Jetty
        private volatile boolean hasReceivedBytes;
        private boolean wasClosed; // this and the next two fields are confined to the timer thread
        private boolean wasInHeader;
        private long headerStartNs;

        private TrackedHttpConnection(final EndPoint endPoint) {
            this.endPoint = endPoint;
            this.peer = endPoint.getRemoteSocketAddress();
        }

        /** Records a valid request. */
        void onValidRequest() {
            lastRequestNs = System.nanoTime();
            hasValidRequest = true;
        }

        /** Binds a session, so that it closes with this connection. */
        void bind(final HttpServerSession session) {
            boundSessions.removeIf(boundSession -> boundSession.closeReason() != null);
            boundSessions.add(session);
            if (!endPoint.isOpen()) {
                session.closeWith(CloseReason.PEER_CLOSED);
            }
        }

        /** Counts and reports a rejection on this connection. */
        void reject(final String reason) {
            isRejected = true;
            rejections.report(peer, reason);
        }

        private void checkTimeouts(final long nowNs) {
            if (isClosed) {
                return;
            }
            final long idleNs = nowNs - lastRequestNs;
            if (hasValidRequest && isHeaderTimedOut(nowNs)) {
                reject("the request header was not complete within requestTimeout="
                        + TimeUnit.NANOSECONDS.toMillis(options.requestTimeoutNs()) + "ms");
                endPoint.close();
                return;
            }
            if (idleNs
                    <= (hasValidRequest
                            ? IDLE_TIMEOUT_FACTOR * options.livenessTimeoutNs()
                            : options.connectTimeoutNs())) {
                return;
            }
            if (!hasValidRequest && !isRejected) {
                reject("no valid request was received within " + TimeUnit.NANOSECONDS.toMillis(idleNs) + " ms");
            } else if (hasValidRequest && isInsideRequest()) {
                reject("a request was not complete within " + TimeUnit.NANOSECONDS.toMillis(idleNs) + " ms");
            }
            endPoint.close();
        }

        /**
         * Returns whether the same request header has been incomplete at every timeout check for the request timeout.
         */
        private boolean isHeaderTimedOut(final long nowNs) {
            final HttpParser parser = parser();
            final boolean isInHeader = parser != null && !parser.isIdle() && parser.inHeaderState();
            if (!isInHeader || !wasInHeader || lastRequestNs - headerStartNs > 0) {
                headerStartNs = nowNs;
            }
            wasInHeader = isInHeader;
            return isInHeader && nowNs - headerStartNs > options.requestTimeoutNs();
        }

        private boolean isInsideRequest() {
            final HttpParser parser = parser();
            return parser != null && !parser.isIdle();
        }

        /** Returns the HTTP/1.1 parser, also under TLS, or null for HTTP/2. */
        private @Nullable HttpParser parser() {
            Connection connection = endPoint.getConnection();
            if (connection instanceof SslConnection tls) {
                connection = tls.getSslEndPoint().getConnection();
            }
            return connection instanceof HttpConnection http ? http.getParser() : null;
        }

        private void onConnectionClosed() {
            memory.close();
            final Connection connection = endPoint.getConnection();
            hasReceivedBytes = connection instanceof HTTP2Connection || hasReceivedBytes(connection);
            isClosed = true;
            boundSessions.forEach(session -> session.closeWith(CloseReason.PEER_CLOSED));
        }

        /**
         * Returns whether this connection can be removed from the tracker. Removal is delayed by one timeout check
         * after the close, so that a more specific rejection can be reported first.
         */
        private boolean sweepIfClosed() {
            if (!isClosed || !wasClosed) {
                wasClosed = isClosed;
                return false;
            }
            if (!hasValidRequest && !isRejected && hasReceivedBytes) {
                reject("the connection closed without a valid request");
            }
            return true;
        }

        private static boolean hasReceivedBytes(final @Nullable Connection connection) {
            return connection != null && connection.getBytesIn() > 0;
        }
    }
}
