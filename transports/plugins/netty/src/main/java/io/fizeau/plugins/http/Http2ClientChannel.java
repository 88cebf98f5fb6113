package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DelegatingDecompressorFrameListener;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.List;
import java.util.Objects;

/** An HTTP/2 connection. Its first request follows the preface at once (RFC 9113, 3.4). Others wait for the server's SETTINGS. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes its stream
final class Http2ClientChannel<E extends Exchange> extends ClientChannel<E> {

    private final Http2Connection connection = new DefaultHttp2Connection(false);
    private final IntObjectMap<E> exchangesByStream = new IntObjectHashMap<>();
    private final Http2ConnectionHandler codec;
    private final Http2Headers headers;
    private final int windowBytes;
    private int offeredSlots; // written by the event loop, as is hasSettings
    private boolean hasSettings;

    /** Creates a channel with a flow control window of at least 64 KiB, for each response and for all together. */
    Http2ClientChannel(
            final ClientOwner<E> owner, final ClientConfig config, final Channel channel, final int windowBytes) {
        super(owner, config, channel);
        this.windowBytes = windowBytes;
        final Events events = new Events();
        connection.addListener(events);
        this.codec = new Http2ConnectionHandlerBuilder()
                .connection(connection)
                .initialSettings(new Http2Settings()
                        .pushEnabled(false)
                        .initialWindowSize(windowBytes)
                        .maxHeaderListSize(MAX_HEADER_BYTES))
                .frameListener(
                        config.decompresses() ? new DelegatingDecompressorFrameListener(connection, events, 0) : events)
                .gracefulShutdownTimeoutMillis(0)
                // This builder applies a server's limit of 200 resets, which a server that refuses streams would reach.
                .decoderEnforceMaxRstFramesPerWindow(0, 0)
                .encoderEnforceMaxRstFramesPerWindow(0, 0)
                .build();
        this.headers = new DefaultHttp2Headers()
                .method(config.head().method().asciiName())
                .scheme(config.isSecure() ? "https" : "http")
                .authority(config.head().headers().get(HttpHeaderNames.HOST))
                .path(config.head().uri());
        HttpConversionUtil.toHttp2Headers(config.head().headers(), headers);
    }

    @Override
    List<ChannelHandler> newCodec() {
        return List.of(codec);
    }

    @Override
    void onEstablished() {
        channel.flush(); // the connection preface
        // A task, because Netty reports a connect before the codec has seen it.
        channel.eventLoop().execute(() -> {
            offerSlots();
            owner.onReadComplete();
        });
    }

    @Override
    ChannelFuture write(final E exchange, final ByteBuf body) {
        offeredSlots--;
        if (!connection.local().canOpenStream()) { // the server has lowered its limit
            body.release();
            owner.onUnprocessed(exchange);
            return channel.newSucceededFuture();
        }
        final ChannelHandlerContext context = channel.pipeline().context(codec);
        final int streamId = connection.local().incrementAndGetNextStreamId();
        exchangesByStream.put(streamId, exchange);
        if (!body.isReadable()) {
            body.release();
            return codec.encoder().writeHeaders(context, streamId, headers, 0, true, context.newPromise());
        }
        codec.encoder().writeHeaders(context, streamId, headers, 0, false, context.newPromise());
        return codec.encoder().writeData(context, streamId, body, 0, true, context.newPromise());
    }

    @Override
    List<E> exchanges() {
        return List.copyOf(exchangesByStream.values());
    }

    /** An orderly close begins with GOAWAY, which names the requests to send again. */
    @Override
    boolean mayRetryAfterClose() {
        return false;
    }

    private void offerSlots() {
        while (offeredSlots + connection.numActiveStreams()
                < Math.min(
                        hasSettings ? config.maxStreams() : 1,
                        connection.local().maxActiveStreams())) {
            offeredSlots++;
            offerSlot();
        }
    }

    /** The other responses may state the length of a content that they do not have (RFC 9113, 8.1.1). */
    private boolean mayHaveContent(final E exchange) {
        return !config.head().method().equals(HttpMethod.HEAD)
                && exchange.hasStatus()
                && exchange.status() != HttpResponseStatus.NO_CONTENT.code()
                && exchange.status() != HttpResponseStatus.NOT_MODIFIED.code();
    }

    private void closeIfDrained() {
        if (isRetired() && exchangesByStream.isEmpty()) {
            channel.eventLoop().execute(this::close);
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
                onReady();
            }
            offerSlots();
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
                final boolean isLast)
                throws Http2Exception {
            final E exchange = exchangesByStream.get(streamId);
            if (exchange != null && !exchange.hasStatus()) {
                exchange.onStatus(
                        HttpConversionUtil.parseStatus(fields.status()).code());
                // Netty checks the length only if some content arrives, because it does not know the request's method.
                exchange.setAwaitsContent(
                        mayHaveContent(exchange) && fields.getLong(HttpHeaderNames.CONTENT_LENGTH, 0) > 0);
                if (exchange.isRedirect()) {
                    exchange.onRedirect(fields.get(HttpHeaderNames.LOCATION, "").toString());
                }
                if (GrpcCall.isGrpc(fields.get(HttpHeaderNames.CONTENT_TYPE, ""))) {
                    exchange.onGrpcResponse();
                }
            }
            final CharSequence grpcStatus = fields.get(GrpcCall.STATUS);
            if (exchange != null && grpcStatus != null) {
                exchange.onGrpcStatus(grpcStatus);
            }
            onDataRead(context, streamId, Unpooled.EMPTY_BUFFER, 0, isLast);
        }

        @Override
        public int onDataRead(
                final ChannelHandlerContext context,
                final int streamId,
                final ByteBuf data,
                final int padding,
                final boolean isLast) {
            final E exchange = isLast ? exchangesByStream.remove(streamId) : exchangesByStream.get(streamId);
            if (exchange != null) {
                exchange.setAwaitsContent(exchange.awaitsContent() && !data.isReadable());
                exchange.onContent(data);
                if (isLast && exchange.awaitsContent()) {
                    owner.onFailure(exchange, MALFORMED + " with a content-length but no content");
                } else if (isLast) {
                    owner.onResponse(exchange);
                }
            }
            return data.readableBytes() + padding;
        }

        @Override
        public void onRstStreamRead(final ChannelHandlerContext context, final int streamId, final long errorCode) {
            final E exchange = exchangesByStream.remove(streamId);
            if (exchange == null) {
                return;
            }
            if (errorCode == Http2Error.REFUSED_STREAM.code() && !exchange.hasStatus()) {
                owner.onRefused(exchange);
            } else {
                owner.onFailure(exchange, "stream reset with " + errorName(errorCode));
            }
        }

        @Override
        public void onGoAwayReceived(final int lastStreamId, final long errorCode, final ByteBuf debugData) {
            if (errorCode != Http2Error.NO_ERROR.code()) {
                abort("GOAWAY with " + errorName(errorCode));
                return;
            }
            retire();
            for (final int streamId : List.copyOf(exchangesByStream.keySet())) {
                if (streamId > lastStreamId) { // not processed, whatever the method (RFC 9113, 8.7)
                    owner.onUnprocessed(exchangesByStream.remove(streamId));
                }
            }
            closeIfDrained();
        }

        @Override
        public void onGoAwaySent(final int lastStreamId, final long errorCode, final ByteBuf debugData) {
            if (errorCode != Http2Error.NO_ERROR.code() && channel.isActive()) {
                abort(hasSettings ? MALFORMED : "the server does not speak HTTP/2");
            }
        }

        @Override
        public void onStreamClosed(final Http2Stream stream) {
            if (channel.isActive() && !hasFailed()) {
                final E exchange = exchangesByStream.remove(stream.id());
                if (exchange != null) { // the codec has reset the stream
                    owner.onFailure(exchange, MALFORMED);
                }
                offerSlots();
                closeIfDrained();
            }
        }

        private static String errorName(final long code) {
            return Objects.toString(Http2Error.valueOf(code), "an unknown error");
        }
    }
}
