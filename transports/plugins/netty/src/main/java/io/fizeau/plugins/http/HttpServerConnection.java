package io.fizeau.plugins.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.Quantity;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.ChannelListener;
import io.fizeau.plugins.loop.RespondingConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayQueue;

/**
 * An accepted HTTP connection. It delivers the content of each POST as one message: when it is complete, or else
 * in the order in which the requests began. An invalid request has lost a message, so it closes the connection. Confined to the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
abstract class HttpServerConnection extends RespondingConnection {
    /** The timeout counts ticks instead of reading the clock, so a suspension of this process does not expire it. */
    private static final int TICKS_PER_TIMEOUT = 4;

    // Estimates for the memory budget.
    private static final int CONNECTION_BYTES = 8 << 10;
    private static final int TLS_CONNECTION_BYTES = 32 << 10;
    private static final int REQUEST_BYTES = 512;

    final Channel channel;
    final int maxHeaderBytes;

    private final HttpNode node;
    private final ChannelListener listener;
    private final long timeoutNs;
    /** The requests that are not yet dispatched, by stream ID and oldest first. */
    private final Map<Integer, Request> receiving = new LinkedHashMap<>();

    private final IntArrayQueue unansweredStreams = new IntArrayQueue();
    private final UnwrittenBytes unwritten;
    private final MemoryAccount memory = new MemoryAccount();
    private long bufferedBytes;
    private long reservedBytes;
    private long reservedResponseBytes;
    private int stalledTicks;
    private boolean isFlushScheduled;
    private boolean isPaused;
    private boolean isClosing;

    HttpServerConnection(
            final HttpNode node,
            final Channel channel,
            final ChannelListener listener,
            final ConnectionHandler handler) {
        super(node, HostPort.of((InetSocketAddress) channel.remoteAddress()), handler);
        this.node = node;
        this.channel = channel;
        this.listener = listener;
        this.maxHeaderBytes = node.options.get(HttpTransport.MAX_HEADER);
        this.timeoutNs = node.options.get(HttpTransport.REQUEST_TIMEOUT).toNanos();
        this.unwritten = new UnwrittenBytes(node);
    }

    /** Returns the handlers of the protocol, which call {@link #onHead} and {@link #onContent}. */
    abstract List<ChannelHandler> newCodec();

    /** Writes a response, without a flush. Takes ownership of the content. */
    abstract ChannelFuture writeResponse(int streamId, HttpResponseStatus status, ByteBuf content);

    /** Returns whether the codec waits for the rest of something that precedes {@link #onHead}. */
    abstract boolean isDecoding();

    /** Applies a change of {@link #isPaused()}. */
    abstract void onPauseChanged();

    /** Sets up the channel's pipeline, if the memory budget admits the connection. */
    final void start(final Optional<SslHandler> tls) {
        try {
            memory.admit(tls.isPresent() ? TLS_CONNECTION_BYTES : CONNECTION_BYTES, 0);
        } catch (final MemoryBudgetExceededException e) {
            reject(String.valueOf(e.getMessage()));
            return;
        }
        tls.ifPresent(channel.pipeline()::addLast);
        newCodec().forEach(channel.pipeline()::addLast);
        channel.pipeline().addLast(new ChannelEvents(tls.isPresent()));
        final long tickNs = timeoutNs / TICKS_PER_TIMEOUT;
        final Future<?> ticks =
                channel.eventLoop().scheduleWithFixedDelay(this::onTick, tickNs, tickNs, TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> {
            ticks.cancel(false);
            memory.close();
        });
    }

    /** Begins a request. The trailers of one that has begun have no effect. */
    final void onHead(final int streamId, final CharSequence method, final long contentLength) {
        if (receiving.containsKey(streamId)) {
            return;
        }
        if (!HttpMethod.POST.asciiName().contentEquals(method)) {
            reject(streamId, HttpResponseStatus.METHOD_NOT_ALLOWED, "a message must be the content of a POST");
        } else if (contentLength > maxMessageBytes()) {
            rejectTooLong(streamId);
        } else if (reserve(streamId, REQUEST_BYTES)) {
            receiving.put(streamId, new Request(streamId, maxMessageBytes()));
        }
    }

    /** Adds a chunk to a request. The caller keeps ownership of the buffer. */
    final void onContent(final int streamId, final ByteBuf chunk, final boolean isLast) {
        final Request request = receiving.get(streamId);
        if (request == null || isClosing) {
            return;
        }
        if (chunk.readableBytes() > request.content.maxWritableBytes()) {
            rejectTooLong(streamId);
        } else if (reserve(streamId, chunk.readableBytes())) {
            request.content.writeBytes(chunk, chunk.readerIndex(), chunk.readableBytes());
            request.isComplete = isLast;
            if (node.isOrdered) {
                while (!receiving.isEmpty() && oldestRequest().isComplete) {
                    dispatch(oldestRequest());
                }
            } else if (isLast) {
                dispatch(request);
            }
        }
    }

    private void dispatch(final Request request) {
        receiving.remove(request.streamId);
        bufferedBytes -= REQUEST_BYTES + request.content.readableBytes();
        stalledTicks = 0;
        unansweredStreams.addInt(request.streamId);
        dispatchReadable(request.content);
    }

    private Request oldestRequest() {
        return receiving.values().iterator().next();
    }

    /** Counts buffered bytes, and rejects the request if their high-water mark exceeds the memory budget. */
    private boolean reserve(final int streamId, final int bytes) {
        bufferedBytes += bytes;
        if (bufferedBytes > reservedBytes) {
            try {
                memory.reserve(2 * (bufferedBytes - reservedBytes), 0); // a buffer grows by doubling
                reservedBytes = bufferedBytes;
            } catch (final MemoryBudgetExceededException e) {
                reject(streamId, HttpResponseStatus.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
            }
        }
        return !isClosing;
    }

    @Override
    protected final boolean canRespond() {
        if (unwritten.isFull()) {
            channel.flush();
        }
        return !unwritten.isFull() && reserveResponses();
    }

    /** Returns whether the memory budget covers the large responses that a further one would overtake. */
    private boolean reserveResponses() {
        final long excessBytes = unwritten.excessBytes();
        if (excessBytes > reservedResponseBytes && !isClosing) {
            try {
                memory.reserve(0, excessBytes - reservedResponseBytes);
                reservedResponseBytes = excessBytes;
            } catch (final MemoryBudgetExceededException e) {
                channel.flush();
                return false;
            }
        }
        return true;
    }

    @Override
    protected final void respond(final DirectBuffer buffer, final int offset, final int length) {
        respond(unansweredStreams.pollInt(), buffer, offset, length);
    }

    @Override
    protected final Responder takeRequest() {
        final int streamId = unansweredStreams.pollInt();
        return (buffer, offset, length) -> respond(streamId, buffer, offset, length);
    }

    private void respond(final int streamId, final DirectBuffer buffer, final int offset, final int length) {
        respond(streamId, HttpResponseStatus.OK, copyTo(channel.alloc().ioBuffer(length), buffer, offset, length));
    }

    /** The responses of one iteration of the event loop share a flush. */
    @Override
    protected final void respondWithoutMessage() {
        respond(unansweredStreams.pollInt(), HttpResponseStatus.NO_CONTENT, Unpooled.EMPTY_BUFFER);
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            channel.eventLoop().execute(() -> {
                isFlushScheduled = false;
                channel.flush();
            });
        }
    }

    private void respond(final int streamId, final HttpResponseStatus status, final ByteBuf content) {
        final int contentBytes = content.readableBytes();
        if (isClosing) {
            content.release();
        } else {
            stalledTicks = 0;
            unwritten.add(writeResponse(streamId, status, content), contentBytes);
        }
    }

    @Override
    protected final void transmit() {
        channel.flush();
    }

    @Override
    protected final SendStatus flushStatus() {
        if (isClosing) {
            return SendStatus.CLOSED;
        }
        return unwritten.isEmpty() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    protected final void closeChannel() {
        isClosing = true;
        channel.flush().close();
    }

    @Override
    protected final void pauseReading() {
        isPaused = true;
        onPauseChanged();
    }

    @Override
    protected final void resumeReading() {
        isPaused = false;
        onPauseChanged();
    }

    final boolean isPaused() {
        return isPaused;
    }

    private void onTick() {
        final boolean awaitsRequest = !isPaused && (isDecoding() || !receiving.isEmpty());
        stalledTicks = awaitsRequest || !unwritten.isEmpty() ? stalledTicks + 1 : 0;
        // Other requests may overtake the oldest one, so their progress must not extend its time.
        final boolean isOverdue = !isPaused && !receiving.isEmpty() && ++oldestRequest().ticks > TICKS_PER_TIMEOUT;
        if (stalledTicks <= TICKS_PER_TIMEOUT && !isOverdue) {
            return;
        }
        final String limit = " within requestTimeout=" + Quantity.DURATION.format(timeoutNs);
        if (!unwritten.isEmpty() && stalledTicks > TICKS_PER_TIMEOUT) {
            reject("it did not read its responses" + limit);
        } else if (receiving.isEmpty()) {
            reject("it did not complete a header" + limit);
        } else {
            reject(
                    oldestRequest().streamId,
                    HttpResponseStatus.REQUEST_TIMEOUT,
                    "it did not complete a request" + limit);
        }
    }

    private void rejectTooLong(final int streamId) {
        reject(
                streamId,
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                "its request exceeds maxMessage=" + maxMessageBytes() + " bytes");
    }

    /** Rejects the peer, and gives it the reason in a response. */
    final void reject(final int streamId, final HttpResponseStatus status, final String reason) {
        if (countRejection(reason + " (" + status + ')')) {
            writeResponse(streamId, status, ByteBufUtil.writeUtf8(channel.alloc(), reason + '\n'));
            close(CloseReason.PROTOCOL_ERROR);
        }
    }

    /** Rejects the peer without a response. The reason must not quote the peer. */
    final void reject(final String reason) {
        if (countRejection(reason)) {
            close(CloseReason.PROTOCOL_ERROR);
        }
    }

    /** Counts and reports a rejection, unless the connection is already closing. */
    private boolean countRejection(final String reason) {
        if (isClosing) {
            return false;
        }
        isClosing = true;
        listener.onRejected();
        node.reportRejection(RecoveryAction.CONTINUE, remoteAddress(), reason);
        return true;
    }

    /** Closes the channel at once. The handler still receives the backlog. */
    final void close(final CloseReason reason) {
        dispatchClose(reason);
        closeChannel();
    }

    /** A request whose content is on the heap, so it needs no release. */
    private static final class Request {
        private final int streamId;
        private final ByteBuf content;
        private boolean isComplete;
        private int ticks; // for which it has been the oldest

        Request(final int streamId, final int maxMessageBytes) {
            this.streamId = streamId;
            this.content = Unpooled.buffer(0, maxMessageBytes);
        }
    }

    /** The last handler of the pipeline. */
    private final class ChannelEvents extends ChannelInboundHandlerAdapter {
        private final boolean isSecure;

        ChannelEvents(final boolean isSecure) {
            this.isSecure = isSecure;
        }

        @Override
        public void channelActive(final ChannelHandlerContext context) {
            if (!isSecure) {
                open();
            }
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    open();
                } else {
                    exceptionCaught(context, handshake.cause());
                }
            }
        }

        private void open() {
            listener.onAccepted();
            dispatchOpen();
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context) {
            close(CloseReason.PEER_CLOSED);
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
            final Optional<String> tlsFailure = HttpNode.tlsFailure(cause);
            if (tlsFailure.isPresent()) {
                reject(tlsFailure.get());
            } else if (cause instanceof IOException) {
                close(CloseReason.PEER_LOST);
            } else {
                lifecycle.fail(cause);
            }
        }
    }
}
