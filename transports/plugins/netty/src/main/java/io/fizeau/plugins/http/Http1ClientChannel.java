package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A persistent HTTP/1.1 connection, without pipelining. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write reaches exceptionCaught
final class Http1ClientChannel<E extends Exchange> extends ClientChannel<E> {
    // Written by the event loop.
    private @Nullable E exchange;
    private boolean isKeptAlive;
    private boolean hasResponseBytes;

    Http1ClientChannel(final ClientOwner<E> owner, final ClientConfig config, final Channel channel) {
        super(owner, config, channel);
    }

    @Override
    List<ChannelHandler> newCodec() {
        final boolean isHead = config.head().method().equals(HttpMethod.HEAD);
        final ChannelHandler decoder =
                new HttpResponseDecoder(new HttpDecoderConfig()
                        .setValidateHeaders(owner.decodesStrictly())
                        .setStrictLineParsing(owner.decodesStrictly())
                        .setMaxHeaderSize(MAX_HEADER_BYTES)
                        .setMaxChunkSize(Integer.MAX_VALUE)) {
                    @Override
                    public void channelRead(final ChannelHandlerContext context, final Object bytes) throws Exception {
                        hasResponseBytes |= ((ByteBuf) bytes).isReadable();
                        super.channelRead(context, bytes);
                    }

                    @Override
                    protected boolean isContentAlwaysEmpty(final HttpMessage message) {
                        return isHead || super.isContentAlwaysEmpty(message);
                    }
                };
        return config.decompresses() ? List.of(decoder, new HttpContentDecompressor(0)) : List.of(decoder);
    }

    @Override
    void onEstablished() {
        onReady();
        offerSlot();
        owner.onReadComplete();
    }

    @Override
    ChannelFuture write(final E next, final ByteBuf body) {
        exchange = next;
        hasResponseBytes = false;
        final ByteBuf head = config.http1Head().apply(body.readableBytes());
        if (!body.isReadable()) {
            body.release();
            return channel.write(head).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }
        channel.write(head, channel.voidPromise());
        return channel.write(body).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    @Override
    List<E> exchanges() {
        return exchange == null ? List.of() : List.of(exchange);
    }

    /** A server may close a persistent connection while the next request is on its way (RFC 9112, 9.3.1). */
    @Override
    boolean mayRetryAfterClose() {
        return isKeptAlive && !hasResponseBytes;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        try {
            if (isRetired()) {
                return;
            }
            if (exchange == null) {
                onUnsolicited(message);
            } else if (message instanceof HttpObject part
                    && part.decoderResult().isSuccess()) {
                onPart(exchange, part);
            } else {
                abort(MALFORMED);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onPart(final E current, final HttpObject part) {
        if (part instanceof HttpResponse response) {
            current.onStatus(response.status().code());
            if (current.isRedirect()) {
                current.onRedirect(response.headers().get(HttpHeaderNames.LOCATION, ""));
            }
            readGrpcStatus(current, response.headers());
            isKeptAlive = HttpUtil.isKeepAlive(response) && HttpUtil.isKeepAlive(config.head());
        }
        if (part instanceof HttpContent content) {
            current.onContent(content.content());
        }
        if (part instanceof LastHttpContent last && current.hasStatus()) {
            readGrpcStatus(current, last.trailingHeaders());
            exchange = null;
            if (isKeptAlive && channel.isActive()) {
                offerSlot();
            } else {
                close();
            }
            owner.onResponse(current);
        }
    }

    /** Gateways and gRPC-Web pass the status on over HTTP/1.1. */
    private static void readGrpcStatus(final Exchange current, final HttpHeaders fields) {
        final String code = fields.get(GrpcCall.STATUS);
        if (code != null) {
            current.onGrpcStatus(code);
        }
    }

    /** Only 408 may come without a request. Any other response could be taken for that of the next one. */
    private void onUnsolicited(final Object message) {
        if (!(message instanceof HttpResponse response
                && response.status().equals(HttpResponseStatus.REQUEST_TIMEOUT))) {
            owner.onUnsolicitedResponse();
        }
        close();
    }
}
