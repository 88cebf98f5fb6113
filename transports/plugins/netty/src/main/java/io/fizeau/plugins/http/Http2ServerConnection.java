package io.fizeau.plugins.http;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.plugins.loop.ChannelListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.List;
import java.util.Objects;

/**
 * The server side of an HTTP/2 connection. It applies back pressure by withholding window updates. It never stops reading,
 * because its responses may wait for the client's window updates.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write of the headers also fails the data
final class Http2ServerConnection extends HttpServerConnection {

    private final Http2Connection connection = new DefaultHttp2Connection(true);
    private final Http2ConnectionHandler codec;
    private final int windowBytes; // of each stream, and of the connection
    private boolean hasSettings;

    Http2ServerConnection(
            final HttpNode node,
            final Channel channel,
            final ChannelListener listener,
            final ConnectionHandler handler) {
        super(node, channel, listener, handler);
        this.windowBytes = node.options.get(Http2Transport.WINDOW);
        final Events events = new Events();
        connection.addListener(events);
        this.codec = new Http2ConnectionHandlerBuilder()
                .connection(connection)
                .initialSettings(new Http2Settings()
                        .initialWindowSize(windowBytes)
                        .maxConcurrentStreams(HttpNode.MAX_STREAMS)
                        .maxHeaderListSize(maxHeaderBytes))
                .frameListener(events)
                .gracefulShutdownTimeoutMillis(0)
                .build();
    }

    @Override
    List<ChannelHandler> newCodec() {
        return List.of(codec);
    }

    @Override
    ChannelFuture writeResponse(final int streamId, final HttpResponseStatus status, final ByteBuf content) {
        final ChannelHandlerContext context = channel.pipeline().context(codec);
        final Http2Headers headers = new DefaultHttp2Headers().status(status.codeAsText());
        if (status.codeClass() != HttpStatusClass.SUCCESS) {
            headers.set(HttpHeaderNames.ALLOW, HttpMethod.POST.asciiName());
        }
        if (!content.isReadable()) {
            content.release();
            return codec.encoder().writeHeaders(context, streamId, headers, 0, true, context.newPromise());
        }
        codec.encoder().writeHeaders(context, streamId, headers, 0, false, context.newPromise());
        return codec.encoder().writeData(context, streamId, content, 0, true, context.newPromise());
    }

    @Override
    boolean isDecoding() {
        return !hasSettings;
    }

    @Override
    void onPauseChanged() {
        if (isPaused()) {
            return;
        }
        final Http2LocalFlowController windows = connection.local().flowController();
        try {
            connection.forEachActiveStream(stream -> {
                windows.consumeBytes(stream, windows.unconsumedBytes(stream));
                return true;
            });
            channel.flush();
        } catch (final Http2Exception e) {
            lifecycle.fail(e);
        }
    }

    /** The frames and the state changes of the connection. */
    private final class Events extends Http2EventAdapter {
        @Override
        public void onSettingsRead(final ChannelHandlerContext context, final Http2Settings settings)
                throws Http2Exception {
            if (!hasSettings) {
                hasSettings = true;
                connection
                        .local()
                        .flowController()
                        .incrementWindowSize(
                                connection.connectionStream(), windowBytes - Http2CodecUtil.DEFAULT_WINDOW_SIZE);
            }
        }

        @Override
        public void onHeadersRead(
                final ChannelHandlerContext context,
                final int streamId,
                final Http2Headers fields,
                final int streamDependency,
                final short weight,
                final boolean isExclusive,
                final int padding,
                final boolean isLast) {
            onHead(
                    streamId,
                    Objects.requireNonNullElse(fields.method(), ""),
                    fields.getLong(HttpHeaderNames.CONTENT_LENGTH, 0));
            onContent(streamId, Unpooled.EMPTY_BUFFER, isLast);
        }

        @Override
        public int onDataRead(
                final ChannelHandlerContext context,
                final int streamId,
                final ByteBuf data,
                final int padding,
                final boolean isLast) {
            onContent(streamId, data, isLast);
            return isPaused() ? 0 : data.readableBytes() + padding;
        }

        @Override
        public void onRstStreamRead(final ChannelHandlerContext context, final int streamId, final long errorCode) {
            close(CloseReason.PEER_LOST);
        }

        @Override
        public void onStreamClosed(final Http2Stream stream) {
            if (stream.isResetSent() && channel.isActive()) {
                reject("its request is malformed, or its header exceeds maxHeader=" + maxHeaderBytes + " bytes");
            }
        }

        @Override
        public void onGoAwaySent(final int lastStreamId, final long errorCode, final ByteBuf debugData) {
            if (errorCode != Http2Error.NO_ERROR.code() && channel.isActive()) {
                reject(
                        hasSettings
                                ? "it violated HTTP/2 (" + Http2Error.valueOf(errorCode) + ')'
                                : "it did not begin with the preface of HTTP/2");
            }
        }
    }
}
