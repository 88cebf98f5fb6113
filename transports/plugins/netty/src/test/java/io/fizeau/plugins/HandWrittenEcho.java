package io.fizeau.plugins;

import io.grpc.CallOptions;
import io.grpc.Drainable;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An idiomatic echo benchmark that uses no Fizeau code, as the baseline of the script {@code compare-with-hand-written}.
 * Client and server are separate processes with one standard event loop each, pinned to a CPU.
 *
 * <p>Arguments: {@code server|client netty|stream|unary nio|epoll|uring spin|select CPU PORT [roundtrip|throughput]}. The
 * server prints its port. The client prints its median round-trip time in nanoseconds, or its messages per second.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class HandWrittenEcho {
    private static final int MESSAGE_BYTES = 32;
    private static final int BATCH_MESSAGES = 8_192 / (Integer.BYTES + MESSAGE_BYTES);
    private static final int MAX_UNARY_CALLS = 1_024;
    private static final long WARM_UP_NS = TimeUnit.SECONDS.toNanos(Long.getLong("warmUp", 6));
    private static final long MEASUREMENT_NS = TimeUnit.SECONDS.toNanos(Long.getLong("measurement", 2));

    // The first byte of a request selects whether the server echoes it.
    private static final byte[] PING = new byte[MESSAGE_BYTES];
    private static final byte[] ONE_WAY = new byte[MESSAGE_BYTES];

    static {
        ONE_WAY[0] = 1;
    }

    private final String api;
    private final String io;
    private final EventLoopGroup group;
    private final CompletableFuture<Long> result = new CompletableFuture<>();
    private final long measurementStartNs = System.nanoTime() + WARM_UP_NS;
    private final long[] samples = new long[1 << 20];
    private int sampleCount;
    private long sentNs;
    private long messageCount;

    private HandWrittenEcho(String api, String io, boolean isSpinning, String cpu) throws Exception {
        this.api = api;
        this.io = io;
        IoHandlerFactory factory = switch (io) {
            case "nio" -> NioIoHandler.newFactory();
            case "epoll" -> EpollIoHandler.newFactory();
            default -> IoUringIoHandler.newFactory();
        };
        this.group = isSpinning ? spinningLoop(factory) : new MultiThreadIoEventLoopGroup(1, factory);
        String threadId = group.submit(() -> Files.readSymbolicLink(Path.of("/proc/thread-self"))
                        .getFileName()
                        .toString())
                .get();
        new ProcessBuilder("taskset", "-cp", cpu, threadId).start().waitFor();
    }

    public static void main(String[] args) throws Exception {
        HandWrittenEcho echo = new HandWrittenEcho(args[1], args[2], args[3].equals("spin"), args[4]);
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[5]));
        if (args[0].equals("server")) {
            System.out.println(echo.api.equals("netty") ? echo.serveNetty(address) : echo.serveGrpc(address));
            return;
        }
        boolean isRoundTrip = args[6].equals("roundtrip");
        if (echo.api.equals("netty")) {
            echo.runNetty(address, isRoundTrip);
        } else {
            echo.runGrpc(address, isRoundTrip);
        }
        System.out.println(echo.result.get(1, TimeUnit.MINUTES));
        System.exit(0);
    }

    private static EventLoopGroup spinningLoop(IoHandlerFactory factory) {
        ManualIoEventLoop loop = new ManualIoEventLoop(null, factory);
        Thread thread = new FastThreadLocalThread(() -> {
            while (!loop.isTerminated()) {
                loop.runNow();
            }
        });
        loop.setOwningThread(thread);
        thread.start();
        return loop;
    }

    private Class<? extends Channel> clientType() {
        return io.equals("nio")
                ? NioSocketChannel.class
                : io.equals("epoll") ? EpollSocketChannel.class : IoUringSocketChannel.class;
    }

    private Class<? extends ServerChannel> serverType() {
        return io.equals("nio")
                ? NioServerSocketChannel.class
                : io.equals("epoll") ? EpollServerSocketChannel.class : IoUringServerSocketChannel.class;
    }

    /** Records the round trip that has just ended, and starts the clock for the next. */
    private void onPong() {
        long nowNs = System.nanoTime();
        if (nowNs - measurementStartNs > MEASUREMENT_NS && !result.isDone()) {
            Arrays.sort(samples, 0, sampleCount);
            result.complete(samples[sampleCount / 2]);
        } else if (nowNs - measurementStartNs > 0 && sampleCount < samples.length) {
            samples[sampleCount++] = nowNs - sentNs;
        }
        sentNs = System.nanoTime();
    }

    /** Counts messages. The socket buffers hold a negligible fraction of those in a measurement. */
    private void onSent(int count) {
        long elapsedNs = System.nanoTime() - measurementStartNs;
        messageCount += elapsedNs > 0 ? count : 0;
        if (elapsedNs > MEASUREMENT_NS) {
            result.complete(messageCount * TimeUnit.SECONDS.toNanos(1) / elapsedNs);
        }
    }

    private static ChannelInitializer<Channel> pipeline(Supplier<ChannelInboundHandlerAdapter> handler) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(1 << 20, 0, Integer.BYTES), handler.get());
            }
        };
    }

    private int serveNetty(InetSocketAddress address) throws InterruptedException {
        Channel server = new ServerBootstrap()
                .group(group)
                .channel(serverType())
                .childHandler(pipeline(() -> new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object message) {
                        ByteBuf frame = (ByteBuf) message;
                        if (frame.getByte(frame.readerIndex() + Integer.BYTES) == PING[0]) {
                            context.writeAndFlush(frame, context.voidPromise());
                        } else {
                            frame.release();
                        }
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        context.close(); // the client exits without closing its connection
                    }
                }))
                .bind(address)
                .sync()
                .channel();
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private void runNetty(InetSocketAddress address, boolean isRoundTrip) {
        new Bootstrap()
                .group(group)
                .channel(clientType())
                .handler(pipeline(() -> new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        if (isRoundTrip) {
                            write(context, PING).flush();
                        } else {
                            writeBatches(context);
                        }
                    }

                    @Override
                    public void channelRead(ChannelHandlerContext context, Object frame) {
                        ((ByteBuf) frame).release();
                        onPong();
                        write(context, PING).flush();
                    }

                    @Override
                    public void channelWritabilityChanged(ChannelHandlerContext context) {
                        if (context.channel().isWritable()) {
                            context.executor().execute(() -> writeBatches(context));
                        }
                    }
                }))
                .connect(address);
    }

    private void writeBatches(ChannelHandlerContext context) {
        while (context.channel().isWritable() && !result.isDone()) {
            for (int i = 0; i < BATCH_MESSAGES; i++) {
                write(context, ONE_WAY);
            }
            context.flush();
            onSent(BATCH_MESSAGES);
        }
    }

    private static ChannelHandlerContext write(ChannelHandlerContext context, byte[] message) {
        context.write(
                context.alloc()
                        .ioBuffer(Integer.BYTES + message.length)
                        .writeInt(message.length)
                        .writeBytes(message),
                context.voidPromise());
        return context;
    }

    private int serveGrpc(InetSocketAddress address) throws IOException {
        ServerServiceDefinition service = ServerServiceDefinition.builder("Echo")
                .addMethod(
                        method(MethodDescriptor.MethodType.UNARY), ServerCalls.asyncUnaryCall((request, responses) -> {
                            responses.onNext(request[0] == PING[0] ? request : new byte[0]);
                            responses.onCompleted();
                        }))
                .addMethod(
                        method(MethodDescriptor.MethodType.BIDI_STREAMING),
                        ServerCalls.asyncBidiStreamingCall(responses -> new Observer(
                                request -> {
                                    if (request[0] == PING[0]) {
                                        responses.onNext(request);
                                    }
                                },
                                () -> {})))
                .build();
        return NettyServerBuilder.forAddress(address)
                .directExecutor()
                .bossEventLoopGroup(group)
                .workerEventLoopGroup(group)
                .channelType(serverType())
                .addService(service)
                .build()
                .start()
                .getPort();
    }

    private void runGrpc(InetSocketAddress address, boolean isRoundTrip) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .eventLoopGroup(group)
                .channelType(clientType())
                .build();
        if (api.equals("unary")) {
            MethodDescriptor<byte[], byte[]> method = method(MethodDescriptor.MethodType.UNARY);
            for (int i = 0; i < (isRoundTrip ? 1 : MAX_UNARY_CALLS); i++) {
                group.execute(() -> callRepeatedly(channel, method, isRoundTrip));
            }
        } else {
            group.execute(() -> ClientCalls.asyncBidiStreamingCall(
                    channel.newCall(method(MethodDescriptor.MethodType.BIDI_STREAMING), CallOptions.DEFAULT),
                    new StreamClient(isRoundTrip)));
        }
    }

    private void callRepeatedly(ManagedChannel channel, MethodDescriptor<byte[], byte[]> method, boolean isRoundTrip) {
        ClientCalls.asyncUnaryCall(
                channel.newCall(method, CallOptions.DEFAULT),
                isRoundTrip ? PING : ONE_WAY,
                new Observer(response -> {}, () -> {
                    if (isRoundTrip) {
                        onPong();
                    } else {
                        onSent(1);
                    }
                    callRepeatedly(channel, method, isRoundTrip);
                }));
    }

    private static MethodDescriptor<byte[], byte[]> method(MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(new Marshaller(), new Marshaller())
                .setType(type)
                .setFullMethodName("Echo/" + type)
                .build();
    }

    private final class StreamClient extends Observer implements ClientResponseObserver<byte[], byte[]> {
        private final boolean isRoundTrip;
        private ClientCallStreamObserver<byte[]> requests;
        private boolean hasStarted;

        StreamClient(boolean isRoundTrip) {
            super(response -> onPong(), () -> {});
            this.isRoundTrip = isRoundTrip;
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<byte[]> observer) {
            requests = observer;
            requests.setOnReadyHandler(() -> {
                if (isRoundTrip && !hasStarted) {
                    hasStarted = true;
                    requests.onNext(PING);
                } else if (!isRoundTrip) {
                    int count = 0;
                    for (; requests.isReady(); count++) {
                        requests.onNext(ONE_WAY);
                    }
                    onSent(count);
                }
            });
        }

        @Override
        public void onNext(byte[] response) {
            super.onNext(response);
            requests.onNext(PING);
        }
    }

    private class Observer implements StreamObserver<byte[]> {
        private final Consumer<byte[]> onNext;
        private final Runnable onCompleted;

        Observer(Consumer<byte[]> onNext, Runnable onCompleted) {
            this.onNext = onNext;
            this.onCompleted = onCompleted;
        }

        @Override
        public void onNext(byte[] message) {
            onNext.accept(message);
        }

        @Override
        public void onError(Throwable error) {
            result.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            onCompleted.run();
        }
    }

    private static final class Marshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new MessageStream(message);
        }

        @Override
        public byte[] parse(InputStream in) {
            try {
                return in.readNBytes(in.available());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class MessageStream extends ByteArrayInputStream implements Drainable {
        MessageStream(byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }
}
