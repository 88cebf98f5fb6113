package io.fizeau.transports.http;

import static org.eclipse.jetty.http.HttpStatus.PAYLOAD_TOO_LARGE_413;
import static org.eclipse.jetty.http.HttpStatus.REQUEST_TIMEOUT_408;

import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * A server-side request with timeouts: the peer must send the body within {@code requestTimeout} and read the response
 * within {@code liveness}. The body is appended to a buffer as it arrives, by one thread at a time.
 */
abstract class TimedRequest implements Runnable {
    /** The phase of the request, which selects the timeout. */
    private enum RequestPhase {
        READING_REQUEST,
        PROCESSING,
        WRITING_RESPONSE
    }

    final Request request;
    final Callback callback;
    final ReceiveBuffer in;
    final HttpRequestHandler requestHandler;
    private final Response response;
    private int limitBytes;
    private int copiedBytes;
    private volatile RequestPhase phase =
            RequestPhase.READING_REQUEST; // this and the next field are written by the thread that handles the request
    private volatile long phaseStartNs = System.nanoTime();
    private volatile boolean isTimedOut; // written by the timer thread

    TimedRequest(
            final HttpRequestHandler requestHandler,
            final Request request,
            final Response response,
            final Callback callback,
            final ReceiveBuffer in) {
        this.requestHandler = requestHandler;
        this.request = request;
        this.response = response;
        this.callback = Callback.from(() -> requestHandler.inFlightRequests.remove(this), callback);
        this.in = in;
    }

    /** Called when the body is complete. No timeout applies until the response is written. */
    abstract void onBody();

    /** Called when the body cannot be read. */
    abstract void onReadFailure(Throwable cause);

    /** Returns the rejection reason for an oversized body. */
    abstract String bodyTooLongMessage();

    /** Reads the body. Rejects the request if the body is too long or the memory budget is exhausted. */
    final void readBody(final int maxBytes) {
        limitBytes = maxBytes;
        requestHandler.inFlightRequests.add(this);
        run();
    }

    /** Copies the available chunks and asks Jetty to call this method again when more arrive. */
    @Override
    public final void run() {
        while (true) {
            final Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                onReadFailure(chunk.getFailure());
                return;
            }
            final boolean isLast = chunk.isLast();
            final boolean isWithinLimit;
            try {
                isWithinLimit = copy(chunk.getByteBuffer());
            } catch (final MemoryBudgetExceededException e) {
                reject(HttpSessionProtocol.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
                return;
            } finally {
                chunk.release();
            }
            if (!isWithinLimit) {
                reject(PAYLOAD_TOO_LARGE_413, bodyTooLongMessage());
                return;
            }
            if (isLast) {
                phase = RequestPhase.PROCESSING;
                onBody();
                return;
            }
        }
    }

    private boolean copy(final ByteBuffer bytes) {
        final int count = bytes.remaining();
        if (count > limitBytes - copiedBytes) {
            return false;
        }
        if (count > 0) {
            in.ensureWritable(count, limitBytes);
            in.writableBuffer().put(bytes);
            in.advanceWriterIndex(count);
            copiedBytes += count;
        }
        return true;
    }

    /** Writes the response. */
    final void respond(final int status, final ByteBuffer body, final Callback onWritten) {
        startResponseTimer();
        response.setStatus(status);
        response.write(true, body, onWritten);
    }

    /** Rejects the request, and counts and reports the rejection. */
    void reject(final int status, final String reason) {
        startResponseTimer();
        requestHandler.reject(response, callback, status, reason);
    }

    private void startResponseTimer() {
        phaseStartNs = System.nanoTime();
        phase = RequestPhase.WRITING_RESPONSE;
    }

    /** Returns whether the request failed because of a timeout. */
    final boolean isTimedOut() {
        return isTimedOut;
    }

    /** Fails the request if the timeout of its phase has expired. */
    final void checkTimeout(final long nowNs) {
        final HttpOptions options = requestHandler.options;
        final RequestPhase currentPhase = phase;
        final long elapsedNs = nowNs - phaseStartNs;
        if (isTimedOut) {
            return;
        }
        if (currentPhase == RequestPhase.READING_REQUEST && elapsedNs > options.requestTimeoutNs()) {
            isTimedOut = true;
            request.fail(new HttpException.RuntimeException(
                    REQUEST_TIMEOUT_408,
                    "the request body was not complete within requestTimeout=" + toMillis(options.requestTimeoutNs())
                            + "ms"));
        } else if (currentPhase == RequestPhase.WRITING_RESPONSE && elapsedNs > options.livenessTimeoutNs()) {
            isTimedOut = true;
            request.fail(new TimeoutException(
                    "the response was not read within liveness=" + toMillis(options.livenessTimeoutNs()) + "ms"));
        }
    }

    private static long toMillis(final long durationNs) {
        return TimeUnit.NANOSECONDS.toMillis(durationNs);
    }
}
