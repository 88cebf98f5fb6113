package io.fizeau.plugins.quic;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A listener on a UDP socket. Its connections share the socket, so the socket stays open until they have closed too.
 * Confined to the event loop, except for its accessors and counters.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a close has no outcome to handle
final class QuicListener implements Listener {
    private final QuicNode node;
    private final Channel socket;
    private final ConnectionHandler handler;
    private final Map<QuicChannel, QuicConnection> connections = new HashMap<>();
    private final AtomicLong acceptedCount = new AtomicLong();
    private volatile @Nullable Address address; // written once, after the bind
    private boolean isClosed;

    QuicListener(final QuicNode node, final Channel socket, final ConnectionHandler handler) {
        this.node = node;
        this.socket = socket;
        this.handler = handler;
    }

    Listener onBound() {
        address = HostPort.of((InetSocketAddress) socket.localAddress());
        return this;
    }

    ChannelHandler connectionInitializer() {
        return new ChannelInitializer<QuicChannel>() {
            @Override
            protected void initChannel(final QuicChannel channel) {
                channel.closeFuture().addListener(closed -> {
                    connections.remove(channel);
                    node.driver().eventLoop().execute(QuicListener.this::closeSocketIfUnused);
                });
                if (isClosed) {
                    channel.close();
                }
            }
        };
    }

    /** Returns the handler of new streams. The first stream creates the connection, so its handshake is complete. */
    ChannelHandler streamInitializer() {
        return new ChannelInitializer<QuicStreamChannel>() {
            @Override
            protected void initChannel(final QuicStreamChannel stream) {
                if (isClosed && !connections.containsKey(stream.parent())) {
                    stream.parent().close();
                } else {
                    connections
                            .computeIfAbsent(stream.parent(), QuicListener.this::accept)
                            .addStream(stream);
                }
            }
        };
    }

    private QuicConnection accept(final QuicChannel channel) {
        acceptedCount.incrementAndGet();
        final HostPort peer = HostPort.of((InetSocketAddress) Objects.requireNonNull(channel.remoteSocketAddress()));
        final QuicConnection connection = new QuicConnection(node, peer, handler, true);
        connection.attach(channel);
        return node.add(connection);
    }

    private void closeSocketIfUnused() {
        if (isClosed && connections.isEmpty()) {
            socket.close();
        }
    }

    @Override
    public Address address() {
        return Objects.requireNonNull(address, "not bound");
    }

    @Override
    public ThreadingMode threadingMode() {
        return node.threadingMode();
    }

    @Override
    public long acceptedCount() {
        return acceptedCount.get();
    }

    @Override
    public long rejectedCount() {
        return 0; // the library discards invalid datagrams without counting them
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            closeSocketIfUnused();
            // With NIO and io_uring, the kernel releases the port only in a later iteration.
            node.driver().await(node.driver().eventLoop().schedule(() -> {}, 1, TimeUnit.MILLISECONDS));
        }
    }
}
