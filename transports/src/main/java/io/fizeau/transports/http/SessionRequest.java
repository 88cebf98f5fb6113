package io.fizeau.transports.http;

import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.CONFLICT_409;
import static org.eclipse.jetty.http.HttpStatus.PAYLOAD_TOO_LARGE_413;

import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * One request of a session: reads the body, delivers its messages, and responds with the session's outgoing messages.
 * If the handler asks for redelivery, delivery is retried every millisecond until the message is consumed, outgoing
 * messages are pending, or a heartbeat response is due.
 */
final class SessionRequest extends TimedRequest {
    private static final long RETRY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final HttpServerSession session;

    SessionRequest(
            final HttpRequestHandler requestHandler,
            final HttpServerSession session,
            final Request request,
            final Response response,
            final Callback callback) {
        super(requestHandler, request, response, callback, session.in());
        this.session = session;
    }

    void start() {
        if (!session.beginRequest()) {
            reject(CONFLICT_409, "concurrent requests on one session");
            return;
        }
        // While messages are unconsumed, only an empty body is allowed.
        final int limitBytes = in.available() > 0 ? 0 : requestHandler.options.maxBodyBytes();
        if (request.getLength() > limitBytes) {
            reject(PAYLOAD_TOO_LARGE_413, bodyTooLongMessage());
        } else {
            readBody(limitBytes);
        }
    }

    /** Rejects the request and also closes the session, because the peer violated the protocol. */
    @Override
    void reject(final int status, final String reason) {
        session.closeWith(CloseReason.PROTOCOL_ERROR);
        super.reject(status, reason);
    }

    @Override
    void onBody() {
        tryDeliver(System.nanoTime() + requestHandler.options.heartbeatIntervalNs());
    }

    private void tryDeliver(final long deadlineNs) {
        final int status = session.deliver();
        if (status > 0) {
            respondInOrder(status);
        } else if (status < 0) {
            reject(
                    BAD_REQUEST_400,
                    "the request body is not a sequence of frames of at most maxMessage="
                            + requestHandler.options.maxMessageBytes() + " bytes");
        } else if (System.nanoTime() - deadlineNs < 0) {
            requestHandler.schedule(RETRY_INTERVAL_NS, () -> tryDeliver(deadlineNs));
        } else {
            respondInOrder(HttpSessionProtocol.NOT_CONSUMED);
        }
    }

    @Override
    String bodyTooLongMessage() {
        return "the request body exceeds " + requestHandler.options.maxBodyBytes()
                + " bytes, or is not empty while earlier messages are unconsumed";
    }

    @Override
    void onReadFailure(final Throwable cause) {
        session.closeWith(isTimedOut() ? CloseReason.PROTOCOL_ERROR : CloseReason.PEER_LOST);
        callback.failed(cause);
    }

    /**
     * Responds after the previous response has been written, so that at most one response is in flight to a peer that
     * does not read.
     */
    private void respondInOrder(final int status) {
        session.afterResponseWritten(() -> write(status));
    }

    private void write(final int status) {
        if (session.closeReason() == CloseReason.PEER_LOST) {
            callback.failed(new IOException("the session's previous response could not be written"));
            return;
        }
        final ByteBuffer responseBody = session.endRequest();
        respond(
                status,
                responseBody,
                Callback.from(
                        () -> {
                            session.onResponseWritten(responseBody);
                            callback.succeeded();
                        },
                        failure -> {
                            session.closeWith(CloseReason.PEER_LOST);
                            session.onResponseWritten(responseBody);
                            callback.failed(failure);
                        }));
    }
}
