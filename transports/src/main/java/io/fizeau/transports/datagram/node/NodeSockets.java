package io.fizeau.transports.datagram.node;

import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of a node. Up to {@link #MAX_DIRECT_READ_SOCKETS} sockets are read round-robin; a larger number is
 * multiplexed with a selector. Any thread may remove a socket.
 */
final class NodeSockets {
    /** The maximum number of sockets that are read without a selector. A select costs about as much as two reads. */
    static final int MAX_DIRECT_READ_SOCKETS = 2;

    private static final NodeSocket[] NO_SOCKETS = {};

    private final ErrorHandler errors;
    private final Consumer<SelectionKey> onSelected = this::onSelected;
    private final ArrayDeque<NodeSocket> readySockets = new ArrayDeque<>(); // polling thread only
    private final Object lock = new Object();
    private final List<NodeSocket> sockets = new ArrayList<>(); // guarded by lock
    private final Map<String, Long> closedSocketCounters = new LinkedHashMap<>(); // guarded by lock
    private volatile NodeSocket[] directReadSockets = NO_SOCKETS; // written under lock
    private volatile @Nullable Selector selector; // written under lock
    private boolean isClosed; // guarded by lock
    private int roundRobinIndex; // polling thread only

    NodeSockets(final ErrorHandler errors) {
        this.errors = errors;
    }

    /** Adds a socket, or returns false if the node is closed. Called by the polling thread. */
    boolean add(final NodeSocket socket) {
        synchronized (lock) {
            if (isClosed) {
                return false;
            }
            sockets.add(socket);
            updatePollingMode();
        }
        return true;
    }

    /** Closes a socket, and frees its port at once. */
    void close(final NodeSocket socket) {
        final Map<String, Long> socketCounters = socket.counters();
        socket.closeChannel();
        synchronized (lock) {
            if (!sockets.remove(socket)) {
                return;
            }
            socketCounters.forEach((name, value) -> closedSocketCounters.merge(name, value, Long::sum));
            updatePollingMode();
        }
        purgeCancelledKeys();
    }

    private void updatePollingMode() {
        final boolean shouldReadDirectly = sockets.size() <= MAX_DIRECT_READ_SOCKETS;
        if (!shouldReadDirectly) {
            try {
                Selector currentSelector = selector;
                if (currentSelector == null) {
                    currentSelector = Selector.open();
                    selector = currentSelector;
                }
                for (final NodeSocket socket : sockets) {
                    register(socket, currentSelector);
                }
            } catch (final IOException e) {
                throw SocketErrors.operationFailed("open a selector", e);
            }
        }
        directReadSockets = shouldReadDirectly ? sockets.toArray(NO_SOCKETS) : NO_SOCKETS;
    }

    private static void register(final NodeSocket socket, final Selector selector) throws IOException {
        try {
            socket.register(selector);
        } catch (final ClosedChannelException expected) {
            // Closed by another thread, which will remove it.
        }
    }

    /** Receives datagrams until the loop's message limit is reached. Called by the polling thread. */
    void receive(final DatagramLoop loop) {
        final NodeSocket[] directSockets = directReadSockets;
        if (directSockets.length > 0) {
            // Rotate the start index so that a small limit does not starve a socket.
            roundRobinIndex = (roundRobinIndex + 1) & Integer.MAX_VALUE;
            for (int i = 0; i < directSockets.length && loop.canReceive(); i++) {
                loop.drain(directSockets[directSockets.length == 1 ? 0 : (roundRobinIndex + i) % directSockets.length]);
            }
            return;
        }
        final Selector currentSelector = selector;
        if (currentSelector == null) {
            return;
        }
        select(currentSelector, onSelected);
        for (int remaining = readySockets.size(); remaining > 0 && loop.canReceive(); remaining--) {
            final NodeSocket socket = readySockets.poll();
            if (socket == null) {
                return;
            }
            socket.isQueued = false;
            if (!loop.drain(socket)) {
                enqueue(socket);
            }
        }
    }

    private void onSelected(final SelectionKey key) {
        enqueue((NodeSocket) key.attachment());
    }

    private void enqueue(final NodeSocket socket) {
        if (!socket.isQueued) {
            socket.isQueued = true;
            readySockets.add(socket);
        }
    }

    /** Deregisters cancelled keys. A closed socket keeps its descriptor and port until its key is deregistered. */
    private void purgeCancelledKeys() {
        final Selector currentSelector = selector;
        if (currentSelector != null) {
            select(currentSelector, ignored -> {});
        }
    }

    private void select(final Selector currentSelector, final Consumer<SelectionKey> action) {
        try {
            currentSelector.selectNow(action);
        } catch (final IOException e) {
            errors.onError(SocketErrors.operationFailed("select", e));
        } catch (final ClosedSelectorException expected) {
            // Another thread has closed the selector, which deregisters all keys.
        }
    }

    Map<String, Long> counters() {
        final Map<String, Long> sums;
        final List<NodeSocket> openSockets;
        synchronized (lock) {
            sums = new LinkedHashMap<>(closedSocketCounters);
            openSockets = List.copyOf(sockets);
        }
        openSockets.forEach(socket -> socket.counters().forEach((name, value) -> sums.merge(name, value, Long::sum)));
        return sums;
    }

    /** Closes all remaining sockets and rejects new ones. */
    void closeAll() {
        final List<NodeSocket> remainingSockets;
        synchronized (lock) {
            isClosed = true;
            remainingSockets = List.copyOf(sockets);
        }
        remainingSockets.forEach(this::close);
        final Selector currentSelector = selector;
        if (currentSelector != null) {
            try {
                currentSelector.close();
            } catch (final IOException e) {
                errors.onError(SocketErrors.operationFailed("close the selector", e));
            }
        }
    }
}
