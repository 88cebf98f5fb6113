package io.fizeau.transports.http;

import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505;
import static org.eclipse.jetty.http.HttpStatus.METHOD_NOT_ALLOWED_405;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.PrefaceStatus;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * The Jetty handler that routes session requests and rejects all others. It is declared non-blocking, so Jetty runs it
 * on the selecting thread without a hand-off.
 */
final class HttpRequestHandler extends Handler.Abstract.NonBlocking {
    final HttpOptions options;
    private final HttpSessionRegistry sessions;
    private final HttpConnectionTracker connectionTracker;
    private final HttpRejectionReporter rejections;
    private final ScheduledExecutorService timer;

    /** The requests in flight, tracked for timeouts even after their session has closed. Thread-safe. */
    final Set<TimedRequest> inFlightRequests = ConcurrentHashMap.newKeySet();

    private final byte[] preface;

    HttpRequestHandler(
            final HttpOptions options,
            final HttpSessionRegistry sessions,
            final HttpConnectionTracker connectionTracker,
            final HttpRejectionReporter rejections,
            final ScheduledExecutorService timer) {
        this.options = options;
        this.sessions = sessions;
        this.connectionTracker = connectionTracker;
        this.rejections = rejections;
        this.timer = timer;
        this.preface = Framing.preface(options.maxMessageBytes());
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) {
        final String path = request.getHttpURI().getPath();
        final String method = request.getMethod();
        if (HttpMethod.GET.is(method) && HttpSessionProtocol.ROOT_PATH.equals(path)) {
            onValidRequest(request);
            response.write(true, null, callback);
        } else if (options.isHttp2() && request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            reject(response, callback, HTTP_VERSION_NOT_SUPPORTED_505, "sessions require HTTP/2");
        } else if (path == null || !path.startsWith(HttpSessionProtocol.SESSION_PATH_PREFIX)) {
            reject(response, callback, HttpSessionProtocol.NOT_FOUND, "unknown path");
        } else if (HttpMethod.POST.is(method)) {
            post(path, request, response, callback);
        } else if (HttpMethod.DELETE.is(method)) {
            delete(path, request, response, callback);
        } else {
            reject(response, callback, METHOD_NOT_ALLOWED_405, "sessions support only POST and DELETE");
        }
        return true;
    }

    private void post(final String path, final Request request, final Response response, final Callback callback) {
        final HttpServerSession session =
                sessions.find(path.substring(HttpSessionProtocol.SESSION_PATH_PREFIX.length()));
        if (session != null) {
            onValidRequest(request);
            new SessionRequest(this, session, request, response, callback).start();
        } else if (HttpSessionProtocol.OPEN_BOUND_PATH.equals(path) || HttpSessionProtocol.OPEN_PATH.equals(path)) {
            new OpenSessionRequest(HttpSessionProtocol.OPEN_BOUND_PATH.equals(path), request, response, callback)
                    .readBody(Framing.PREFACE_BYTES);
        } else {
            onUnknownSession(path, request, response, callback);
        }
    }

    private void delete(final String path, final Request request, final Response response, final Callback callback) {
        final HttpServerSession session =
                sessions.find(path.substring(HttpSessionProtocol.SESSION_PATH_PREFIX.length()));
        if (session == null) {
            onUnknownSession(path, request, response, callback);
            return;
        }
        onValidRequest(request);
        session.closeWith(CloseReason.PEER_CLOSED);
        if (!options.isHttp2()) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
        response.write(true, null, callback);
    }

    private void onUnknownSession(
            final String path, final Request request, final Response response, final Callback callback) {
        if (sessions.isRecentlyClosed(path.substring(HttpSessionProtocol.SESSION_PATH_PREFIX.length()))) {
            onValidRequest(request);
            response.setStatus(HttpSessionProtocol.GONE);
            response.write(true, null, callback);
        } else {
            reject(response, callback, HttpSessionProtocol.NOT_FOUND, "unknown session ID");
        }
    }

    private void onValidRequest(final Request request) {
        final HttpConnectionTracker.TrackedHttpConnection trackedConnection = connectionTracker.find(request);
        if (trackedConnection != null) {
            trackedConnection.onValidRequest();
        }
    }

    /**
     * Counts and reports a rejected request and responds with the given status. With HTTP/1.1, also closes the
     * connection.
     */
    void reject(final Response response, final Callback callback, final int status, final String reason) {
        recordRejection(response.getRequest(), reason);
        response.setStatus(status);
        requestConnectionClose(response);
        response.write(true, null, callback);
    }

    /** Handles Jetty's own errors: a request that cannot be parsed or whose handling failed. */
    boolean onError(final Request request, final Response response, final Callback callback) {
        final Object cause = request.getAttribute(ErrorHandler.ERROR_EXCEPTION);
        if (cause instanceof HttpException httpException) {
            recordRejection(request, httpException.getCode() + " " + httpException.getReason());
        } else if (cause instanceof RuntimeException failure) {
            sessions.context.errors().onError(failure);
        }
        requestConnectionClose(response);
        response.write(true, null, callback);
        return true;
    }

    private void recordRejection(final Request request, final String reason) {
        final HttpConnectionTracker.@Nullable TrackedHttpConnection trackedConnection = connectionTracker.find(request);
        if (trackedConnection == null) {
            rejections.report(request.getConnectionMetaData().getRemoteSocketAddress(), reason);
        } else {
            trackedConnection.reject(reason);
        }
    }

    private void requestConnectionClose(final Response response) {
        if (response.getRequest().getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
    }

    /** Runs a task on a Jetty thread after a delay, unless the listener shuts down first. */
    void schedule(final long delayNs, final Runnable task) {
        try {
            // The task reports its own result to the session.
            final var unused =
                    timer.schedule(() -> getServer().getThreadPool().execute(task), delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            return; // the listener has shut down and closed the session
        }
    }

    /**
     * A request that opens a session. Its body is the connection preface; the response holds the session ID and any
     * messages that the handler sent when the session opened.
     */
    private final class OpenSessionRequest extends TimedRequest {
        private final boolean isBound;

        OpenSessionRequest(
                final boolean isBound, final Request request, final Response response, final Callback callback) {
            super(HttpRequestHandler.this, request, response, callback, ReceiveBuffer.onHeap(Framing.PREFACE_BYTES));
            this.isBound = isBound;
        }

        @Override
        void onBody() {
            if (Framing.checkPreface(in, preface) != PrefaceStatus.VALID) {
                reject(
                        BAD_REQUEST_400,
                        "invalid connection preface: both sides need the same version and maxMessage="
                                + options.maxMessageBytes());
                return;
            }
            final HttpConnectionTracker.TrackedHttpConnection trackedConnection = connectionTracker.find(request);
            final HttpServerSession session;
            try {
                session = trackedConnection == null
                        ? null
                        : sessions.add(HostPort.of((InetSocketAddress) Objects.requireNonNull(
                                request.getConnectionMetaData().getRemoteSocketAddress())));
            } catch (final MemoryBudgetExceededException e) {
                reject(HttpSessionProtocol.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
                return;
            }
            if (trackedConnection == null || session == null) {
                reject(
                        HttpSessionProtocol.SERVICE_UNAVAILABLE,
                        sessions.isAccepting()
                                ? "the limit of maxSessions=" + options.maxSessions() + " is reached"
                                : "the listener is closed");
                return;
            }
            trackedConnection.onValidRequest();
            session.open();
            if (isBound) {
                trackedConnection.bind(session);
            }
            final ByteBuffer initialMessages = session.endRequest();
            final ByteBuffer responseBody =
                    ByteBuffer.allocate(HttpSessionProtocol.SESSION_ID_BYTES + initialMessages.remaining());
            responseBody
                    .put(session.id().getBytes(StandardCharsets.US_ASCII))
                    .put(initialMessages)
                    .flip();
            session.onResponseWritten(initialMessages);
            respond(HttpSessionProtocol.CREATED, responseBody, callback);
        }

        @Override
        String bodyTooLongMessage() {
            return "the connection preface exceeds " + Framing.PREFACE_BYTES + " bytes";
        }

        @Override
        void onReadFailure(final Throwable cause) {
            callback.failed(cause);
        }
    }
}
