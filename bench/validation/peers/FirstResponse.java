package peers;

import io.grpc.*;
import io.grpc.netty.*;
import io.netty.bootstrap.*;
import io.netty.buffer.*;
import io.netty.channel.*;
import io.netty.channel.Channel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.*;
import io.netty.handler.codec.http.*;
import io.netty.handler.codec.http2.*;
import io.netty.handler.codec.quic.*;
import io.netty.handler.ssl.SslHandler;
import java.io.*;
import java.net.*;
import java.util.concurrent.*;
import java.util.function.*;
import javax.net.ssl.*;

/**
 * Prints the round trips from a connect to the first response, with a bare library behind a delaying relay. Arguments:
 * socket, netty, http1, http2, grpc or quic; and whether to add TLS.
 */
final class FirstResponse {
    private static final long DELAY_MS = 100;
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final EventLoopGroup LOOP = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    private final CompletableFuture<Long> responseNs = new CompletableFuture<>();
    private final Keys keys = Keys.load();
    private final SSLContext tls;
    private long startNs;

    private FirstResponse(boolean isSecure) throws Exception {
        tls = isSecure ? keys.context() : null;
    }

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        long fastestNs = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            FirstResponse trial = new FirstResponse(Boolean.parseBoolean(args[1]));
            switch (args[0]) {
                case "socket" -> trial.socket();
                case "grpc" -> trial.grpc();
                case "quic" -> trial.quic();
                default -> trial.netty(args[0]);
            }
            fastestNs = Math.min(fastestNs, trial.responseNs.get(1, TimeUnit.MINUTES) - trial.startNs);
        }
        System.out.println("round trips " + fastestNs / TimeUnit.MILLISECONDS.toNanos(2 * DELAY_MS));
        Runtime.getRuntime().halt(0);
    }

    private void onResponse() {
        responseNs.complete(System.nanoTime());
    }

    private void socket() throws Exception {
        ServerSocket server = tls == null ? new ServerSocket() : tls.getServerSocketFactory().createServerSocket();
        server.bind(new InetSocketAddress(HOST, 0));
        new Thread(new FutureTask<>(() -> {
                    Socket accepted = server.accept();
                    accepted.setTcpNoDelay(true);
                    return accepted.getInputStream().transferTo(accepted.getOutputStream());
                }))
                .start();
        Socket client = tls == null ? new Socket() : tls.getSocketFactory().createSocket();
        client.setTcpNoDelay(true);
        client.connect(startTcpRelay(server.getLocalSocketAddress()));
        client.getOutputStream().write(1);
        if (client.getInputStream().read() == 1) {
            onResponse();
        }
    }

    private void netty(String protocol) throws Exception {
        SocketAddress server = listen(channel -> addCodec(channel, protocol, false).addLast(onRead((peer, message) -> {
            if (message instanceof ByteBuf) {
                peer.writeAndFlush(message);
            } else if (message instanceof LastHttpContent) {
                peer.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.NO_CONTENT));
            } else if (message instanceof Http2HeadersFrame frame) {
                peer.writeAndFlush(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers().status("204"), true).stream(frame.stream()));
            }
        })));
        Channel client = connect(startTcpRelay(server), channel -> addCodec(channel, protocol, true)).sync().channel();
        ChannelHandler reader = onRead((peer, message) -> onResponse());
        switch (protocol) {
            case "http2" -> new Http2StreamChannelBootstrap(client).handler(reader).open().get()
                    .writeAndFlush(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers().method("GET").scheme("http").path("/"), true));
            case "http1" -> client.pipeline().addLast(reader)
                    .writeAndFlush(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"));
            default -> client.pipeline().addLast(reader).writeAndFlush(Unpooled.copyInt(1));
        }
    }

    private ChannelPipeline addCodec(Channel channel, String protocol, boolean isClient) {
        ChannelPipeline pipeline = channel.pipeline();
        if (tls != null) {
            SSLEngine engine = tls.createSSLEngine();
            engine.setUseClientMode(isClient);
            pipeline.addLast(new SslHandler(engine));
        }
        return switch (protocol) {
            case "http1" -> pipeline.addLast(isClient ? new HttpClientCodec() : new HttpServerCodec());
            case "http2" -> isClient
                    ? pipeline.addLast(Http2FrameCodecBuilder.forClient().build(), new Http2MultiplexHandler(onInit(pushed -> {})))
                    : pipeline.addLast(Http2FrameCodecBuilder.forServer().build());
            default -> pipeline;
        };
    }

    private void grpc() throws Exception {
        MethodDescriptor.Marshaller<InputStream> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(InputStream message) {
                return message;
            }

            @Override
            public InputStream parse(InputStream message) {
                return message;
            }
        };
        var method = MethodDescriptor.newBuilder(bytes, bytes).setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("A/B").build();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(HOST, 0))
                .addService(ServerServiceDefinition.builder("A").addMethod(method, (call, headers) -> {
                    call.request(1);
                    return new ServerCall.Listener<InputStream>() {
                        @Override
                        public void onHalfClose() {
                            call.sendHeaders(new Metadata());
                            call.sendMessage(InputStream.nullInputStream());
                            call.close(Status.OK, new Metadata());
                        }
                    };
                }).build())
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress(startTcpRelay(server.getListenSockets().get(0))).usePlaintext().build();
        var call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<InputStream>() {
            @Override
            public void onMessage(InputStream message) {
                onResponse();
                channel.shutdown();
            }
        }, new Metadata());
        call.request(1);
        call.sendMessage(InputStream.nullInputStream());
        call.halfClose();
    }

    private void quic() throws Exception {
        Channel server = bindUdp(quicCodec(
                new QuicServerCodecBuilder().streamHandler(onInit(stream -> stream.pipeline().addLast(onRead(Channel::writeAndFlush)))),
                QuicSslContextBuilder.forServer(keys.identity(), null)));
        Channel client = bindUdp(quicCodec(
                new QuicClientCodecBuilder(),
                QuicSslContextBuilder.forClient().trustManager(keys.trust()).endpointIdentificationAlgorithm(null)));
        Channel relay = bindUdp(onRead((self, message) -> {
            DatagramPacket packet = (DatagramPacket) message;
            Channel target = packet.sender().equals(server.localAddress()) ? client : server;
            later(() -> self.writeAndFlush(new DatagramPacket(packet.content(), (InetSocketAddress) target.localAddress())));
        }));
        startNs = System.nanoTime();
        QuicChannel.newBootstrap(client).handler(onInit(channel -> {})).remoteAddress(relay.localAddress()).connect().get()
                .createStream(QuicStreamType.BIDIRECTIONAL, onRead((stream, message) -> onResponse())).get()
                .writeAndFlush(Unpooled.copyInt(1));
    }

    private static ChannelHandler quicCodec(QuicCodecBuilder<?> codec, QuicSslContextBuilder tls) {
        return codec.sslContext(tls.applicationProtocols("echo").build())
                .initialMaxStreamsBidirectional(1)
                .initialMaxData(1024)
                .initialMaxStreamDataBidirectionalLocal(1024)
                .initialMaxStreamDataBidirectionalRemote(1024)
                .build();
    }

    /** A relay cannot delay TCP's handshake. So the clock starts a round trip early, and the server accepts after one delay. */
    private SocketAddress startTcpRelay(SocketAddress server) throws Exception {
        SocketAddress relay = listen(client -> {
            ChannelFuture connected = connect(server, channel -> {
                channel.config().setAutoRead(false);
                channel.pipeline().addLast(onRead((self, bytes) -> later(() -> client.writeAndFlush(bytes))));
            });
            client.pipeline().addLast(onRead((self, bytes) -> later(() -> connected.channel().writeAndFlush(bytes))));
            later(() -> connected.channel().config().setAutoRead(true));
        });
        startNs = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(2 * DELAY_MS);
        return relay;
    }

    private static void later(Runnable task) {
        LOOP.schedule(task, DELAY_MS, TimeUnit.MILLISECONDS);
    }

    private static SocketAddress listen(Consumer<Channel> init) throws Exception {
        return new ServerBootstrap().group(LOOP).channel(NioServerSocketChannel.class).childHandler(onInit(init))
                .bind(HOST, 0).sync().channel().localAddress();
    }

    private static ChannelFuture connect(SocketAddress address, Consumer<Channel> init) {
        return new Bootstrap().group(LOOP).channel(NioSocketChannel.class).handler(onInit(init)).connect(address);
    }

    private static Channel bindUdp(ChannelHandler handler) throws Exception {
        return new Bootstrap().group(LOOP).channel(NioDatagramChannel.class).handler(handler).bind(HOST, 0).sync().channel();
    }

    private static ChannelHandler onInit(Consumer<Channel> action) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                action.accept(channel);
            }
        };
    }

    private static ChannelHandler onRead(BiConsumer<Channel, Object> action) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                action.accept(context.channel(), message);
            }
        };
    }
}
