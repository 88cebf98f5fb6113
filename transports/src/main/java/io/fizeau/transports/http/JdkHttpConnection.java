package io.fizeau.transports.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.framing.FrameReader;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.ReadResult;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.tls.engine.TlsErrors;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a session on the JDK's HTTP client. One request is in flight while the next body accumulates. The
 * connection's monitor guards the state shared by the sending, polling and worker threads; callbacks run without
 * holding the monitor.
 */
final class JdkHttpConnection extends BaseConnection {
    private static final long READ_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final JdkHttpNode node;
    private final HttpOptions options;
    private final HostPort remote;
    private final FrameReader reader;
    private final ReceiveBuffer in =
            ReceiveBuffer.onHeap(0); // written by a worker thread, then read by the polling thread
    private final AtomicBoolean isQueued = new AtomicBoolean();

    // Guarded by this.
    private FrameWriter pendingBody;
    private FrameWriter inFlightBody;
    private boolean canSendRequest;
    private long sentNs = System.nanoTime();
    private long idleSinceNs;
    private long pollIntervalNs;
    private @Nullable Future<?> inFlightRequest;
    private @Nullable URI sessionUri;
    private int status;
    private @Nullable Throwable failure;
    private @Nullable ProtocolException protocolViolation;
    private volatile boolean hasResponse;

    // Confined to the polling thread.
    private boolean isRetrying;
    private boolean isConsuming;

    JdkHttpConnection(
            final JdkHttpNode node, final HttpOptions options, final HostPort remote, final ConnectionHandler handler) {
        super(remote, ThreadingMode.CALLER, options.maxMessageBytes(), handler, node.context.errors(), false);
        this.node = node;
        this.options = options;
        this.remote = remote;
        this.reader = new FrameReader(this, handler, lifecycle, options.maxMessageBytes());
        this.pendingBody = FrameWriter.onHeap(options.maxBodyBytes());
        this.inFlightBody = FrameWriter.onHeap(options.maxBodyBytes());
        this.pollIntervalNs = options.pollIntervalNs();
    }

    /** Requests a session after the initial GET request (the probe) has completed, or fails if the probe failed. */
    synchronized void requestSession(final @Nullable Throwable probeFailure) {
        if (probeFailure != null) {
            onResponse(null, probeFailure);
        } else if (!lifecycle.isClosed()) {
            post(
                    node.uri(remote, HttpSessionProtocol.OPEN_PATH),
                    HttpRequest.BodyPublishers.ofByteArray(Framing.preface(options.maxMessageBytes())));
        }
    }

    /**
     * Sends the pending body or an empty request. The caller must hold the monitor, and no request may be in flight.
     */
    private void sendRequest() {
        final URI uri = sessionUri;
        if (uri == null) {
            return;
        }
        canSendRequest = false;
        if (pendingBody.isEmpty() || status == HttpSessionProtocol.NOT_CONSUMED) {
            post(uri, HttpRequest.BodyPublishers.noBody());
            return;
        }
        final FrameWriter body = pendingBody;
        pendingBody = inFlightBody;
        inFlightBody = body;
        post(
                uri,
                HttpRequest.BodyPublishers.ofByteArray(
                        body.unwritten().array(), body.unwrittenOffset(), body.unwrittenBytes()));
    }

    private void post(final URI uri, final HttpRequest.BodyPublisher body) {
        sentNs = System.nanoTime();
        final HttpRequest request = HttpRequest.newBuilder(uri).POST(body).build();
        try {
            inFlightRequest = node.workers().submit(() -> exchange(request));
        } catch (final RejectedExecutionException e) {
            onResponse(null, e);
        }
    }

    /**
     * Sends the request and blocks a pooled worker until the response arrives; an interrupt cancels the request.
     * {@code sendAsync} is avoided because it completes on {@code CompletableFuture}'s default executor, which on JDK
     * 17 starts a thread per task if there are at most two CPUs.
     */
    private void exchange(final HttpRequest request) {
        try {
            onResponse(
                    node.client()
                            .send(
                                    request,
                                    info -> new BoundedBodySubscriber(
                                            in,
                                            options.maxBodyBytes() + HttpSessionProtocol.SESSION_ID_BYTES,
                                            this::onTooLong)),
                    null);
        } catch (final InterruptedException e) {
            onResponse(null, e);
            Thread.currentThread().interrupt();
        } catch (final IOException | RuntimeException e) {
            onResponse(null, e);
        }
    }

    /** Cancels the request. Only cancellation closes the TCP connection; a partly read response would keep it open. */
    private void onTooLong(final ProtocolException violation) {
        final Future<?> request;
        synchronized (this) {
            protocolViolation = violation;
            request = inFlightRequest;
        }
        if (request != null) {
            request.cancel(true);
        }
    }

    private void onResponse(final @Nullable HttpResponse<Boolean> response, final @Nullable Throwable thrown) {
        synchronized (this) {
            inFlightRequest = null;
            inFlightBody.clear();
            failure = protocolViolation == null ? thrown : protocolViolation;
            status = response == null ? 0 : response.statusCode();
            if (status == HttpSessionProtocol.OK
                    && in.available() == 0
                    && !pendingBody.isEmpty()
                    && lifecycle.isOpen()) {
                // Nothing to deliver, so send the pending body without waiting for a poll.
                sendRequest();
                return;
            }
            hasResponse = true;
        }
        node.onResponse(this);
    }

    @Override
    public int poll(final int limit) {
        if (lifecycle.state() != ConnectionState.OPEN) {
            return 0;
        }
        if (hasResponse || isConsuming) {
            node.tick(System.nanoTime());
        } else {
            node.await(READ_TIMEOUT_NS, this::isReady);
        }
        return processResponse(limit);
    }

    private boolean isReady() {
        return hasResponse || lifecycle.isClosed();
    }

    /** Delivers up to {@code limit} messages of the current response and returns the number consumed. */
    int processResponse(final int limit) {
        if (lifecycle.isClosed()) {
            return 0;
        }
        if (!isConsuming) {
            if (!hasResponse) {
                return 0;
            }
            hasResponse = false;
            if (!validateResponse()) {
                return 0;
            }
            isConsuming = true;
            if (lifecycle.state() == ConnectionState.CONNECTING) {
                onSessionOpened();
            }
        }
        return deliver(limit);
    }

    /** Returns whether the response is valid, and closes the connection if not. */
    private boolean validateResponse() {
        final boolean isOpening = lifecycle.state() == ConnectionState.CONNECTING;
        final int statusCode;
        final Throwable thrown;
        synchronized (this) {
            statusCode = status;
            thrown = failure;
        }
        if (thrown != null) {
            return onRequestFailure(isOpening, thrown);
        }
        if (isOpening) {
            return (statusCode == HttpSessionProtocol.CREATED && in.available() >= HttpSessionProtocol.SESSION_ID_BYTES)
                    || (statusCode == HttpSessionProtocol.SERVICE_UNAVAILABLE
                            ? closeWith(CloseReason.UNREACHABLE)
                            : closeWithProtocolError(statusCode));
        }
        return switch (statusCode) {
            case HttpSessionProtocol.OK, HttpSessionProtocol.NOT_CONSUMED, HttpSessionProtocol.GONE -> true;
            case HttpSessionProtocol.NOT_FOUND, HttpSessionProtocol.SERVICE_UNAVAILABLE ->
                closeWith(CloseReason.PEER_LOST);
            default -> closeWithProtocolError(statusCode);
        };
    }

    private boolean onRequestFailure(final boolean isOpening, final Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException exception) {
                return closeWithProtocolError(TlsErrors.reason(exception));
            }
            if (cause instanceof ProtocolException exception) {
                return closeWithProtocolError(String.valueOf(exception.getMessage()));
            }
        }
        return closeWith(isOpening ? CloseReason.UNREACHABLE : CloseReason.PEER_LOST);
    }

    private boolean closeWithProtocolError(final int statusCode) {
        return closeWithProtocolError("unexpected response status " + statusCode);
    }

    private boolean closeWithProtocolError(final String reason) {
        node.context
                .errors()
                .onError(new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        options.transportName() + " refused " + remote.text() + ": " + reason));
        return closeWith(CloseReason.PROTOCOL_ERROR);
    }

    private boolean closeWith(final CloseReason reason) {
        lifecycle.close(reason);
        return false;
    }

    private void onSessionOpened() {
        final byte[] sessionId = new byte[HttpSessionProtocol.SESSION_ID_BYTES];
        in.read(sessionId);
        synchronized (this) {
            sessionUri = node.uri(
                    remote, HttpSessionProtocol.SESSION_PATH_PREFIX + new String(sessionId, StandardCharsets.US_ASCII));
            status = HttpSessionProtocol.OK;
        }
        lifecycle.open();
    }

    private int deliver(final int limit) {
        isRetrying = false;
        if (!lifecycle.beginDelivery()) {
            return 0;
        }
        int messageCount = 0;
        try {
            messageCount = reader.deliver(in, limit);
        } catch (final Throwable t) {
            lifecycle.fail(t);
        }
        lifecycle.endDelivery();
        if (!lifecycle.isOpen()) {
            return messageCount;
        }
        if (in.available() == 0) {
            isConsuming = false;
            in.clear();
            onConsumed(messageCount);
        } else if (reader.lastResult() == ReadResult.RETRY) {
            isRetrying = true;
        } else if (reader.lastResult() != ReadResult.LIMIT_REACHED) {
            closeWithProtocolError("the response body is not a sequence of frames of at most maxMessage="
                    + options.maxMessageBytes() + " bytes");
        }
        return messageCount;
    }

    /** Allows the next request after the response has been consumed. */
    private void onConsumed(final int messageCount) {
        final boolean isGone;
        synchronized (this) {
            isGone = status == HttpSessionProtocol.GONE;
            canSendRequest = !isGone;
            if (messageCount > 0) {
                pollIntervalNs = options.pollIntervalNs();
            }
            if (canSendRequest && (status == HttpSessionProtocol.NOT_CONSUMED || !pendingBody.isEmpty())) {
                sendRequest();
            } else {
                idleSinceNs = System.nanoTime();
            }
        }
        if (isGone) {
            lifecycle.close(CloseReason.PEER_CLOSED);
        }
    }

    /**
     * Sends an empty HTTP request if the poll interval has elapsed, and closes the connection if the response has timed
     * out. Called by the polling thread.
     */
    void checkTimers(final long nowNs) {
        boolean isTimedOut = false;
        synchronized (this) {
            if (canSendRequest) {
                if (nowNs - idleSinceNs >= pollIntervalNs) {
                    pollIntervalNs = Math.min(2 * pollIntervalNs, options.heartbeatIntervalNs());
                    sendRequest();
                }
            } else if (!hasResponse && !isConsuming) {
                isTimedOut = nowNs - sentNs
                        > (sessionUri == null ? options.connectTimeoutNs() : options.livenessTimeoutNs());
            }
        }
        if (isTimedOut) {
            lifecycle.close(
                    lifecycle.state() == ConnectionState.CONNECTING ? CloseReason.UNREACHABLE : CloseReason.PEER_LOST);
        }
    }

    @Override
    public synchronized SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        if (length > maxMessageBytes()) {
            return SendStatus.TOO_LONG;
        }
        if (options.isBatchFull(pendingBody.unwrittenBytes(), length)) {
            if (canSendRequest) {
                sendRequest();
            }
            if (!pendingBody.isEmpty()) {
                return SendStatus.BACK_PRESSURED;
            }
        }
        if (!pendingBody.append(buffer, offset, length)
                && !(pendingBody.grow(length) && pendingBody.append(buffer, offset, length))) {
            return SendStatus.BACK_PRESSURED;
        }
        pollIntervalNs = options.pollIntervalNs();
        if (canSendRequest && !options.isBatching()) {
            sendRequest();
        }
        return SendStatus.ACCEPTED;
    }

    @Override
    public synchronized SendStatus flush() {
        if (!lifecycle.isOpen()) {
            return lifecycle.notOpenStatus();
        }
        if (canSendRequest && !pendingBody.isEmpty()) {
            sendRequest();
        }
        return pendingBody.isEmpty() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    /** Completes when the response confirms that the peer's handler has consumed the last request's messages. */
    @Override
    public synchronized SendStatus shutdownOutput() {
        final SendStatus status = flush();
        return status == SendStatus.ACCEPTED && !canSendRequest ? SendStatus.BACK_PRESSURED : status;
    }

    @Override
    protected void release() {
        final Future<?> request;
        final URI uri;
        synchronized (this) {
            request = inFlightRequest;
            uri = sessionUri;
        }
        if (request != null) {
            request.cancel(true);
        }
        final CloseReason reason = lifecycle.closeReason();
        if (uri != null && reason != CloseReason.PEER_CLOSED && reason != CloseReason.PEER_LOST) {
            node.sendClose(uri);
        }
        node.remove(this);
    }

    boolean markQueued() {
        return isQueued.compareAndSet(false, true);
    }

    void clearQueued() {
        isQueued.set(false);
    }

    boolean hasUndelivered() {
        return isConsuming && lifecycle.isOpen();
    }

    boolean isRetrying() {
        return isRetrying;
    }
}
