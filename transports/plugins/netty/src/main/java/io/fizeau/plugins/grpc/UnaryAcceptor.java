package io.fizeau.plugins.grpc;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.plugins.loop.ChannelListener;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.agrona.DirectBuffer;

/** Maps each HTTP/2 connection of a gRPC server to a {@link ServerUnaryConnection}. Thread-safe. */
final class UnaryAcceptor extends ServerTransportFilter implements ServerCallExecutorSupplier {
    private static final Attributes.Key<ServerUnaryConnection> CONNECTION = Attributes.Key.create("connection");

    private final GrpcNode node;
    private final ChannelListener listener;
    private final ConnectionHandler handler;
    private final Map<SocketAddress, Channel> channels = new ConcurrentHashMap<>();

    UnaryAcceptor(final GrpcNode node, final ChannelListener listener, final ConnectionHandler handler) {
        this.node = node;
        this.listener = listener;
        this.handler = handler;
        // gRPC has no API to close one client's connection, so this handler records the accepted channels.
        listener.channel().pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(final ChannelHandlerContext context, final Object message) {
                final Channel channel = (Channel) message;
                final SocketAddress peer = channel.remoteAddress();
                channels.put(peer, channel);
                context.fireChannelRead(channel);
                channel.closeFuture().addListener(closed -> channels.remove(peer, channel));
            }
        });
    }

    /** Returns the client's address, given the attributes of a call or a transport. */
    static HostPort peerOf(final Attributes attributes) {
        return HostPort.of((InetSocketAddress) Objects.requireNonNull(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
    }

    @Override
    public Attributes transportReady(final Attributes attributes) {
        final Channel channel = Objects.requireNonNull(channels.get(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
        final ServerUnaryConnection connection =
                node.add(new ServerUnaryConnection(node, channel, peerOf(attributes), handler));
        listener.onAccepted();
        channel.closeFuture().addListener(closed -> connection.dispatchClose(CloseReason.PEER_CLOSED));
        connection.dispatchOpen();
        return attributes.toBuilder().set(CONNECTION, connection).build();
    }

    /** Returns the executor of the call's connection, because a pool would start its calls in any order. */
    @Override
    public <Q, R> Executor getExecutor(final ServerCall<Q, R> call, final Metadata headers) {
        return connectionOf(call).executor;
    }

    /** Returns the listener of a new call. */
    ServerCall.Listener<DirectBuffer> startCall(final ServerCall<DirectBuffer, DirectBuffer> call) {
        return connectionOf(call).startCall(call);
    }

    private static ServerUnaryConnection connectionOf(final ServerCall<?, ?> call) {
        return Objects.requireNonNull(call.getAttributes().get(CONNECTION));
    }
}
