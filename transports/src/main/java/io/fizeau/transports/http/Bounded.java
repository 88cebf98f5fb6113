package io.fizeau.transports.http;

import static org.eclipse.jetty.http.HttpStatus.PAYLOAD_TOO_LARGE_413;
import static org.eclipse.jetty.http.HttpStatus.REQUEST_TIMEOUT_408;

import io.fizeau.core.memory.MemoryBudget;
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
 * A request with a body from its header to the end of its answer, and how long either may take: its body {@code requestTimeout}, and
 * the peer to take the answer {@code liveness}. The body is copied behind what waits in a buffer, as it comes; never by two threads at
 * once.
 */
abstract class Bounded implements Runnable {
    /** What the peer has to do. */
    private enum Duty {
        SEND,
        NOTHING,
        READ
    }

    final Request request;
    final Callback callback;
    final ReceiveBuffer in;
    final Front front;
    private final Response response;
    private int limitBytes;
    private int copiedBytes;
    private volatile Duty duty = Duty.SEND; // whoever reads and answers, as the next one
    private volatile long sinceNs = System.nanoTime();
    private volatile boolean isTooSlow; // the sweeping thread

    Bounded(
            final Front front,
            final Request request,
            final Response response,
            final Callback callback,
            final ReceiveBuffer in) {
        this.front = front;
        this.request = request;
        this.response = response;
        this.callback = Callback.from(() -> front.underWay.remove(this), callback);
        this.in = in;
    }

    /** The body is in the buffer. For what follows, the peer is not to blame. */
    abstract void onBody();

    /** The body will never be complete. */
    abstract void onBroken(Throwable cause);

    /** What is said of a body that is longer than allowed. */
    abstract String tooLong();

    /** Reads the body. Refuses the request if that is too long, or if the connections together have no memory left for it. */
    final void read(final int mostBytes) {
        limitBytes = mostBytes;
        front.underWay.add(this);
        run();
    }

    /** Copies what there is, and comes again when there is more. */
    @Override
    public final void run() {
        while (true) {
            final Content.Chunk chunk = request.read();
            if (chunk == null) {
                request.demand(this);
                return;
            }
            if (Content.Chunk.isFailure(chunk)) {
                onBroken(chunk.getFailure());
                return;
            }
            final boolean isLast = chunk.isLast();
            final boolean fits;
            try {
                fits = copy(chunk.getByteBuffer());
            } catch (final MemoryBudget.ExceededException e) {
                refuse(Protocol.FULL, String.valueOf(e.getMessage()));
                return;
            } finally {
                chunk.release();
            }
            if (!fits) {
                refuse(PAYLOAD_TOO_LARGE_413, tooLong());
                return;
            }
            if (isLast) {
                duty = Duty.NOTHING;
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
            in.makeRoom(count, limitBytes);
            in.room().put(bytes);
            in.filled(count);
            copiedBytes += count;
        }
        return true;
    }

    /** Answers with a status and a body. */
    final void answer(final int status, final ByteBuffer body, final Callback written) {
        mustBeRead();
        response.setStatus(status);
        response.write(true, body, written);
    }

    /** Refuses it, counted and named. */
    void refuse(final int status, final String why) {
        mustBeRead();
        front.refuse(response, callback, status, why);
    }

    private void mustBeRead() {
        sinceNs = System.nanoTime();
        duty = Duty.READ;
    }

    /** Whether it was given up because its peer has taken too long. */
    final boolean isTooSlow() {
        return isTooSlow;
    }

    /** Gives it up if its peer takes too long. */
    final void expire(final long nowNs) {
        final HttpOptions options = front.options;
        final Duty now = duty;
        final long forNs = nowNs - sinceNs;
        if (isTooSlow) {
            return;
        }
        if (now == Duty.SEND && forNs > options.requestTimeoutNs()) {
            isTooSlow = true;
            request.fail(new HttpException.RuntimeException(
                    REQUEST_TIMEOUT_408,
                    "its body was not complete within requestTimeout=" + ms(options.requestTimeoutNs()) + "ms"));
        } else if (now == Duty.READ && forNs > options.livenessNs()) {
            isTooSlow = true;
            request.fail(new TimeoutException(
                    "its answer was not taken within liveness=" + ms(options.livenessNs()) + "ms"));
        }
    }

    private static long ms(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }
}
