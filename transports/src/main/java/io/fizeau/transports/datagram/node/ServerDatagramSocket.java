package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramSession;
import io.fizeau.transports.datagram.session.ServerEndpoint;
import io.fizeau.transports.datagram.session.SessionSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** The socket shared by a listener and all connections that it accepted. */
final class ServerDatagramSocket extends NodeSocket implements Listener {
    private static final int KEY_BYTES = 32;
    private static final int MAX_SESSIONS = 1 << 16;

    private final HostPort address;
    private final ConnectionHandler handler;
    private final ServerEndpoint endpoint;
    private final long receiveMemoryBytes; // per session
    private final long sendMemoryBytes;
    private boolean isListening = true; // guarded by the socket lock
    private long acceptedCount; // guarded by the socket lock

    ServerDatagramSocket(
            final DatagramNode node,
            final DatagramChannel channel,
            final HostPort address,
            final ConnectionHandler handler) {
        super(node, channel, address.text());
        final SessionSettings settings = node.options.session();
        this.address = address;
        this.handler = handler;
        this.receiveMemoryBytes = settings.receiveMemoryBytes();
        this.sendMemoryBytes = settings.sendMemoryBytes();
        final byte[] key = new byte[KEY_BYTES];
        node.random.nextBytes(key);
        this.endpoint = new ServerEndpoint(
                settings, key, node.random.nextLong(), MAX_SESSIONS, this, this::onAccept, resources);
    }

    @Override
    boolean receive(final DatagramBuffer buffer) {
        final ByteBuffer bytes = buffer.byteBuffer().clear();
        final SocketAddress sourceAddress;
        try {
            sourceAddress = channel.receive(bytes);
        } catch (final IOException e) {
            onFailure("receive at", e);
            return false;
        }
        if (sourceAddress == null) {
            return false;
        }
        final int length = bytes.position();
        lock();
        try {
            final long nowNs = nowNs();
            final DatagramSession session =
                    endpoint.onDatagram((InetSocketAddress) sourceAddress, buffer, 0, length, isListening, nowNs);
            if (session != null && session.handler() instanceof DatagramConnection connection) {
                connection.onDatagramReceived(nowNs);
            }
        } finally {
            unlock();
        }
        return true;
    }

    /** Creates a connection, or returns null if the process-wide memory budget is exhausted. */
    private @Nullable DatagramConnection onAccept(final InetSocketAddress remote) {
        if (!MemoryBudget.ofProcess(false).reserve(receiveMemoryBytes)) {
            return null;
        }
        if (!MemoryBudget.ofProcess(true).reserve(sendMemoryBytes)) {
            MemoryBudget.ofProcess(false).release(receiveMemoryBytes);
            return null;
        }
        acceptedCount++;
        return new DatagramConnection(node, this, HostPort.of(remote), handler, true);
    }

    @Override
    public boolean send(
            final InetSocketAddress remoteAddress, final DatagramBuffer buffer, final int offset, final int length) {
        try {
            return channel.send(byteBufferOf(buffer, offset, length), remoteAddress) > 0;
        } catch (final IOException e) {
            onFailure("send from", e);
            return true;
        }
    }

    @Override
    void onConnectionClosed(final DatagramConnection connection) {
        MemoryBudget.ofProcess(false).release(receiveMemoryBytes);
        MemoryBudget.ofProcess(true).release(sendMemoryBytes);
        final boolean isUnused = withLock(() -> {
            connection.session().close();
            endpoint.remove(connection.session(), nowNs());
            return !isListening && endpoint.size() == 0;
        });
        if (isUnused) {
            node.close(this);
        }
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public ThreadingMode threadingMode() {
        return node.threadingMode;
    }

    /** Stops accepting. The socket stays open for existing connections. */
    @Override
    public void close() {
        final boolean isUnused = withLock(() -> {
            isListening = false;
            return endpoint.size() == 0;
        });
        if (isUnused) {
            node.close(this);
        }
    }

    @Override
    public long acceptedCount() {
        return withLock(() -> acceptedCount);
    }

    @Override
    public long rejectedCount() {
        return withLock(() -> resources.dropCounters().rejected + resources.dropCounters().refused);
    }
}
