package io.fizeau.transports.http;

/**
 * The session protocol of the HTTP transports. A body is a sequence of frames, each a 4-byte little-endian length
 * and the message.
 *
 * <pre>{@code
 *  GET    /fizeau            probe                                    200
 *  POST   /fizeau/open       connection preface (8 bytes)             201, session ID (22 characters), frames
 *  POST   /fizeau/bound      like open, but the session closes with the TCP connection
 *  POST   /fizeau/ID         zero or more frames                      200, frames: the server's messages
 *                                                                     202, frames: some messages are unconsumed; send
 *                                                                          only empty bodies until 200
 *                                                                     410, frames: the server has closed the session
 *  DELETE /fizeau/ID         the client closes the session            200
 * }</pre>
 *
 * Anything else is rejected: 404 for an unknown path or session, 405 for another method, 400 for malformed frames, 408 for a timeout, 409 for
 * concurrent requests of one session, 413 and 431 for an oversized body or header, 503 at the session limit, 505 for
 * HTTP/1.1 where HTTP/2 is required.
 *
 * <p>A session has at most one request in flight. A failed request closes the session, so no message is silently lost or
 * duplicated. An idle client sends empty requests, which serve as heartbeats and poll for
 * server-initiated messages.
 */
final class HttpSessionProtocol {
    static final String ROOT_PATH = "/fizeau";

    /** The prefix of session paths, followed by the session ID. */
    static final String SESSION_PATH_PREFIX = ROOT_PATH + '/';

    /** Opens a session that may use any TCP connection. */
    static final String OPEN_PATH = SESSION_PATH_PREFIX + "open";

    /** Opens a session that closes with its TCP connection. */
    static final String OPEN_BOUND_PATH = SESSION_PATH_PREFIX + "bound";

    /** The length of a session ID: 128 random bits in Base64url. */
    static final int SESSION_ID_BYTES = 22;

    /** All messages were consumed. */
    static final int OK = 200;

    /** The session is open. */
    static final int CREATED = 201;

    /** Some messages are not consumed yet. */
    static final int NOT_CONSUMED = 202;

    /** There is no such session. */
    static final int NOT_FOUND = 404;

    /** The server has closed the session. */
    static final int GONE = 410;

    /** The session limit is reached, or the listener no longer accepts sessions. */
    static final int SERVICE_UNAVAILABLE = 503;

    private static final int MIN_BODY_LIMIT_BYTES = 64 << 10;

    private HttpSessionProtocol() {}

    /** Returns the maximum body length, which is enough for at least one frame of the maximum message length. */
    static int maxBodyBytes(final int maxMessageBytes) {
        return Math.max(MIN_BODY_LIMIT_BYTES, maxMessageBytes + Integer.BYTES);
    }
}
