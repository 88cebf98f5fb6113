package io.fizeau.transports.http;

import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505;
import static org.eclipse.jetty.http.HttpStatus.METHOD_NOT_ALLOWED_405;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.http.HttpListener.Refusals;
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
 * What Jetty calls with each request: knows the sessions' requests from all others, and refuses the others. It does not block, and says
 * so to Jetty, which then handles a request on the thread that found it instead of waking another one.
 */
final class Front extends Handler.Abstract.NonBlocking {
    final HttpOptions options;
    private final Sessions sessions;
    private final EndPoints endPoints;
    private final Refusals refusals;
    private final ScheduledExecutorService timer;

    /** The requests that are under way, so that none takes forever, also one whose session has ended. Thread-safe. */
    final Set<Bounded> underWay = ConcurrentHashMap.newKeySet();

    private final byte[] introduction;

    Front(
            final HttpOptions options,
            final Sessions sessions,
            final EndPoints endPoints,
            final Refusals refusals,
            final ScheduledExecutorService timer) {
        this.options = options;
        this.sessions = sessions;
        this.endPoints = endPoints;
        this.refusals = refusals;
        this.timer = timer;
        this.introduction = Framing.introduction(options.maxMessageBytes());
    }

    @Override
    public boolean handle(final Request request, final Response response, final Callback callback) {
        final String path = request.getHttpURI().getPath();
        final String method = request.getMethod();
        if (HttpMethod.GET.is(method) && Protocol.ROOT.equals(path)) {
            heard(request);
            response.write(true, null, callback);
        } else if (options.isHttp2() && request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            refuse(response, callback, HTTP_VERSION_NOT_SUPPORTED_505, "a session needs HTTP/2 here");
        } else if (path == null || !path.startsWith(Protocol.SESSIONS)) {
            refuse(response, callback, Protocol.UNKNOWN, "there is nothing at the path it asked for");
        } else if (HttpMethod.POST.is(method)) {
            post(path, request, response, callback);
        } else if (HttpMethod.DELETE.is(method)) {
            delete(path, request, response, callback);
        } else {
            refuse(response, callback, METHOD_NOT_ALLOWED_405, "sessions take POST and DELETE only");
        }
        return true;
    }

    private void post(final String path, final Request request, final Response response, final Callback callback) {
        final ServerSession session = sessions.find(path.substring(Protocol.SESSIONS.length()));
        if (session != null) {
            heard(request);
            new Exchange(this, session, request, response, callback).start();
        } else if (Protocol.OPEN_BOUND.equals(path) || Protocol.OPEN.equals(path)) {
            new Opening(Protocol.OPEN_BOUND.equals(path), request, response, callback).read(Framing.INTRODUCTION_BYTES);
        } else {
            noSession(path, request, response, callback);
        }
    }

    private void delete(final String path, final Request request, final Response response, final Callback callback) {
        final ServerSession session = sessions.find(path.substring(Protocol.SESSIONS.length()));
        if (session == null) {
            noSession(path, request, response, callback);
            return;
        }
        heard(request);
        session.end(CloseReason.PEER_CLOSED);
        if (!options.isHttp2()) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
        response.write(true, null, callback);
    }

    private void noSession(final String path, final Request request, final Response response, final Callback callback) {
        if (sessions.isGone(path.substring(Protocol.SESSIONS.length()))) {
            heard(request);
            response.setStatus(Protocol.GONE);
            response.write(true, null, callback);
        } else {
            refuse(response, callback, Protocol.UNKNOWN, "there is no session of the name it gave");
        }
    }

    private void heard(final Request request) {
        final EndPoints.Watch watch = endPoints.of(request);
        if (watch != null) {
            watch.heard();
        }
    }

    /** Counts and names a request, and answers it with a status and the end of its connection. */
    void refuse(final Response response, final Callback callback, final int status, final String why) {
        refused(response.getRequest(), why);
        response.setStatus(status);
        end(response);
        response.write(true, null, callback);
    }

    /** Where Jetty's own refusals come by: a request it could not parse, or one whose handling failed. */
    boolean onError(final Request request, final Response response, final Callback callback) {
        final Object cause = request.getAttribute(ErrorHandler.ERROR_EXCEPTION);
        if (cause instanceof HttpException refusal) {
            refused(request, refusal.getCode() + " " + refusal.getReason());
        } else if (cause instanceof RuntimeException failure) {
            sessions.context.errors().onError(failure);
        }
        end(response);
        response.write(true, null, callback);
        return true;
    }

    private void refused(final Request request, final String why) {
        final EndPoints.@Nullable Watch watch = endPoints.of(request);
        if (watch == null) {
            refusals.refused(request.getConnectionMetaData().getRemoteSocketAddress(), why);
        } else {
            watch.refuse(why);
        }
    }

    private void end(final Response response) {
        if (response.getRequest().getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_2) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
    }

    /** Does something a while later, on a thread of Jetty's; not at all if the listener ends meanwhile. */
    void later(final long delayNs, final Runnable work) {
        try {
            // What becomes of it, the work itself tells the session.
            final var unused =
                    timer.schedule(() -> getServer().getThreadPool().execute(work), delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            return; // it has ended, and the session with it
        }
    }

    /** A request that opens a session: its body is the introduction, its answer the session's name and what the handler says at once. */
    private final class Opening extends Bounded {
        private final boolean isBound;

        Opening(final boolean isBound, final Request request, final Response response, final Callback callback) {
            super(Front.this, request, response, callback, ReceiveBuffer.onHeap(Framing.INTRODUCTION_BYTES));
            this.isBound = isBound;
        }

        @Override
        void onBody() {
            if (Framing.check(in, introduction) != Framing.Introduction.VALID) {
                refuse(
                        BAD_REQUEST_400,
                        "it introduced itself wrongly: both ends need the same version and maxMessage="
                                + options.maxMessageBytes());
                return;
            }
            final EndPoints.Watch watch = endPoints.of(request);
            final ServerSession session;
            try {
                session = watch == null
                        ? null
                        : sessions.add(HostPort.of((InetSocketAddress) Objects.requireNonNull(
                                request.getConnectionMetaData().getRemoteSocketAddress())));
            } catch (final MemoryBudget.ExceededException e) {
                refuse(Protocol.FULL, String.valueOf(e.getMessage()));
                return;
            }
            if (watch == null || session == null) {
                refuse(
                        Protocol.FULL,
                        sessions.isAccepting()
                                ? "there are maxSessions=" + options.maxSessions() + " sessions already"
                                : "the listener is closed");
                return;
            }
            watch.heard();
            session.open();
            if (isBound) {
                watch.bind(session);
            }
            final ByteBuffer said = session.endTurn();
            final ByteBuffer answer = ByteBuffer.allocate(Protocol.NAME_BYTES + said.remaining());
            answer.put(session.name().getBytes(StandardCharsets.US_ASCII))
                    .put(said)
                    .flip();
            session.left(said);
            answer(Protocol.CREATED, answer, callback);
        }

        @Override
        String tooLong() {
            return "an introduction of more than " + Framing.INTRODUCTION_BYTES + " bytes";
        }

        @Override
        void onBroken(final Throwable cause) {
            callback.failed(cause);
        }
    }
}
