package io.fizeau.transports.datagram.session;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.ConnectionState;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The server side of the session layer. Demultiplexes datagrams by connection ID and accepts peers after stateless
 * address validation. It has no socket, thread or clock.
 *
 * <p>Not thread-safe. To prevent amplification attacks, a datagram from an unknown peer gets at most one response,
 * which is no longer than that datagram.
 */
public final class ServerEndpoint {
    private static final int MAX_CLOSED_IDS = 1 << 16;

    private final SessionSettings settings;
    private final DatagramOutput output;
    private final SessionAcceptor acceptor;
    private final SessionResources resources;
    private final CookieAuthenticator cookieAuthenticator;
    private final int maxSessions;
    private final Long2ObjectHashMap<DatagramSession> sessions = new Long2ObjectHashMap<>();
    private final LongHashSet closedIds = new LongHashSet();
    private final ArrayDeque<long[]> closedIdExpiries = new ArrayDeque<>(); // pairs of connection ID and expiry time
    private final DatagramBuffer controlBuffer = DatagramBuffer.onHeap(HandshakeCodec.MAX_LENGTH_BYTES);
    private final byte[] cookie = new byte[HandshakeCodec.COOKIE_BYTES];
    private long sequenceSeed;

    /** A received OPEN datagram. */
    private record OpenRequest(
            InetSocketAddress sourceAddress, long connectionId, UnsafeBuffer buffer, int bodyOffset, long nowNs) {}

    /** Creates the handlers of accepted sessions. */
    @FunctionalInterface
    public interface SessionAcceptor {
        /** Returns the handler for a validated peer, or null to refuse the connection. */
        @Nullable
        AcceptedSessionHandler onAccept(InetSocketAddress remote);
    }

    /**
     * Creates an endpoint.
     *
     * @param settings the settings of all sessions.
     * @param key the secret cookie key of 32 bytes.
     * @param sequenceSeed the seed for initial sequence numbers.
     * @param maxSessions the maximum number of concurrent sessions.
     * @param output the output for datagrams.
     * @param acceptor called for each validated peer.
     * @param resources the resources that the sessions share.
     */
    public ServerEndpoint(
            final SessionSettings settings,
            final byte[] key,
            final long sequenceSeed,
            final int maxSessions,
            final DatagramOutput output,
            final SessionAcceptor acceptor,
            final SessionResources resources) {
        this.settings = settings;
        this.cookieAuthenticator = new CookieAuthenticator(key);
        this.sequenceSeed = sequenceSeed;
        this.maxSessions = maxSessions;
        this.output = output;
        this.acceptor = acceptor;
        this.resources = resources;
    }

    /**
     * Processes a received datagram. New peers are accepted only if {@code isListening} is true.
     *
     * @return the session that the datagram belongs to, or null if there is none.
     */
    public @Nullable DatagramSession onDatagram(
            final InetSocketAddress sourceAddress,
            final DatagramBuffer datagramBuffer,
            final int offset,
            final int length,
            final boolean isListening,
            final long nowNs) {
        if (!resources.validate(
                datagramBuffer, offset, length, settings.protocolFactory().protocolId())) {
            return null;
        }
        final long connectionId = DatagramHeaderCodec.connectionId(datagramBuffer.view(), offset);
        final byte type = DatagramHeaderCodec.type(datagramBuffer.view(), offset);
        final DatagramSession session = sessions.get(connectionId);
        if (session != null) {
            if (!session.remoteAddress().equals(sourceAddress)) {
                resources.dropCounters().wrongAddress++;
                return null;
            }
            if (type == DatagramHeaderCodec.OPEN) {
                session.sendAccept(); // the previous ACCEPT was lost
            } else {
                session.onValidDatagram(datagramBuffer.view(), offset, length, nowNs);
            }
            if (session.state() == ConnectionState.CLOSED) {
                remove(session, nowNs);
            }
            return session;
        }
        if (type != DatagramHeaderCodec.OPEN) {
            resources.dropCounters().unknown++;
            if (type != DatagramHeaderCodec.RESET && type != DatagramHeaderCodec.CLOSE) {
                respond(
                        sourceAddress,
                        closedIds.contains(connectionId) ? DatagramHeaderCodec.CLOSE : DatagramHeaderCodec.RESET,
                        0,
                        connectionId);
            }
        } else if (length != DatagramHeaderCodec.HEADER_BYTES + HandshakeCodec.OPEN_BYTES) {
            resources.dropCounters().malformed++;
        } else if (isListening) {
            return onOpen(new OpenRequest(
                    sourceAddress,
                    connectionId,
                    datagramBuffer.view(),
                    offset + DatagramHeaderCodec.HEADER_BYTES,
                    nowNs));
        }
        return null;
    }

    private @Nullable DatagramSession onOpen(final OpenRequest request) {
        expireClosedIds(request.nowNs);
        HandshakeCodec.getCookie(request.buffer, request.bodyOffset, cookie);
        switch (cookieAuthenticator.verify(cookie, request)) {
            case FORGED -> resources.dropCounters().forged++;
            case STALE -> {
                resources.dropCounters().stale++;
                challenge(request);
            }
            case NONE -> challenge(request);
            case VALID -> {
                return admit(request);
            }
        }
        return null;
    }

    private void challenge(final OpenRequest request) {
        if (HandshakeCodec.matchesSettings(request.buffer, request.bodyOffset, settings)) {
            controlBuffer.view().putBytes(DatagramHeaderCodec.HEADER_BYTES, cookieAuthenticator.issue(request));
            respond(
                    request.sourceAddress,
                    DatagramHeaderCodec.CHALLENGE,
                    HandshakeCodec.CHALLENGE_BYTES,
                    request.connectionId);
        } else {
            refuse(request, HandshakeCodec.REFUSE_OPTIONS_MISMATCH);
        }
    }

    private @Nullable DatagramSession admit(final OpenRequest request) {
        if (closedIds.contains(request.connectionId)) {
            resources.dropCounters().unknown++;
            respond(request.sourceAddress, DatagramHeaderCodec.CLOSE, 0, request.connectionId);
            return null;
        }
        final AcceptedSessionHandler handler = sessions.size() < maxSessions && closedIds.size() < MAX_CLOSED_IDS
                ? acceptor.onAccept(request.sourceAddress)
                : null;
        if (handler == null) {
            refuse(request, HandshakeCodec.REFUSE_NO_CAPACITY);
            return null;
        }
        sequenceSeed = SplitMix64.mix(sequenceSeed);
        final DatagramSession session = new DatagramSession(
                settings,
                request.sourceAddress,
                request.connectionId,
                (int) sequenceSeed,
                output,
                handler,
                resources,
                false,
                request.nowNs);
        sessions.put(request.connectionId, session);
        handler.onSession(session);
        if (session.state() == ConnectionState.CONNECTING) { // otherwise the handler has already closed it
            final long rttNs = Math.max(1, request.nowNs - CookieAuthenticator.issuedNs(cookie));
            session.accept(HandshakeCodec.initialSequence(request.buffer, request.bodyOffset), rttNs, request.nowNs);
        }
        if (session.state() == ConnectionState.CLOSED) {
            remove(session, request.nowNs);
        }
        return session;
    }

    private void refuse(final OpenRequest request, final byte reason) {
        resources.dropCounters().refused++;
        controlBuffer.view().putByte(DatagramHeaderCodec.HEADER_BYTES, reason);
        respond(request.sourceAddress, DatagramHeaderCodec.REFUSE, HandshakeCodec.REFUSE_BYTES, request.connectionId);
    }

    private void respond(
            final InetSocketAddress remoteAddress, final byte type, final int bodyBytes, final long connectionId) {
        final int length = DatagramHeaderCodec.HEADER_BYTES + bodyBytes;
        resources
                .headerCodec()
                .writeHeader(
                        controlBuffer, 0, length, settings.protocolFactory().protocolId(), type, 0, connectionId);
        output.send(remoteAddress, controlBuffer, 0, length);
    }

    /**
     * Removes a closed session. Late datagrams for it receive a CLOSE in response until the cookie lifetime has passed.
     */
    public void remove(final DatagramSession session, final long nowNs) {
        if (sessions.remove(session.connectionId()) != null) {
            expireClosedIds(nowNs);
            if (closedIds.add(session.connectionId())) {
                closedIdExpiries.add(new long[] {session.connectionId(), nowNs + SessionSettings.COOKIE_LIFETIME_NS});
            }
        }
    }

    private void expireClosedIds(final long nowNs) {
        long[] oldest = closedIdExpiries.peek();
        while (oldest != null && nowNs - oldest[1] >= 0) {
            closedIds.remove(oldest[0]);
            closedIdExpiries.remove();
            oldest = closedIdExpiries.peek();
        }
    }

    /** Returns the number of sessions. */
    public int size() {
        return sessions.size();
    }

    /**
     * Issues and verifies stateless address validation cookies. A cookie is a timestamp and a MAC over the timestamp,
     * peer address, connection ID and requested parameters (HMAC-SHA-256, RFC 2104, truncated to 24 bytes). The key is
     * never persisted. A peer that echoes the cookie proves that it can receive at its address.
     */
    private static final class CookieAuthenticator {
        /** All zeros, which means that the peer has no cookie yet. */
        private static final byte[] EMPTY_COOKIE = new byte[HandshakeCodec.COOKIE_BYTES];

        private static final String ALGORITHM = "HmacSHA256";
        private static final int MAC_BYTES = HandshakeCodec.COOKIE_BYTES - Long.BYTES;

        /** The result of verifying a cookie. */
        enum CookieStatus {
            NONE,
            VALID,
            STALE,
            FORGED
        }

        private final Mac mac;

        CookieAuthenticator(final byte[] key) {
            try {
                mac = Mac.getInstance(ALGORITHM);
                mac.init(new SecretKeySpec(key, ALGORITHM));
            } catch (final GeneralSecurityException e) {
                throw new IllegalStateException("every JDK has " + ALGORITHM, e);
            }
        }

        /** Returns a new cookie for the request. */
        byte[] issue(final OpenRequest request) {
            return ByteBuffer.allocate(HandshakeCodec.COOKIE_BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(request.nowNs)
                    .put(computeMac(request.nowNs, request))
                    .array();
        }

        /** Verifies the cookie of a request. */
        CookieStatus verify(final byte[] cookie, final OpenRequest request) {
            if (Arrays.equals(cookie, EMPTY_COOKIE)) {
                return CookieStatus.NONE;
            }
            final long issuedNs = issuedNs(cookie);
            if (!MessageDigest.isEqual(
                    computeMac(issuedNs, request), Arrays.copyOfRange(cookie, Long.BYTES, cookie.length))) {
                return CookieStatus.FORGED;
            }
            final long ageNs = request.nowNs - issuedNs;
            return ageNs >= 0 && ageNs < SessionSettings.COOKIE_LIFETIME_NS ? CookieStatus.VALID : CookieStatus.STALE;
        }

        static long issuedNs(final byte[] cookie) {
            return ByteBuffer.wrap(cookie).order(ByteOrder.LITTLE_ENDIAN).getLong();
        }

        private byte[] computeMac(final long issuedNs, final OpenRequest request) {
            final byte[] parameters = new byte[HandshakeCodec.OPEN_BYTES - HandshakeCodec.COOKIE_BYTES - 16];
            request.buffer.getBytes(request.bodyOffset, parameters);
            mac.update(ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                    .putLong(issuedNs)
                    .putLong(request.connectionId)
                    .putInt(request.sourceAddress.getPort())
                    .flip());
            mac.update(request.sourceAddress.getAddress().getAddress());
            return Arrays.copyOf(mac.doFinal(parameters), MAC_BYTES);
        }
    }
}
