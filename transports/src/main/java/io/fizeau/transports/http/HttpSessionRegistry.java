package io.fizeau.transports.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.NodeContext;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The sessions of one listener, indexed by their cryptographically random IDs. Thread-safe. */
final class HttpSessionRegistry {
    private static final int ID_RANDOM_BYTES = 16;
    private static final int MAX_CLOSED_IDS = 1024;
    /** The estimated heap size of a session and its initial receive buffer. */
    private static final int STATE_BYTES = 6 << 10;

    private final HttpOptions options;
    private final ConnectionHandler handler;
    final NodeContext context;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, HttpServerSession> sessionsById = new ConcurrentHashMap<>();
    private final AtomicLong openedCount = new AtomicLong();
    private final Set<String> closedIds = new LinkedHashSet<>(); // guarded by itself; oldest first
    private volatile boolean isAccepting = true; // written by the thread that closes the listener

    HttpSessionRegistry(final HttpOptions options, final ConnectionHandler handler, final NodeContext context) {
        this.options = options;
        this.handler = handler;
        this.context = context;
    }

    /**
     * Creates a session that is not open yet, or returns null at the session limit or after {@link #stopAccepting}.
     *
     * @throws io.fizeau.core.memory.MemoryBudgetExceededException if the memory budget is exhausted.
     */
    @Nullable
    HttpServerSession add(final Address remote) {
        if (!isAccepting || sessionsById.size() >= options.maxSessions()) {
            return null;
        }
        final byte[] bytes = new byte[ID_RANDOM_BYTES];
        random.nextBytes(bytes);
        final String id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        final HttpServerSession session = new HttpServerSession(this, options, id, remote, handler);
        session.memory.admit(STATE_BYTES, 2L * BufferLease.UNCOUNTED_BYTES);
        sessionsById.put(id, session);
        openedCount.incrementAndGet();
        return session;
    }

    @Nullable
    HttpServerSession find(final String id) {
        return sessionsById.get(id);
    }

    /** Returns whether the server recently closed a session with this ID. */
    boolean isRecentlyClosed(final String id) {
        synchronized (closedIds) {
            return closedIds.contains(id);
        }
    }

    void remove(final HttpServerSession session, final @Nullable CloseReason reason) {
        sessionsById.remove(session.id());
        if (reason == CloseReason.PEER_CLOSED) {
            return;
        }
        synchronized (closedIds) {
            closedIds.add(session.id());
            if (closedIds.size() > MAX_CLOSED_IDS) {
                closedIds.remove(closedIds.iterator().next());
            }
        }
    }

    void checkTimeouts(final long nowNs) {
        sessionsById.values().forEach(session -> session.checkTimeout(nowNs));
    }

    void stopAccepting() {
        isAccepting = false;
    }

    boolean isAccepting() {
        return isAccepting;
    }

    void closeAll() {
        List.copyOf(sessionsById.values()).forEach(HttpServerSession::close);
    }

    long openedCount() {
        return openedCount.get();
    }
}
