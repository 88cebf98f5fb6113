package peers;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicClientCodecBuilder;
import io.netty.handler.codec.quic.QuicCodecBuilder;
import io.netty.handler.codec.quic.QuicServerCodecBuilder;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.codec.quic.QuicStreamType;
import java.net.InetSocketAddress;

/** The handlers of {@link NettyLoop} on one QUIC stream. It sets only the limits for which the library's default is 0, and socket buffers that hold the window. */
final class QuicLoop {
    private static final int WINDOW_BYTES = 2 << 20;

    public static void main(String[] args) throws Exception {
        Keys keys = Keys.load();
        NettyLoop.spin(() -> Side.IS_SERVER ? serve(keys) : connect(keys));
    }

    private static Channel serve(Keys keys) throws Exception {
        Channel socket = bind(
                new QuicServerCodecBuilder().streamHandler(NettyLoop.pipeline()), QuicSslContextBuilder.forServer(keys.identity(), null));
        Side.announce(((InetSocketAddress) socket.localAddress()).getPort());
        return socket;
    }

    private static Channel connect(Keys keys) throws Exception {
        Channel socket = bind(
                new QuicClientCodecBuilder(),
                QuicSslContextBuilder.forClient().trustManager(keys.trust()).endpointIdentificationAlgorithm(null));
        return QuicChannel.newBootstrap(socket)
                .handler(new ChannelInboundHandlerAdapter())
                .remoteAddress(Side.ADDRESS)
                .connect()
                .get()
                .createStream(QuicStreamType.BIDIRECTIONAL, NettyLoop.pipeline())
                .get();
    }

    private static Channel bind(QuicCodecBuilder<?> codec, QuicSslContextBuilder tls) throws Exception {
        codec.sslContext(tls.applicationProtocols("loop").build())
                .initialMaxStreamsBidirectional(1)
                .initialMaxData(WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalLocal(WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalRemote(WINDOW_BYTES);
        return new Bootstrap()
                .group(NettyLoop.LOOP)
                .channel(EpollDatagramChannel.class)
                .option(ChannelOption.SO_RCVBUF, WINDOW_BYTES)
                .option(ChannelOption.SO_SNDBUF, WINDOW_BYTES)
                .handler(codec.build())
                .bind(Side.ADDRESS.getAddress(), 0)
                .sync()
                .channel();
    }
}
