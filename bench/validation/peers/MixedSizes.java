package peers;

import io.grpc.*;
import io.grpc.netty.*;
import io.netty.bootstrap.*;
import io.netty.buffer.*;
import io.netty.channel.*;
import io.netty.channel.Channel;
import io.netty.channel.epoll.*;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http2.*;
import io.netty.handler.codec.quic.*;
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;
import java.util.function.*;

/**
 * Prints the p99 of small requests beside large ones, in an open loop on one connection of a bare library. Each request has its own
 * call or stream, and begins with the length of its response. The argument is grpc, http2 or quic, and properties describe the load.
 */
final class MixedSizes {
    private static final int SMALL_BYTES = 64;
    private static final int WARM_UP_SECONDS = 4;
    private static final int MAX_STREAMS = 1024;
    private static final int WINDOW_BYTES = Integer.getInteger("windowBytes");
    private static final InetSocketAddress BIND = new InetSocketAddress(System.getProperty("bind"), Integer.getInteger("port"));
    private static final InetSocketAddress SERVER = new InetSocketAddress(System.getProperty("host"), BIND.getPort());
    private static final EventLoopGroup CLIENT_LOOP = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private static final EventLoopGroup SERVER_LOOP = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());

    /** Sends a request, and reports the length of its complete response. */
    private interface Client {
        void call(byte[] request, IntConsumer onResponse);
    }

    public static void main(String[] args) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Client client = switch (args[0]) {
            case "grpc" -> grpc();
            case "http2" -> http2();
            default -> quic();
        };
        int rate = Integer.getInteger("rate");
        SplittableRandom random = new SplittableRandom(Long.getLong("seed"));
        List<CompletableFuture<Long>> smallNs = new ArrayList<>();
        List<CompletableFuture<Long>> all = new ArrayList<>();
        long startNs = System.nanoTime();
        for (long i = 0; i < (long) rate * (WARM_UP_SECONDS + Integer.getInteger("seconds")); i++) {
            boolean isLarge = random.nextInt(100) < Integer.getInteger("largePercent");
            int responseBytes = isLarge ? Integer.getInteger("responseBytes") : SMALL_BYTES;
            byte[] request = ByteBuffer.allocate(isLarge ? Integer.getInteger("requestBytes") : SMALL_BYTES).putInt(responseBytes).array();
            long intendedNs = startNs + i * 1_000_000_000 / rate;
            while (System.nanoTime() < intendedNs) {
                LockSupport.parkNanos(intendedNs - System.nanoTime());
            }
            CompletableFuture<Long> latencyNs = new CompletableFuture<>();
            client.call(request, length -> {
                if (length == responseBytes) {
                    latencyNs.complete(System.nanoTime() - intendedNs);
                } else {
                    latencyNs.completeExceptionally(new IOException(length + " B instead of " + responseBytes));
                }
            });
            all.add(latencyNs);
            if (!isLarge && i >= (long) rate * WARM_UP_SECONDS) {
                smallNs.add(latencyNs);
            }
        }
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        long[] sortedNs = smallNs.stream().mapToLong(CompletableFuture::join).sorted().toArray();
        System.out.println(sortedNs[(int) Math.ceil(0.99 * sortedNs.length) - 1]);
        Runtime.getRuntime().halt(0);
    }

    private static Client grpc() throws Exception {
        MethodDescriptor.Marshaller<byte[]> bytes = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(byte[] message) {
                return new ByteArrayInputStream(message);
            }

            @Override
            public byte[] parse(InputStream message) {
                try {
                    return message.readAllBytes();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        var method = MethodDescriptor.newBuilder(bytes, bytes).setType(MethodDescriptor.MethodType.UNARY).setFullMethodName("A/B").build();
        NettyServerBuilder.forAddress(BIND)
                .directExecutor()
                .bossEventLoopGroup(SERVER_LOOP)
                .workerEventLoopGroup(SERVER_LOOP)
                .channelType(EpollServerSocketChannel.class)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .addService(ServerServiceDefinition.builder("A").addMethod(method, (call, headers) -> {
                    call.request(1);
                    return new ServerCall.Listener<byte[]>() {
                        @Override
                        public void onMessage(byte[] request) {
                            call.sendHeaders(new Metadata());
                            call.sendMessage(new byte[ByteBuffer.wrap(request).getInt()]);
                            call.close(Status.OK, new Metadata());
                        }
                    };
                }).build())
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress(SERVER)
                .usePlaintext()
                .directExecutor()
                .eventLoopGroup(CLIENT_LOOP)
                .channelType(EpollSocketChannel.class)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
        return (request, onResponse) -> {
            var call = channel.newCall(method, CallOptions.DEFAULT);
            call.start(new ClientCall.Listener<byte[]>() {
                @Override
                public void onMessage(byte[] response) {
                    onResponse.accept(response.length);
                }
            }, new Metadata());
            call.request(1);
            call.sendMessage(request);
            call.halfClose();
        };
    }

    private static Client http2() throws Exception {
        ChannelHandler serverStream = onInit(stream -> stream.pipeline().addLast(new Reader((length, responseBytes) -> {
            stream.write(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers().status("200")));
            stream.writeAndFlush(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(new byte[responseBytes]), true));
        })));
        new ServerBootstrap().group(SERVER_LOOP).channel(EpollServerSocketChannel.class)
                .childHandler(onInit(channel -> addHttp2(channel, Http2FrameCodecBuilder.forServer(), serverStream)))
                .bind(BIND).sync();
        Channel connection = new Bootstrap().group(CLIENT_LOOP).channel(EpollSocketChannel.class)
                .handler(onInit(channel -> addHttp2(channel, Http2FrameCodecBuilder.forClient(), onInit(pushed -> {}))))
                .connect(SERVER).sync().channel();
        return (request, onResponse) -> new Http2StreamChannelBootstrap(connection)
                .handler(new Reader((length, first) -> onResponse.accept(length)))
                .open()
                .addListener(opened -> {
                    Channel stream = (Channel) opened.get();
                    stream.write(new DefaultHttp2HeadersFrame(new DefaultHttp2Headers().method("POST").scheme("http").path("/")));
                    stream.writeAndFlush(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(request), true));
                });
    }

    /** Gives the connection the window of a stream, which Netty's codec would double. */
    private static void addHttp2(Channel channel, Http2FrameCodecBuilder builder, ChannelHandler streams) {
        Http2Settings settings = new Http2Settings().initialWindowSize(WINDOW_BYTES).maxConcurrentStreams(MAX_STREAMS);
        Http2FrameCodec codec = builder.initialSettings(settings).build();
        channel.pipeline().addLast(codec, new Http2MultiplexHandler(streams), new SimpleChannelInboundHandler<Http2SettingsFrame>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, Http2SettingsFrame peerSettings) throws Http2Exception {
                Http2LocalFlowController windows = codec.connection().local().flowController();
                Http2Stream connection = codec.connection().connectionStream();
                windows.incrementWindowSize(connection, WINDOW_BYTES - windows.initialWindowSize(connection));
            }
        });
    }

    private static Client quic() throws Exception {
        Keys keys = Keys.load();
        ChannelHandler serverStream = onInit(stream -> stream.pipeline().addLast(new Reader((length, responseBytes) ->
                stream.writeAndFlush(new DefaultQuicStreamFrame(Unpooled.wrappedBuffer(new byte[responseBytes]), true)))));
        bindUdp(SERVER_LOOP, BIND, new QuicServerCodecBuilder().streamHandler(serverStream), QuicSslContextBuilder.forServer(keys.identity(), null));
        Channel socket = bindUdp(CLIENT_LOOP, new InetSocketAddress(0), new QuicClientCodecBuilder(),
                QuicSslContextBuilder.forClient().trustManager(keys.trust()).endpointIdentificationAlgorithm(null));
        QuicChannel connection = QuicChannel.newBootstrap(socket).handler(onInit(channel -> {})).remoteAddress(SERVER).connect().get();
        return (request, onResponse) -> connection
                .createStream(QuicStreamType.BIDIRECTIONAL, new Reader((length, first) -> onResponse.accept(length)))
                .addListener(opened -> ((Channel) opened.get()).writeAndFlush(new DefaultQuicStreamFrame(Unpooled.wrappedBuffer(request), true)));
    }

    private static Channel bindUdp(EventLoopGroup loop, SocketAddress address, QuicCodecBuilder<?> codec, QuicSslContextBuilder tls) throws Exception {
        codec.sslContext(tls.applicationProtocols("echo").build())
                .maxSendUdpPayloadSize(1452)
                .maxRecvUdpPayloadSize(1452)
                .initialMaxStreamsBidirectional(MAX_STREAMS)
                .initialMaxData(WINDOW_BYTES)
                .initialMaxStreamDataBidirectionalLocal(Integer.getInteger("streamWindowBytes"))
                .initialMaxStreamDataBidirectionalRemote(Integer.getInteger("streamWindowBytes"))
                .congestionControlAlgorithm(QuicCongestionControlAlgorithm.CUBIC);
        return new Bootstrap().group(loop).channel(EpollDatagramChannel.class)
                .option(ChannelOption.SO_RCVBUF, 2 << 20)
                .option(ChannelOption.SO_SNDBUF, 2 << 20)
                .handler(codec.build()).bind(address).sync().channel();
    }

    private static ChannelHandler onInit(Consumer<Channel> action) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                action.accept(channel);
            }
        };
    }

    /** Reads a stream of HTTP/2 or QUIC to its end, and reports its length and its first four bytes. */
    private static final class Reader extends SimpleChannelInboundHandler<Object> {
        private final BiConsumer<Integer, Integer> onEnd;
        private int length;
        private int first;

        Reader(BiConsumer<Integer, Integer> onEnd) {
            this.onEnd = onEnd;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            ByteBuf data = message instanceof Http2DataFrame frame ? frame.content() : message instanceof ByteBuf bytes ? bytes : Unpooled.EMPTY_BUFFER;
            for (; length < Integer.BYTES && data.isReadable(); length++) {
                first = first << Byte.SIZE | data.readUnsignedByte();
            }
            length += data.readableBytes();
            if (message instanceof Http2DataFrame frame && frame.isEndStream()) {
                onEnd.accept(length, first);
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                onEnd.accept(length, first);
            }
        }
    }
}
