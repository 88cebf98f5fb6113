package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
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
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection of an HTTP client, and the last handler of its pipeline. Confined to the event loop.
 *
 * @param <E> the owner's type of exchange.
 */
@SuppressWarnings("FutureReturnValueIgnored") // every failure closes the channel
abstract class ClientChannel<E extends Exchange> extends ChannelInboundHandlerAdapter {
    static final String MALFORMED = "malformed response";
    static final String CLOSED = "connection closed without a response";
    static final int MAX_HEADER_BYTES = 256 << 10;

    final ClientOwner<E> owner;
    final ClientConfig config;
    final Channel channel;

    // Written by the event loop.
    private boolean isConnected;
    private boolean isRetired;
    private String failure = "";
    private @Nullable Throwable error;

    ClientChannel(final ClientOwner<E> owner, final ClientConfig config, final Channel channel) {
        this.owner = owner;
        this.config = config;
        this.channel = channel;
    }

    /** Returns the handlers of the protocol. */
    abstract List<ChannelHandler> newCodec();

    /** Starts the protocol, after the handshakes of TCP and TLS. */
    abstract void onEstablished();

    /** Writes a request in a slot that this connection has offered, without a flush. Takes ownership of the body. */
    abstract ChannelFuture write(E exchange, ByteBuf body);

    /** Returns a copy of the requests in flight. */
    abstract List<E> exchanges();

    /** Returns whether a request that a close or a reset has left without a response may have crossed that close. */
    abstract boolean mayRetryAfterClose();

    final void connect(final EventLoop eventLoop, final InetSocketAddress address, final Optional<SslHandler> tls) {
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
            abort(handshake.cause());
        }
    }

    /** Reports that all handshakes are complete. */
    final void onReady() {
        isConnected = true;
        owner.onConnected();
    }

    final void offerSlot() {
        if (!isRetired) {
            owner.onFreeSlot(this);
        }
    }

    /** Takes no further request, so that the owner may replace this connection. */
    final void retire() {
        if (!isRetired) {
            isRetired = true;
            owner.onRetired(this);
        }
    }

    final boolean isRetired() {
        return isRetired;
    }

    final boolean hasFailed() {
        return !failure.isEmpty();
    }

    /** Returns the reason of {@link #abort}; empty without one. */
    final String failure() {
        return failure;
    }

    /** Returns the exception that aborted the connection, if one did. */
    final Optional<Throwable> error() {
        return Optional.ofNullable(error);
    }

    private void abort(final Throwable cause) {
        if (!hasFailed()) {
            error = cause;
        }
        abort(describe(cause));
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
        owner.onReadComplete();
    }

    @Override
    public final void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        abort(cause);
    }

    /** Ends the requests. This is a channel's last event, even if it never became active. */
    @Override
    public final void channelUnregistered(final ChannelHandlerContext context) {
        retire();
        if (!isConnected) {
            exchanges().forEach(owner::onUnprocessed); // HTTP/2 sends its first request before the server's preface
            owner.onConnectFailed("cannot connect: " + (hasFailed() ? failure : "closed by the server"));
            owner.onClosed(this);
            return;
        }
        for (final E exchange : exchanges()) {
            // A socket that is closed with an unread request sends a reset.
            if (mayRetryAfterClose() && (!hasFailed() || error instanceof IOException)) {
                owner.onUnanswered(exchange);
            } else if (hasFailed()) {
                owner.onFailure(exchange, failure);
            } else {
                owner.onFailure(exchange, exchange.hasStatus() ? "truncated response" : CLOSED);
            }
        }
        owner.onClosed(this);
    }

    /** Names the kind of an error. A decoder's message is omitted: it can quote the response, and that can quote a secret. */
    private String describe(final Throwable thrown) {
        if (isConnected) {
            return thrown instanceof IOException ? "connection reset" : MALFORMED;
        }
        Throwable cause = thrown;
        boolean isAboutCertificate = false;
        while (cause.getCause() != null) {
            cause = cause.getCause();
            isAboutCertificate |= cause instanceof CertificateException;
        }
        if (isAboutCertificate) {
            return "the certificate is rejected (" + cause.getMessage() + "); --ca-file names the CAs to trust";
        }
        if (cause instanceof NotSslRecordException) {
            return "the server does not speak TLS: use http:// or grpc://";
        }
        return Objects.requireNonNullElse(cause.getMessage(), "closed by the server")
                .replaceFirst("^\\w+\\(\\.\\.\\) failed[^:]*: ", "");
    }

    /** Counts the received bytes, before TLS and the codec. */
    private final class SocketObserver extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            owner.onReceived(((ByteBuf) message).readableBytes());
            context.fireChannelRead(message);
        }
    }
}
