package io.fizeau.plugins.http;

import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.plugins.loop.ChannelListener;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;

/** The server side of an HTTP/1.1 connection. It applies back pressure through TCP. */
final class Http1ServerConnection extends HttpServerConnection {
    /** HTTP/1.1 receives one request at a time. */
    private static final int STREAM_ID = 0;

    private boolean isDecoding; // from the first byte of a request to its last

    Http1ServerConnection(
            final HttpNode node,
            final Channel channel,
            final ChannelListener listener,
            final ConnectionHandler handler) {
        super(node, channel, listener, handler);
    }

    @Override
    List<ChannelHandler> newCodec() {
        return List.of(
                new Decoder(),
                new HttpResponseEncoder(),
                new HttpServerKeepAliveHandler(),
                new HttpServerExpectContinueHandler(),
                new Parts());
    }

    @Override
    ChannelFuture writeResponse(final int streamId, final HttpResponseStatus status, final ByteBuf content) {
        final FullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, content);
        HttpUtil.setContentLength(response, content.readableBytes());
        if (status.codeClass() != HttpStatusClass.SUCCESS) {
            HttpUtil.setKeepAlive(response, false);
            response.headers().set(HttpHeaderNames.ALLOW, HttpMethod.POST);
        }
        return channel.write(response);
    }

    @Override
    boolean isDecoding() {
        return isDecoding;
    }

    @Override
    void onPauseChanged() {
        channel.config().setAutoRead(!isPaused());
    }

    /** Notices the first byte of a request. Netty's decoder would let a binary protocol wait for the end of a line. */
    private final class Decoder extends HttpRequestDecoder {
        Decoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(maxHeaderBytes)
                    .setMaxHeaderSize(maxHeaderBytes)
                    .setMaxChunkSize(Integer.MAX_VALUE));
        }

        @Override
        protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
                throws Exception {
            final byte first = in.getByte(in.readerIndex());
            if (!isDecoding && !Character.isWhitespace(first) && (first < 'A' || first > 'z')) {
                in.skipBytes(in.readableBytes());
                reject(STREAM_ID, HttpResponseStatus.BAD_REQUEST, "it does not speak HTTP/1.1");
            } else {
                isDecoding |= !Character.isWhitespace(first);
                super.decode(context, in, out);
            }
        }
    }

    /** The decoded parts of the requests. */
    private final class Parts extends SimpleChannelInboundHandler<HttpObject> {
        @Override
        protected void channelRead0(final ChannelHandlerContext context, final HttpObject part) {
            if (part.decoderResult().isFailure()) {
                onMalformed(part.decoderResult().cause());
                return;
            }
            if (part instanceof HttpRequest request) {
                onHead(STREAM_ID, request.method().asciiName(), HttpUtil.getContentLength(request, 0L));
            }
            if (part instanceof HttpContent content) {
                isDecoding = !(part instanceof LastHttpContent);
                onContent(STREAM_ID, content.content(), !isDecoding);
            }
        }

        private void onMalformed(final Throwable cause) {
            if (cause instanceof TooLongFrameException) {
                reject(
                        STREAM_ID,
                        HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                        "its header exceeds maxHeader=" + maxHeaderBytes + " bytes");
            } else if (channel.isActive()) { // otherwise a close has truncated the request
                reject(STREAM_ID, HttpResponseStatus.BAD_REQUEST, "its request is malformed");
            }
        }
    }
}
