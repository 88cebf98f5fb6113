package io.fizeau.transports.http;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.transports.socket.SocketOptions;
import java.time.Duration;
import java.util.List;

/**
 * Options of the HTTP transports, read once when a node opens. Immutable and thread-safe.
 *
 * <p><b>Liveness.</b> A polled client sends at least four requests per liveness timeout. A session closes if no
 * request, or no response, arrives within that timeout. The plain client binds its session to its TCP connection, so a
 * disconnect is detected immediately.
 *
 * @param transportName the transport's name, for error messages.
 * @param isHttp2 whether HTTP/2 is required.
 * @param maxMessageBytes the maximum message length.
 * @param batchBytes the maximum size of a request body with several messages; 0 for no batching.
 * @param connectTimeoutNs the timeout for opening a session, and for a connection's first request.
 * @param livenessTimeoutNs the timeout that detects a dead peer.
 * @param pollIntervalNs the idle time after which the client polls with an empty request.
 * @param requestTimeoutNs the timeout for receiving a complete request.
 * @param maxHeaderBytes the maximum length of request line and headers.
 * @param maxConnections the maximum number of connections per listener.
 * @param maxSessions the maximum number of sessions per listener.
 * @param sendBufferBytes {@code SO_SNDBUF}, or 0 for the system default.
 * @param receiveBufferBytes {@code SO_RCVBUF}, or 0 for the system default.
 * @param backlog the accept backlog.
 */
record HttpOptions(
        String transportName,
        boolean isHttp2,
        int maxMessageBytes,
        int batchBytes,
        long connectTimeoutNs,
        long livenessTimeoutNs,
        long pollIntervalNs,
        long requestTimeoutNs,
        int maxHeaderBytes,
        int maxConnections,
        int maxSessions,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog) {
    static final Option<Duration> LIVENESS =
            StandardOptions.liveness(Duration.ofSeconds(4), Duration.ofMillis(400), Duration.ofHours(1));

    static final Option<Duration> POLL_INTERVAL = Option.duration(
            "pollInterval",
            Duration.ofMillis(20),
            Duration.ofMillis(1),
            Duration.ofMinutes(1),
            "idle time after which the client polls the server with an empty request; doubles while idle, up to a quarter of the liveness timeout");

    static final Option<Duration> REQUEST_TIMEOUT = Option.duration(
            "requestTimeout",
            Duration.ofSeconds(5),
            Duration.ofMillis(50),
            Duration.ofMinutes(5),
            "timeout for receiving a complete request");

    static final Option<Integer> MAX_HEADER = Option.bytes(
            "maxHeader", 8 << 10, 1 << 10, 64 << 10, "maximum length of the request line and headers in bytes");

    static final Option<Integer> MAX_CONNECTIONS =
            Option.integer("maxConnections", 16_384, 1, 1 << 20, "maximum number of connections per listener");

    static final Option<Integer> MAX_SESSIONS =
            Option.integer("maxSessions", 16_384, 1, 1 << 20, "maximum number of sessions per listener");

    private static final List<Option<?>> ALL = List.of(
            SocketOptions.MAX_MESSAGE,
            StandardOptions.CONNECT_TIMEOUT,
            LIVENESS,
            POLL_INTERVAL,
            REQUEST_TIMEOUT,
            MAX_HEADER,
            MAX_CONNECTIONS,
            MAX_SESSIONS,
            SocketOptions.SEND_BUFFER,
            SocketOptions.RECEIVE_BUFFER,
            SocketOptions.BACKLOG);

    private static final int HEARTBEATS_PER_TIMEOUT = 4;

    /** Returns all options in display order. */
    static List<Option<?>> all() {
        return ALL;
    }

    /**
     * Reads the options.
     *
     * @param settings values for {@link #all()} and the common options.
     */
    static HttpOptions of(final String transportName, final boolean isHttp2, final Settings settings) {
        return new HttpOptions(
                transportName,
                isHttp2,
                settings.get(SocketOptions.MAX_MESSAGE),
                batchBytesOf(settings),
                settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos(),
                settings.get(LIVENESS).toNanos(),
                settings.get(POLL_INTERVAL).toNanos(),
                settings.get(REQUEST_TIMEOUT).toNanos(),
                settings.get(MAX_HEADER),
                settings.get(MAX_CONNECTIONS),
                settings.get(MAX_SESSIONS),
                settings.get(SocketOptions.SEND_BUFFER),
                settings.get(SocketOptions.RECEIVE_BUFFER),
                settings.get(SocketOptions.BACKLOG));
    }

    static int batchBytesOf(final Settings settings) {
        final int maxBytes = HttpSessionProtocol.maxBodyBytes(settings.get(SocketOptions.MAX_MESSAGE));
        return settings.get(CommonOptions.SENDS) == SendMode.BATCHED
                ? Math.min(maxBytes, CommonOptions.requestedBatchBytes(settings).orElse(maxBytes))
                : 0;
    }

    boolean isBatching() {
        return batchBytes > 0;
    }

    /** Returns whether a message has to wait for the next request. The first message of a request may exceed the batch size. */
    boolean isBatchFull(final int pendingBytes, final int messageBytes) {
        return isBatching() && pendingBytes > 0 && pendingBytes + Integer.BYTES + messageBytes > batchBytes;
    }

    /** Returns the maximum length of a request or response body. */
    int maxBodyBytes() {
        return HttpSessionProtocol.maxBodyBytes(maxMessageBytes);
    }

    /**
     * Returns the maximum interval between client requests. This is also how long the server waits for its handler
     * before it responds with {@link HttpSessionProtocol#NOT_CONSUMED}.
     */
    long heartbeatIntervalNs() {
        return livenessTimeoutNs / HEARTBEATS_PER_TIMEOUT;
    }
}
