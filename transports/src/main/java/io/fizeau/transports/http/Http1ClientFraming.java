package io.fizeau.transports.http;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.MessageCodec;
import io.fizeau.transports.framing.MessageWriter;
import io.fizeau.transports.framing.StreamFraming;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/** Client-side framing of messages in HTTP/1.1 request and response bodies. One instance per node; thread-safe. */
final class Http1ClientFraming implements StreamFraming {
    private final HttpOptions options;
    private final byte[] preface;

    Http1ClientFraming(final HttpOptions options) {
        this.options = options;
        this.preface = Framing.preface(options.maxMessageBytes());
    }

    @Override
    public MessageCodec newCodec(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final boolean isAccepted) {
        final HttpExchangeState exchange = new HttpExchangeState(options, lifecycle);
        return new MessageCodec(
                new ResponseReader(connection, handler, lifecycle, exchange, options),
                new RequestWriter(exchange, connection.remoteAddress().text(), options, preface));
    }

    @Override
    public long tickIntervalNs() {
        return options.pollIntervalNs();
    }

    /**
     * Encodes messages into request bodies. Messages sent while a request is in flight form the next request. The
     * request head (request line and headers) is written first, with space reserved for the content length.
     */
    private static final class RequestWriter implements MessageWriter {
        private static final int LENGTH_DIGITS = 10;
        private static final byte[] END_OF_HEAD = {'\r', '\n', '\r', '\n'};

        private final HttpExchangeState exchange;
        private final String authority;
        private final HttpOptions options;
        private FrameWriter pendingRequest;
        private FrameWriter inFlightRequest;
        private byte[] head = {};
        private volatile boolean hasPendingMessages; // written by the sending thread
        private volatile boolean isPollDue; // written by the polling and sending threads

        /**
         * Creates a writer that already contains the request to open the session.
         *
         * @param authority the host and port for the {@code Host} header.
         * @param preface the body of the opening request.
         */
        RequestWriter(
                final HttpExchangeState exchange,
                final String authority,
                final HttpOptions options,
                final byte[] preface) {
            this.options = options;
            this.exchange = exchange;
            this.authority = authority;
            final byte[] openHead = head(HttpSessionProtocol.OPEN_BOUND_PATH);
            final int headBytes = head(HttpSessionProtocol.SESSION_PATH_PREFIX
                            + ".".repeat(HttpSessionProtocol.SESSION_ID_BYTES))
                    .length;
            this.pendingRequest = FrameWriter.direct(headBytes + options.maxBodyBytes());
            this.inFlightRequest = FrameWriter.direct(headBytes + options.maxBodyBytes());
            inFlightRequest.appendRaw(openHead);
            inFlightRequest.appendRaw(preface);
            writeContentLength(inFlightRequest, openHead.length);
            exchange.onRequestSent();
        }

        private byte[] head(final String path) {
            return ("POST " + path + " HTTP/1.1\r\nHost: " + authority + "\r\nContent-Length: "
                            + " ".repeat(LENGTH_DIGITS) + "\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public boolean append(final DirectBuffer source, final int offset, final int length) {
            ensureHead();
            if (!isBatchFull(length) && pendingRequest.append(source, offset, length)) {
                hasPendingMessages = true;
                return true;
            }
            return false;
        }

        @Override
        public boolean grow(final int length) {
            ensureHead();
            return !isBatchFull(length) && pendingRequest.grow(length);
        }

        private boolean isBatchFull(final int length) {
            return options.isBatchFull(pendingRequest.unwrittenBytes() - head.length, length);
        }

        @Override
        public boolean isEmpty() {
            return !hasPendingMessages && inFlightRequest.isEmpty();
        }

        @Override
        public int unwrittenBytes() {
            if (inFlightRequest.isEmpty() && needsWrite()) {
                finishRequest();
            }
            return inFlightRequest.unwrittenBytes();
        }

        @Override
        public ByteBuffer unwritten() {
            return inFlightRequest.unwritten();
        }

        @Override
        public boolean onWritten(final int count) {
            return inFlightRequest.onWritten(count);
        }

        @Override
        public boolean hasAcknowledgements() {
            return true;
        }

        @Override
        public boolean isAcknowledged() {
            return isEmpty() && exchange.canSendRequest() && !exchange.requiresEmptyBody();
        }

        @Override
        public void clear() {
            pendingRequest.clear();
            inFlightRequest.clear();
            hasPendingMessages = false;
            isPollDue = false;
        }

        @Override
        public boolean needsWrite() {
            return exchange.canSendRequest() && (hasPendingMessages || isPollDue || exchange.requiresEmptyBody());
        }

        @Override
        public void tick(final long nowNs) {
            if (exchange.checkTimers(nowNs)) {
                isPollDue = true;
            }
        }

        /** Turns the pending messages into a request and marks it as in flight. */
        private void finishRequest() {
            ensureHead();
            isPollDue = false;
            exchange.onRequestSent();
            if (exchange.requiresEmptyBody() || !hasPendingMessages) {
                inFlightRequest.appendRaw(head);
                writeContentLength(inFlightRequest, head.length);
                return;
            }
            final FrameWriter completedRequest = pendingRequest;
            pendingRequest = inFlightRequest;
            inFlightRequest = completedRequest;
            hasPendingMessages = false;
            writeContentLength(inFlightRequest, head.length);
        }

        /** Writes the request head into the pending buffer if the buffer is empty. */
        private void ensureHead() {
            if (head.length == 0) {
                head = head(HttpSessionProtocol.SESSION_PATH_PREFIX
                        + new String(exchange.sessionId(), StandardCharsets.US_ASCII));
            }
            if (pendingRequest.isEmpty()) {
                pendingRequest.appendRaw(head);
            }
        }

        private static void writeContentLength(final FrameWriter request, final int headBytes) {
            final ByteBuffer bytes = request.unwritten();
            int remainingValue = request.unwrittenBytes() - headBytes;
            int index = bytes.position() + headBytes - END_OF_HEAD.length;
            for (int i = 0; i < LENGTH_DIGITS; i++) {
                index--;
                final boolean isDigit = remainingValue > 0 || i == 0;
                bytes.put(index, (byte) (isDigit ? '0' + remainingValue % 10 : ' '));
                remainingValue /= 10;
            }
        }
    }
}
