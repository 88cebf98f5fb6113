package io.fizeau.plugins.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.LoopConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * A client that sends each message as a POST on one channel, and delivers each response when it is complete, or else in
 * request order. A failed request has lost a message, so it closes the connection. Confined to the event loop.
 */
final class HttpClientConnection extends LoopConnection implements ClientOwner<MessageExchange> {
    private final HttpNode node;
    private final ClientChannel<MessageExchange> client;
    private final Queue<MessageExchange> orderedExchanges = new ArrayDeque<>();
    private final UnwrittenBytes unwritten;
    private int inFlightCount;
    private int freeSlots;
    private boolean hasOpened;
    private boolean isConnected; // HTTP/2 opens before the server has answered its preface
    private boolean isRetired;
    private boolean isPaused;

    HttpClientConnection(
            final HttpNode node,
            final Channel channel,
            final HostPort address,
            final boolean isSecure,
            final ConnectionHandler handler) {
        super(node, address, handler, false);
        this.node = node;
        this.unwritten = new UnwrittenBytes(node);
        final HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/");
        head.headers().set(HttpHeaderNames.HOST, address.text());
        final String http1Head = "POST / HTTP/1.1\r\nHost: " + address.text() + "\r\nContent-Length: ";
        final ClientConfig config = new ClientConfig(
                head,
                bodyBytes -> ByteBufUtil.writeAscii(channel.alloc(), http1Head + bodyBytes + "\r\n\r\n"),
                isSecure,
                HttpNode.MAX_STREAMS,
                false);
        this.client = node.transport.isHttp2
                ? new Http2ClientChannel<>(this, config, channel, node.options.get(Http2Transport.WINDOW))
                : new Http1ClientChannel<>(this, config, channel);
    }

    /** Starts to connect. */
    void start(final InetSocketAddress address, final Optional<SslHandler> tls) {
        client.connect(driver.eventLoop(), address, tls);
        final Future<?> unused = driver.eventLoop()
                .schedule(this::onConnectTimeout, node.settings().connectTimeoutMs(), TimeUnit.MILLISECONDS);
    }

    private void onConnectTimeout() {
        if (!isConnected) {
            dispatchClose(CloseReason.UNREACHABLE);
        }
    }

    @Override
    protected SendStatus writability() {
        if (isRetired) {
            return SendStatus.CLOSED;
        }
        return freeSlots == 0 || isPaused || unwritten.isFull() ? SendStatus.BACK_PRESSURED : SendStatus.ACCEPTED;
    }

    @Override
    protected void append(final DirectBuffer buffer, final int offset, final int length) {
        final MessageExchange exchange = new MessageExchange(client, maxMessageBytes());
        final ByteBuf body = copyTo(client.channel.alloc().ioBuffer(length), buffer, offset, length);
        freeSlots--;
        inFlightCount++;
        if (node.isOrdered) {
            orderedExchanges.add(exchange);
        }
        unwritten.add(client.write(exchange, body), length);
    }

    @Override
    protected void transmit() {
        client.channel.flush();
    }

    @Override
    protected SendStatus flushStatus() {
        if (isRetired) {
            return SendStatus.CLOSED;
        }
        return unwritten.isEmpty() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** A response shows that the server's handler has received the message. */
    @Override
    protected SendStatus halfClose() {
        if (inFlightCount == 0) {
            return SendStatus.ACCEPTED;
        }
        return flush() == SendStatus.CLOSED ? SendStatus.CLOSED : SendStatus.BACK_PRESSURED;
    }

    @Override
    protected void closeChannel() {
        client.close();
    }

    /** Only requests cause responses, so it is enough to send no more of them. */
    @Override
    protected void pauseReading() {
        isPaused = true;
    }

    @Override
    protected void resumeReading() {
        isPaused = false;
    }

    @Override
    public void onFreeSlot(final ClientChannel<MessageExchange> channel) {
        freeSlots++;
        if (!hasOpened) {
            hasOpened = true;
            dispatchOpen();
        }
    }

    @Override
    public void onConnected() {
        isConnected = true;
    }

    @Override
    public void onRetired(final ClientChannel<MessageExchange> channel) {
        isRetired = true;
    }

    @Override
    public void onResponse(final MessageExchange exchange) {
        exchange.onComplete();
        if (node.isOrdered) {
            while (!orderedExchanges.isEmpty() && orderedExchanges.element().hasSucceeded()) {
                deliver(orderedExchanges.remove());
            }
        } else if (exchange.hasSucceeded()) {
            deliver(exchange);
        }
    }

    private void deliver(final MessageExchange exchange) {
        inFlightCount--;
        if (exchange.status() == HttpResponseStatus.OK.code()) {
            dispatchReadable(exchange.content);
        }
    }

    @Override
    public void onFailure(final MessageExchange exchange, final String failure) {
        client.close();
    }

    @Override
    public void onUnprocessed(final MessageExchange exchange) {
        client.close();
    }

    @Override
    public void onRefused(final MessageExchange exchange) {
        client.close();
    }

    @Override
    public void onUnanswered(final MessageExchange exchange) {
        client.close();
    }

    @Override
    public void onUnsolicitedResponse() {
        client.abort(ClientChannel.MALFORMED);
    }

    @Override
    public void onClosed(final ClientChannel<MessageExchange> channel) {
        final Optional<String> tlsFailure = client.error().flatMap(HttpNode::tlsFailure);
        final boolean isIoError = client.error().orElse(null) instanceof IOException;
        if (!lifecycle.isClosed() && (tlsFailure.isPresent() || (client.hasFailed() && !isIoError))) {
            node.reportRejection(RecoveryAction.FAIL_BENCHMARK, remoteAddress(), tlsFailure.orElse(client.failure()));
            dispatchClose(CloseReason.PROTOCOL_ERROR);
        } else if (isConnected) {
            dispatchClose(isIoError || inFlightCount > 0 ? CloseReason.PEER_LOST : CloseReason.PEER_CLOSED);
        } else {
            dispatchClose(CloseReason.UNREACHABLE);
        }
    }
}
