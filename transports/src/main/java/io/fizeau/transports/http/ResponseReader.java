package io.fizeau.transports.http;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.MessageReader;
import io.fizeau.transports.framing.PrefaceStatus;
import io.fizeau.transports.framing.ReadResult;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Decodes messages from response bodies without copying, and allows the next request once a response is consumed. */
final class ResponseReader implements MessageReader {
    private final Connection connection;
    private final ConnectionHandler handler;
    private final ConnectionLifecycle lifecycle;
    private final HttpExchangeState exchange;
    private final int maxMessageBytes;
    private final int maxBodyBytes;
    private final ResponseHead head;
    private boolean isAwaitingPreface = true;
    private boolean isInBody;
    private int remainingBodyBytes;
    private int responseMessageCount;
    private ReadResult lastResult = ReadResult.INCOMPLETE;

    ResponseReader(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final HttpExchangeState exchange,
            final HttpOptions options) {
        this.connection = connection;
        this.handler = handler;
        this.lifecycle = lifecycle;
        this.exchange = exchange;
        this.maxMessageBytes = options.maxMessageBytes();
        this.maxBodyBytes = options.maxBodyBytes() + HttpSessionProtocol.SESSION_ID_BYTES;
        this.head = new ResponseHead(options.maxHeaderBytes());
    }

    @Override
    public boolean isAwaitingPreface() {
        return isAwaitingPreface;
    }

    /** Reads the response to the opening request, whose body starts with the session ID. */
    @Override
    public PrefaceStatus readPreface(final ReceiveBuffer in) {
        if (!isInBody) {
            switch (head.parse(in)) {
                case INCOMPLETE -> {
                    return PrefaceStatus.INCOMPLETE;
                }
                case INVALID -> {
                    return PrefaceStatus.INVALID;
                }
                case COMPLETE -> isInBody = true;
            }
            if (head.status() == HttpSessionProtocol.SERVICE_UNAVAILABLE) {
                lifecycle.close(CloseReason.UNREACHABLE);
                return PrefaceStatus.INCOMPLETE;
            }
            if (head.status() != HttpSessionProtocol.CREATED
                    || head.bodyBytes() < HttpSessionProtocol.SESSION_ID_BYTES
                    || head.bodyBytes() > maxBodyBytes) {
                return PrefaceStatus.INVALID;
            }
        }
        if (in.available() < HttpSessionProtocol.SESSION_ID_BYTES) {
            return PrefaceStatus.INCOMPLETE;
        }
        final byte[] sessionId = new byte[HttpSessionProtocol.SESSION_ID_BYTES];
        in.read(sessionId);
        exchange.onSessionOpened(sessionId);
        isAwaitingPreface = false;
        remainingBodyBytes = head.bodyBytes() - HttpSessionProtocol.SESSION_ID_BYTES;
        if (remainingBodyBytes == 0) {
            completeResponse();
        }
        return PrefaceStatus.VALID;
    }

    @Override
    public int deliver(final ReceiveBuffer in, final int limit) {
        int count = 0;
        lastResult = ReadResult.LIMIT_REACHED;
        while (count < limit) {
            if (!isInBody && !readHead(in)) {
                break;
            }
            if (remainingBodyBytes == 0) {
                if (!completeResponse()) {
                    break;
                }
                continue;
            }
            if (!deliverOne(in)) {
                break;
            }
            count++;
            responseMessageCount++;
            if (remainingBodyBytes == 0) {
                completeResponse();
            }
            if (!lifecycle.isOpen()) {
                lastResult = ReadResult.CLOSED;
                break;
            }
        }
        return count;
    }

    /** Reads the head of the next response. Returns false if it is incomplete, invalid or ends the session. */
    private boolean readHead(final ReceiveBuffer in) {
        if (in.available() == 0) {
            lastResult = ReadResult.INCOMPLETE;
            return false;
        }
        final ResponseHead.ParseResult parseResult =
                exchange.canSendRequest() ? ResponseHead.ParseResult.INVALID : head.parse(in);
        if (parseResult != ResponseHead.ParseResult.COMPLETE) {
            lastResult =
                    parseResult == ResponseHead.ParseResult.INCOMPLETE ? ReadResult.INCOMPLETE : ReadResult.MALFORMED;
            return false;
        }
        switch (head.status()) {
            case HttpSessionProtocol.OK, HttpSessionProtocol.NOT_CONSUMED, HttpSessionProtocol.GONE -> {
                isInBody = true;
                remainingBodyBytes = head.bodyBytes();
                responseMessageCount = 0;
            }
            case HttpSessionProtocol.NOT_FOUND, HttpSessionProtocol.SERVICE_UNAVAILABLE -> {
                lifecycle.close(CloseReason.PEER_LOST);
                lastResult = ReadResult.CLOSED;
            }
            default -> lastResult = ReadResult.MALFORMED;
        }
        if (isInBody && remainingBodyBytes > maxBodyBytes) {
            lastResult = ReadResult.MALFORMED;
            isInBody = false;
        }
        return isInBody;
    }

    private boolean deliverOne(final ReceiveBuffer in) {
        final int available = Math.min(in.available(), remainingBodyBytes);
        if (available < Framing.HEADER_BYTES) {
            lastResult = remainingBodyBytes < Framing.HEADER_BYTES ? ReadResult.MALFORMED : ReadResult.INCOMPLETE;
            return false;
        }
        final int length = in.view().getInt(in.position(), ByteOrder.LITTLE_ENDIAN);
        if (length < 0 || length > maxMessageBytes || length > remainingBodyBytes - Framing.HEADER_BYTES) {
            lastResult = ReadResult.MALFORMED;
            return false;
        }
        if (length > available - Framing.HEADER_BYTES) {
            lastResult = ReadResult.INCOMPLETE;
            return false;
        }
        if (handler.onMessage(connection, in.view(), in.position() + Framing.HEADER_BYTES, length)
                != Delivery.CONSUMED) {
            lastResult = ReadResult.RETRY;
            return false;
        }
        in.skip(Framing.HEADER_BYTES + length);
        remainingBodyBytes -= Framing.HEADER_BYTES + length;
        return true;
    }

    /** Completes the response. Returns false if the response closed the session. */
    private boolean completeResponse() {
        isInBody = false;
        if (head.status() == HttpSessionProtocol.GONE) {
            lifecycle.close(CloseReason.PEER_CLOSED);
            lastResult = ReadResult.CLOSED;
            return false;
        }
        exchange.onResponseConsumed(head.status() != HttpSessionProtocol.NOT_CONSUMED, responseMessageCount > 0);
        return true;
    }

    @Override
    public ReadResult lastResult() {
        return lastResult;
    }

    @Override
    public int requiredBytes(final ReceiveBuffer in) {
        if (!isInBody || isAwaitingPreface || in.available() < Framing.HEADER_BYTES) {
            return in.available() + 1;
        }
        return Framing.HEADER_BYTES + in.view().getInt(in.position(), ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Parses the status and content length of a response head (status line and headers). Supports only what Fizeau's
     * server sends: {@code Content-Length} without chunked encoding. Not thread-safe.
     */
    private static final class ResponseHead {
        private static final byte[] VERSION = "HTTP/1.1 ".getBytes(StandardCharsets.US_ASCII);
        private static final byte[] CONTENT_LENGTH = "content-length:".getBytes(StandardCharsets.US_ASCII);
        private static final byte[] TRANSFER_ENCODING = "transfer-encoding:".getBytes(StandardCharsets.US_ASCII);
        private static final int STATUS_DIGITS = 3;
        private static final int NO_NUMBER = -1;
        private static final int LOWER_CASE_OFFSET = 0x20;

        private final int maxHeadBytes;
        private int status;
        private int bodyBytes;

        /** The result of parsing a response head. */
        enum ParseResult {
            /** More bytes are needed. */
            INCOMPLETE,
            /** The head was parsed and consumed. */
            COMPLETE,
            /** The head is malformed or too long. */
            INVALID
        }

        ResponseHead(final int maxHeadBytes) {
            this.maxHeadBytes = maxHeadBytes;
        }

        int status() {
            return status;
        }

        int bodyBytes() {
            return bodyBytes;
        }

        ParseResult parse(final ReceiveBuffer in) {
            final int comparedBytes = Math.min(in.available(), VERSION.length);
            for (int i = 0; i < comparedBytes; i++) {
                if (in.peek(i) != VERSION[i]) {
                    return ParseResult.INVALID;
                }
            }
            final int length = headBytes(in);
            if (length == 0) {
                return in.available() < maxHeadBytes ? ParseResult.INCOMPLETE : ParseResult.INVALID;
            }
            status = length < VERSION.length + STATUS_DIGITS
                    ? NO_NUMBER
                    : parseDecimal(in, VERSION.length, VERSION.length + STATUS_DIGITS);
            bodyBytes = NO_NUMBER;
            final boolean isValid = status > 0 && readFields(in, length) && bodyBytes >= 0;
            in.skip(length);
            return isValid ? ParseResult.COMPLETE : ParseResult.INVALID;
        }

        /** Returns the length of the head including the empty line, or 0 if it is incomplete. */
        private int headBytes(final ReceiveBuffer in) {
            final int end = Math.min(in.available(), maxHeadBytes);
            for (int i = 3; i < end; i++) {
                if (in.peek(i) == '\n' && in.peek(i - 1) == '\r' && in.peek(i - 2) == '\n' && in.peek(i - 3) == '\r') {
                    return i + 1;
                }
            }
            return 0;
        }

        private boolean readFields(final ReceiveBuffer in, final int length) {
            int start = VERSION.length;
            while (true) {
                while (start < length && in.peek(start) != '\n') {
                    start++;
                }
                start++;
                if (start >= length - 2) {
                    return true;
                }
                if (startsWith(in, start, length, TRANSFER_ENCODING)) {
                    return false;
                }
                if (startsWith(in, start, length, CONTENT_LENGTH)) {
                    int end = start;
                    while (in.peek(end) != '\r') {
                        end++;
                    }
                    bodyBytes = parseDecimal(in, start + CONTENT_LENGTH.length, end);
                }
            }
        }

        private static boolean startsWith(
                final ReceiveBuffer in, final int start, final int length, final byte[] name) {
            if (length - start < name.length) {
                return false;
            }
            for (int i = 0; i < name.length; i++) {
                final int character = in.peek(start + i);
                final int lower = character >= 'A' && character <= 'Z' ? character + LOWER_CASE_OFFSET : character;
                if (lower != name[i]) {
                    return false;
                }
            }
            return true;
        }

        private static int parseDecimal(final ReceiveBuffer in, final int start, final int end) {
            long value = NO_NUMBER;
            for (int i = start; i < end; i++) {
                final int character = in.peek(i);
                if (character == ' ') {
                    continue;
                }
                if (character < '0' || character > '9' || value > Integer.MAX_VALUE) {
                    return NO_NUMBER;
                }
                value = Math.max(0, value) * 10 + character - '0';
            }
            return value > Integer.MAX_VALUE ? NO_NUMBER : (int) value;
        }
    }
}
