package io.fizeau.transports.datagram.node;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.transports.datagram.session.ListeningEndpoint;
import io.fizeau.transports.datagram.session.Memory;
import io.fizeau.transports.datagram.session.Session;
import io.fizeau.transports.datagram.session.SessionSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** The socket of a listener, and of all connections that it accepted. */
final class ListeningSocket extends NodeSocket implements Listener {
    private static final int KEY_BYTES = 32;
    private static final int MOST_SESSIONS = 1 << 16;

    private final HostPort address;
    private final ConnectionHandler handler;
    private final ListeningEndpoint endpoint;
    private final long receivingBytes; // of a session, as the next one
    private final long sendingBytes;
    private boolean isListening = true; // under the lock
    private long accepted; // under the lock

    ListeningSocket(
            final DatagramNode node,
            final DatagramChannel channel,
            final HostPort address,
            final ConnectionHandler handler) {
        super(node, channel, address.text());
        final SessionSettings settings = node.options.session();
        this.address = address;
        this.handler = handler;
        this.receivingBytes = settings.receivingBytes();
        this.sendingBytes = settings.sendingBytes();
        final byte[] key = new byte[KEY_BYTES];
        node.random.nextBytes(key);
        this.endpoint = new ListeningEndpoint(
                settings, key, node.random.nextLong(), MOST_SESSIONS, this, this::onAccept, tools);
    }

    @Override
    boolean receive(final Memory memory) {
        final ByteBuffer bytes = memory.bytes().clear();
        final SocketAddress from;
        try {
            from = channel.receive(bytes);
        } catch (final IOException e) {
            onFailure("receive at", e);
            return false;
        }
        if (from == null) {
            return false;
        }
        final int length = bytes.position();
        lock();
        try {
            final long nowNs = nowNs();
            final Session session =
                    endpoint.onDatagram((InetSocketAddress) from, memory, 0, length, isListening, nowNs);
            if (session != null && session.user() instanceof DatagramConnection connection) {
                connection.received(nowNs);
            }
        } finally {
            unlock();
        }
        return true;
    }

    /** Null if the connections of this process have no memory left for another one. */
    private @Nullable DatagramConnection onAccept(final InetSocketAddress remote) {
        if (!MemoryBudget.ofProcess(false).reserve(receivingBytes)) {
            return null;
        }
        if (!MemoryBudget.ofProcess(true).reserve(sendingBytes)) {
            MemoryBudget.ofProcess(false).release(receivingBytes);
            return null;
        }
        accepted++;
        return new DatagramConnection(node, this, HostPort.of(remote), handler, true);
    }

    @Override
    public boolean send(final InetSocketAddress to, final Memory memory, final int offset, final int length) {
        try {
            return channel.send(bytes(memory, offset, length), to) > 0;
        } catch (final IOException e) {
            onFailure("send from", e);
            return true;
        }
    }

    @Override
    void ended(final DatagramConnection connection) {
        MemoryBudget.ofProcess(false).release(receivingBytes);
        MemoryBudget.ofProcess(true).release(sendingBytes);
        final boolean isLast = locked(() -> {
            connection.session().close();
            endpoint.forget(connection.session(), nowNs());
            return !isListening && endpoint.size() == 0;
        });
        if (isLast) {
            node.close(this);
        }
    }

    @Override
    public Address address() {
        return address;
    }

    @Override
    public Driving driving() {
        return node.driving;
    }

    /** Lets nobody in any more; the socket stays open for the connections that there are. */
    @Override
    public void close() {
        final boolean isLast = locked(() -> {
            isListening = false;
            return endpoint.size() == 0;
        });
        if (isLast) {
            node.close(this);
        }
    }

    @Override
    public long acceptedCount() {
        return locked(() -> accepted);
    }

    @Override
    public long rejectedCount() {
        return locked(() -> tools.counters().rejected + tools.counters().refused);
    }
}
