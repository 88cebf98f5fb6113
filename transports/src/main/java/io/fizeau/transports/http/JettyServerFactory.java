package io.fizeau.transports.http;

import io.fizeau.transports.tls.engine.TlsContexts;
import io.fizeau.transports.tls.engine.TlsErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.frames.SettingsFrame;
import org.eclipse.jetty.http2.server.AbstractHTTP2ServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.jspecify.annotations.Nullable;

/** Builds Jetty servers that use the node's threads, minimal headers and {@code TCP_NODELAY}. Stateless. */
final class JettyServerFactory {
    private static final int MAX_THREADS = 8;
    private static final int MIN_THREADS = 2;
    private static final int THREAD_IDLE_TIMEOUT_MS = 60_000;
    private static final long STOP_TIMEOUT_MS = 2_000;
    private static final int IDLE_TIMEOUT_FACTOR = 4;
    private static final int MAX_CONCURRENT_STREAMS = 1024;

    private JettyServerFactory() {}

    static Server newServer(
            final ThreadFactory threadFactory,
            final ScheduledExecutorService timer,
            final HttpRequestHandler requestHandler) {
        final QueuedThreadPool pool =
                new QueuedThreadPool(MAX_THREADS, MIN_THREADS, THREAD_IDLE_TIMEOUT_MS, 0, null, null, threadFactory);
        pool.setStopTimeout(STOP_TIMEOUT_MS);
        final Server server = new Server(pool, new ScheduledExecutorScheduler(timer), null);
        server.setStopTimeout(0);
        server.setStopAtShutdown(false);
        server.setHandler(requestHandler);
        server.setErrorHandler(requestHandler::onError);
        return server;
    }

    static ServerConnector newConnector(
            final Server server,
            final HttpOptions options,
            final @Nullable TlsContexts tls,
            final HttpConnectionTracker connectionTracker) {
        final ServerConnector connector =
                new ServerConnector(server, null, null, null, 1, 1, factories(options, tls, connectionTracker)) {
                    @Override
                    protected void onEndPointOpened(final EndPoint endPoint) {
                        super.onEndPointOpened(endPoint);
                        connectionTracker.onOpened(endPoint);
                    }

                    @Override
                    protected void onEndPointClosed(final EndPoint endPoint) {
                        super.onEndPointClosed(endPoint);
                        connectionTracker.onClosed(endPoint);
                    }
                };
        connector.setAcceptedTcpNoDelay(true);
        if (options.sendBufferBytes() > 0) {
            connector.setAcceptedSendBufferSize(options.sendBufferBytes());
        }
        connector.setIdleTimeout(TimeUnit.NANOSECONDS.toMillis(
                Math.max(IDLE_TIMEOUT_FACTOR * options.livenessTimeoutNs(), 2 * options.connectTimeoutNs())));
        if (tls != null) {
            connector.addBean(new SslHandshakeListener() {
                /** Counts and reports the failure. */
                @Override
                public void handshakeFailed(final Event event, final Throwable failure) {
                    final HttpConnectionTracker.TrackedHttpConnection trackedConnection =
                            connectionTracker.find(event.getEndPoint());
                    if (trackedConnection != null) {
                        trackedConnection.reject(TlsErrors.reason(failure));
                    }
                }
            });
        }
        return connector;
    }

    private static ConnectionFactory[] factories(
            final HttpOptions options, final @Nullable TlsContexts tls, final HttpConnectionTracker connectionTracker) {
        final HttpConfiguration configuration = configuration(options);
        final List<ConnectionFactory> factories = new ArrayList<>();
        if (tls != null) {
            factories.add(new SslConnectionFactory(sslContext(tls), options.isHttp2() ? "alpn" : "http/1.1"));
        }
        if (options.isHttp2() && tls != null) {
            factories.add(new ALPNServerConnectionFactory("h2"));
            factories.add(limitStreams(options, new HTTP2ServerConnectionFactory(configuration) {
                @Override
                protected ServerSessionListener newSessionListener(final Connector connector, final EndPoint endPoint) {
                    return new ProtocolErrorReporter(
                            super.newSessionListener(connector, endPoint), connectionTracker, endPoint);
                }
            }));
        } else {
            factories.add(new HttpConnectionFactory(configuration));
            if (options.isHttp2()) {
                factories.add(limitStreams(options, new HTTP2CServerConnectionFactory(configuration) {
                    @Override
                    protected ServerSessionListener newSessionListener(
                            final Connector connector, final EndPoint endPoint) {
                        return new ProtocolErrorReporter(
                                super.newSessionListener(connector, endPoint), connectionTracker, endPoint);
                    }
                }));
            }
        }
        return factories.toArray(new ConnectionFactory[0]);
    }

    private static ConnectionFactory limitStreams(
            final HttpOptions options, final AbstractHTTP2ServerConnectionFactory factory) {
        // Each session has one request in flight, and many sessions of a client may share a connection.
        factory.setMaxConcurrentStreams(Math.min(MAX_CONCURRENT_STREAMS, options.maxSessions()));
        return factory;
    }

    private static HttpConfiguration configuration(final HttpOptions options) {
        final HttpConfiguration configuration = new HttpConfiguration();
        configuration.setRequestHeaderSize(options.maxHeaderBytes());
        configuration.setSendServerVersion(false);
        configuration.setSendDateHeader(false);
        configuration.setSendXPoweredBy(false);
        configuration.setRelativeRedirectAllowed(false);
        return configuration;
    }

    private static SslContextFactory.Server sslContext(final TlsContexts tls) {
        final SslContextFactory.Server factory = new SslContextFactory.Server() {
            /** Applies the TLS parameters that the other transports use, instead of Jetty's defaults. */
            @Override
            public void customize(final SSLEngine engine) {
                engine.setSSLParameters(tls.serverParameters());
            }
        };
        factory.setSslContext(tls.serverContext());
        factory.setSessionCachingEnabled(false);
        return factory;
    }

    /**
     * Decorates Jetty's HTTP/2 session listener to report protocol violations, such as malformed frames, unbounded
     * headers and frame floods. Jetty closes such connections without passing a request to the handler.
     */
    private static final class ProtocolErrorReporter implements ServerSessionListener {
        private final ServerSessionListener delegate;
        private final HttpConnectionTracker connectionTracker;
        private final EndPoint endPoint;

        ProtocolErrorReporter(
                final ServerSessionListener delegate,
                final HttpConnectionTracker connectionTracker,
                final EndPoint endPoint) {
            this.delegate = delegate;
            this.connectionTracker = connectionTracker;
            this.endPoint = endPoint;
        }

        @Override
        public void onFailure(final Session session, final Throwable failure, final Callback callback) {
            final String message = String.valueOf(failure.getMessage());
            final HttpConnectionTracker.TrackedHttpConnection trackedConnection = connectionTracker.find(endPoint);
            if (trackedConnection != null && isProtocolError(message)) {
                trackedConnection.reject("HTTP/2 protocol error: " + message);
            }
            delegate.onFailure(session, failure, callback);
        }

        /**
         * Returns whether the message starts with an HTTP/2 error code, which distinguishes protocol errors from
         * network errors.
         */
        private static boolean isProtocolError(final String message) {
            for (final ErrorCode code : ErrorCode.values()) {
                if (code != ErrorCode.NO_ERROR && message.startsWith(code.name().toLowerCase(Locale.ROOT))) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void onAccept(final Session session) {
            delegate.onAccept(session);
        }

        @Override
        public Map<Integer, Integer> onPreface(final Session session) {
            return delegate.onPreface(session);
        }

        @Override
        public Stream.Listener onNewStream(final Stream stream, final HeadersFrame frame) {
            return delegate.onNewStream(stream, frame);
        }

        @Override
        public void onSettings(final Session session, final SettingsFrame frame) {
            delegate.onSettings(session, frame);
        }

        @Override
        public void onPing(final Session session, final PingFrame frame) {
            delegate.onPing(session, frame);
        }

        @Override
        public void onReset(final Session session, final ResetFrame frame) {
            delegate.onReset(session, frame);
        }

        @Override
        public void onGoAway(final Session session, final GoAwayFrame frame) {
            delegate.onGoAway(session, frame);
        }

        @Override
        public void onClose(final Session session, final GoAwayFrame frame, final Callback callback) {
            delegate.onClose(session, frame, callback);
        }

        @Override
        public boolean onIdleTimeout(final Session session) {
            return delegate.onIdleTimeout(session);
        }
    }
}
