package io.fizeau.plugins.netty;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.ChannelListener;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;

/** A node that bootstraps Netty channels on its event loop. */
final class NettyNode extends LoopNode {
    NettyNode(final LoopSettings settings, final NodeContext context) {
        super(settings, context);
    }

    @Override
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) throws IOException {
        final ChannelListener listener = new ChannelListener(this);
        final ChannelFactory<ServerChannel> channelFactory = listener::channel;
        final ChannelFuture bound = new ServerBootstrap()
                .group(driver().eventLoop())
                .channelFactory(channelFactory)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        listener.onAccepted();
                        final HostPort peer = HostPort.of((InetSocketAddress) channel.remoteAddress());
                        add(new NettyConnection(NettyNode.this, channel, peer, handler, listener));
                    }
                })
                .bind(address);
        driver().await(bound);
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause());
        }
        return listener.onBound();
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final InetSocketAddress remoteAddress = address.resolve();
        final Channel channel = settings().io().newClientChannel();
        channel.config().setConnectTimeoutMillis(settings().connectTimeoutMs());
        final NettyConnection connection = new NettyConnection(this, channel, address, handler, null);
        // Registration gives the channel its event loop at once, so the connection can be closed from here on.
        final ChannelFuture registered = driver().eventLoop().register(channel);
        final ChannelFutureListener onConnected = connected -> {
            if (!connected.isSuccess()) {
                connection.dispatchClose(CloseReason.UNREACHABLE);
            }
        };
        add(connection);
        registered.addListener(done -> channel.connect(remoteAddress).addListener(onConnected));
        return connection;
    }
}
