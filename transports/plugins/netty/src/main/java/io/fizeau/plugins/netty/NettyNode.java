package io.fizeau.plugins.netty;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.ChannelListener;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.fizeau.transports.socket.SocketOptions;
import io.fizeau.transports.tls.engine.TlsContexts;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A node that bootstraps Netty channels on its event loop. */
final class NettyNode extends LoopNode {
    private final Settings options;
    private final Optional<TlsContexts> tls;

    NettyNode(
            final LoopSettings settings,
            final Settings options,
            final Optional<TlsContexts> tls,
            final NodeContext context) {
        super(settings, context);
        this.options = options;
        this.tls = tls;
    }

    private void configure(final Channel channel, final boolean isAccepted) {
        tls.ifPresent(contexts -> {
            final SslHandler handler = new SslHandler(contexts.newEngine(isAccepted));
            handler.setHandshakeTimeoutMillis(settings().connectTimeoutMs());
            channel.pipeline().addLast(handler);
        });
        channel.config().setOption(ChannelOption.TCP_NODELAY, options.get(SocketOptions.NO_DELAY));
        channel.config()
                .setWriteBufferWaterMark(new WriteBufferWaterMark(
                        options.get(NettyTransport.LOW_WATER_MARK), options.get(NettyTransport.HIGH_WATER_MARK)));
        setBuffer(channel, ChannelOption.SO_SNDBUF, options.get(SocketOptions.SEND_BUFFER));
        setBuffer(channel, ChannelOption.SO_RCVBUF, options.get(SocketOptions.RECEIVE_BUFFER));
    }

    @Override
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) throws IOException {
        final ChannelListener listener = new ChannelListener(this);
        // The handshake fixes the window scale, so an accepted socket must inherit its buffer.
        setBuffer(listener.channel(), ChannelOption.SO_RCVBUF, options.get(SocketOptions.RECEIVE_BUFFER));
        return listener.bind(address, channel -> {
            listener.onAccepted();
            configure(channel, true);
            final HostPort peer = HostPort.of((InetSocketAddress) channel.remoteAddress());
            add(new NettyConnection(this, channel, peer, handler, listener));
        });
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final InetSocketAddress remoteAddress = address.resolve();
        final Channel channel = settings().io().newClientChannel();
        configure(channel, false);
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
