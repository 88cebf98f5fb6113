package io.fizeau.plugins.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.ChannelListener;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsContexts;
import io.fizeau.transports.tls.engine.TlsErrors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** The node of an {@link HttpTransport}. Each of its connections is one TCP connection. Confined to the event loop. */
final class HttpNode extends LoopNode {
    /** The maximum number of requests in flight on an HTTP/2 connection. */
    static final int MAX_STREAMS = 1_024;

    final HttpTransport transport;
    final Settings options;
    final boolean isOrdered;

    private final Optional<TlsContexts> tls;
    private int acceptedChannelCount; // of those that are still open

    HttpNode(
            final HttpTransport transport,
            final LoopSettings settings,
            final Settings options,
            final Optional<TlsContexts> tls,
            final NodeContext context) {
        super(settings, context);
        this.transport = transport;
        this.options = options;
        this.isOrdered = transport.isOrdered(options);
        this.tls = tls;
    }

    @Override
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) throws IOException {
        final ChannelListener listener = new ChannelListener(this);
        // The handshake fixes the window scale, so an accepted socket must inherit its buffer.
        setBuffer(listener.channel(), ChannelOption.SO_RCVBUF, options.get(SocketOptions.RECEIVE_BUFFER));
        return listener.bind(address, channel -> accept(channel, listener, handler));
    }

    private void accept(final Channel channel, final ChannelListener listener, final ConnectionHandler handler) {
        final HttpServerConnection connection = add(
                transport.isHttp2
                        ? new Http2ServerConnection(this, channel, listener, handler)
                        : new Http1ServerConnection(this, channel, listener, handler));
        final int maxConnections = options.get(HttpTransport.MAX_CONNECTIONS);
        if (acceptedChannelCount == maxConnections) {
            connection.reject("the server has maxConnections=" + maxConnections + " connections");
            return;
        }
        acceptedChannelCount++;
        channel.closeFuture().addListener(closed -> acceptedChannelCount--);
        setBuffers(channel);
        connection.start(newTlsHandler(true));
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final InetSocketAddress remoteAddress = address.resolve();
        final Channel channel = settings().io().newClientChannel();
        setBuffers(channel);
        channel.config().setConnectTimeoutMillis(0); // the connection's timeout includes all handshakes
        final HttpClientConnection connection =
                new HttpClientConnection(this, channel, address, tls.isPresent(), handler);
        connection.start(remoteAddress, newTlsHandler(false));
        return add(connection);
    }

    private void setBuffers(final Channel channel) {
        setBuffer(channel, ChannelOption.SO_SNDBUF, options.get(SocketOptions.SEND_BUFFER));
        setBuffer(channel, ChannelOption.SO_RCVBUF, options.get(SocketOptions.RECEIVE_BUFFER));
    }

    private Optional<SslHandler> newTlsHandler(final boolean isAccepted) {
        final String protocol = transport.isHttp2 ? ApplicationProtocolNames.HTTP_2 : ApplicationProtocolNames.HTTP_1_1;
        return tls.map(contexts -> {
            final SslHandler handler = new SslHandler(contexts.newEngine(isAccepted, protocol));
            handler.setHandshakeTimeoutMillis(isAccepted ? settings().connectTimeoutMs() : 0);
            return handler;
        });
    }

    /** Reports a rejected peer to the error handler. */
    void reportRejection(final RecoveryAction action, final Address peer, final String reason) {
        context()
                .errors()
                .onError(new TransportException(action, transport.name() + " refused " + peer.text() + ": " + reason));
    }

    /** Returns the reason for a rejection, if an error is one of TLS. */
    static Optional<String> tlsFailure(final Throwable error) {
        final Throwable cause = error instanceof DecoderException ? error.getCause() : error;
        if (cause instanceof NotSslRecordException) {
            return Optional.of("it does not speak TLS");
        }
        return cause instanceof SSLException ? Optional.of(TlsErrors.reason(cause)) : Optional.empty();
    }
}
