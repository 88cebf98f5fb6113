package peers;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Drainable;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** A bidirectional gRPC stream with the direct executor. The client sends while the call is ready, as gRPC recommends. */
final class GrpcLoop {
    private static final MethodDescriptor<ByteBuffer, ByteBuffer> METHOD = MethodDescriptor.newBuilder(new Bytes(), new Bytes())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("Loop/Stream")
            .build();

    private static ManagedChannel channel; // gRPC reports a channel that is no longer reachable

    public static void main(String[] args) throws Exception {
        NettyLoop.spin(Side.IS_SERVER ? GrpcLoop::serve : () -> NettyLoop.LOOP.submit(GrpcLoop::connect).sync());
    }

    private static Server serve() throws IOException {
        Server server = NettyServerBuilder.forAddress(Side.ADDRESS)
                .directExecutor()
                .bossEventLoopGroup(NettyLoop.LOOP)
                .workerEventLoopGroup(NettyLoop.LOOP)
                .channelType(EpollServerSocketChannel.class)
                .addService(ServerServiceDefinition.builder("Loop").addMethod(METHOD, GrpcLoop::accept).build())
                .build()
                .start();
        Side.announce(server.getPort());
        return server;
    }

    private static ServerCall.Listener<ByteBuffer> accept(ServerCall<ByteBuffer, ByteBuffer> call, Metadata headers) {
        call.sendHeaders(new Metadata());
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(ByteBuffer message) {
                if (Side.onMessage(message.getLong(0), message.capacity())) {
                    call.sendMessage(message);
                }
                call.request(1);
            }
        };
    }

    private static void connect() {
        channel = NettyChannelBuilder.forAddress(Side.ADDRESS)
                .usePlaintext()
                .directExecutor()
                .offloadExecutor(Runnable::run)
                .disableRetry()
                .eventLoopGroup(NettyLoop.LOOP)
                .channelType(EpollSocketChannel.class)
                .build();
        ClientCall<ByteBuffer, ByteBuffer> call = channel.newCall(METHOD, CallOptions.DEFAULT);
        ByteBuffer request = ByteBuffer.allocate(Side.BYTES); // a ready call serialises it at once
        ClientCall.Listener<ByteBuffer> listener = new ClientCall.Listener<>() {
            @Override
            public void onReady() {
                while (Side.maySend() && call.isReady()) {
                    call.sendMessage(request.putLong(0, Side.next()));
                }
            }

            @Override
            public void onMessage(ByteBuffer response) {
                Side.onMessage(response.getLong(0), response.capacity());
                call.request(1);
                onReady();
            }
        };
        call.start(listener, new Metadata());
        call.request(1);
        NettyLoop.resumeStream = listener::onReady;
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<ByteBuffer> {
        @Override
        public InputStream stream(ByteBuffer message) {
            return new Source(message.array());
        }

        @Override
        public ByteBuffer parse(InputStream in) {
            try {
                ByteBuffer message = ByteBuffer.allocate(in.available());
                in.readNBytes(message.array(), 0, message.capacity());
                return message;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class Source extends ByteArrayInputStream implements Drainable {
        Source(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            target.write(buf);
            return buf.length;
        }
    }
}
