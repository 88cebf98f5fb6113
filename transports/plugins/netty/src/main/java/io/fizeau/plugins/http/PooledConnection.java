package io.fizeau.plugins.http;

import io.fizeau.core.address.HostPort;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One TCP connection of a pool, and the last handler of its pipeline. Confined to the event loop. */
@SuppressWarnings("FutureReturnValueIgnored") // every failure closes the channel
abstract class PooledConnection extends ChannelInboundHandlerAdapter {
    static final String MALFORMED = "malformed response";
    static final int MAX_HEADER_BYTES = 256 << 10;

    final ConnectionPool pool;
    final Channel channel;

    // Written by the event loop.
    private boolean isConnected;
    private boolean isRetired;
    private String failure = "";

    PooledConnection(final ConnectionPool pool, final Channel channel) {
        this.pool = pool;
        this.channel = channel;
    }

    /** Returns the handlers of the protocol. */
    abstract List<ChannelHandler> newCodec();

    /** Starts the protocol, after the handshakes of TCP and TLS. */
    abstract void onEstablished();

    /** Sends the request, in a slot that this connection has offered. */
    abstract void send(Exchange exchange);

    /** Returns a copy of the requests in flight. */
    abstract List<Exchange> exchanges();

    /** Returns whether a request that an orderly close has left without a response may be sent again. */
    abstract boolean mayRetryAfterClose();

    final void connect(final EventLoop eventLoop, final InetSocketAddress address) {
        final HostPort peer = pool.template.url.address();
        final Optional<SslHandler> tls =
                pool.template.tls.map(context -> context.newHandler(channel.alloc(), peer.host(), peer.port()));
        channel.pipeline().addLast(new SocketObserver());
        tls.ifPresent(channel.pipeline()::addLast);
        newCodec().forEach(channel.pipeline()::addLast);
        channel.pipeline().addLast(this);
        eventLoop
                .register(channel)
                .addListener(registered -> channel.connect(address).addListener(connected -> {
                    if (connected.isSuccess() && tls.isPresent()) {
                        tls.get().handshakeFuture().addListener(this::onHandshakeDone);
                    } else {
                        onHandshakeDone(connected);
                    }
                }));
    }

    private void onHandshakeDone(final Future<?> handshake) {
        if (handshake.isSuccess()) {
            onEstablished();
        } else {
            abort(describe(handshake.cause()));
        }
    }

    /** Reports that the connection can take requests. */
    final void onReady() {
        isConnected = true;
        pool.onConnected();
    }

    final void offerSlot() {
        if (!isRetired) {
            pool.onFreeSlot(this);
        }
    }

    /** Takes no further request, so that the pool may replace this connection. */
    final void retire() {
        if (!isRetired) {
            isRetired = true;
            pool.onRetired(this);
        }
    }

    final boolean isRetired() {
        return isRetired;
    }

    final boolean hasFailed() {
        return !failure.isEmpty();
    }

    /** Closes the connection. Its requests fail for the first reason that was given. */
    final void abort(final String reason) {
        if (!hasFailed()) {
            failure = reason;
        }
        close();
    }

    final void close() {
        retire();
        channel.close();
    }

    @Override
    public final void channelReadComplete(final ChannelHandlerContext context) {
        pool.sendWaiting();
    }

    @Override
    public final void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        abort(describe(cause));
    }

    /** Ends the requests. This is a channel's last event, even if it never became active. */
    @Override
    public final void channelUnregistered(final ChannelHandlerContext context) {
        retire();
        if (!isConnected) {
            pool.onConnectFailed("cannot connect: " + (hasFailed() ? failure : "closed by the server"));
        }
        for (final Exchange exchange : exchanges()) {
            if (hasFailed()) {
                pool.end(exchange, failure);
            } else if (exchange.hasStatus()) {
                pool.end(exchange, "truncated response");
            } else if (mayRetryAfterClose()) {
                pool.retryUnanswered(exchange);
            } else {
                pool.end(exchange, "connection closed without a response");
            }
        }
        pool.onClosed(this);
    }

    /** Names the kind of an error. A decoder's message is omitted: it can quote the response, and that can quote a secret. */
    private String describe(final Throwable error) {
        if (isConnected) {
            return error instanceof IOException ? "connection reset" : MALFORMED;
        }
        Throwable cause = error;
        boolean isAboutCertificate = false;
        while (cause.getCause() != null) {
            cause = cause.getCause();
            isAboutCertificate |= cause instanceof CertificateException;
        }
        if (isAboutCertificate) {
            return "the certificate is rejected (" + cause.getMessage() + "); --ca-file names the CAs to trust";
        }
        if (cause instanceof NotSslRecordException) {
            return "the server does not speak TLS: use http://";
        }
        return Objects.requireNonNullElse(cause.getMessage(), "closed by the server")
                .replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    }

    /** Counts the received bytes, before TLS and the codec. */
    private final class SocketObserver extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            pool.onReceived(((ByteBuf) message).readableBytes());
            context.fireChannelRead(message);
        }
    }
}
