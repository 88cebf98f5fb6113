package peers;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;

/** Netty on epoll, with one buffer per batch. The server echoes the received buffer. */
final class NettyLoop extends ChannelInboundHandlerAdapter {
    static final ManualIoEventLoop LOOP = new ManualIoEventLoop(null, EpollIoHandler.newFactory());

    /** Continues a stream, because no event announces a credit. Confined to the event loop. */
    static Runnable resumeStream = () -> {};

    private static final int FRAME_BYTES = Integer.BYTES + Side.BYTES;
    private static final int BATCH = Side.messagesPerBatch(FRAME_BYTES);
    private static final byte[] PAYLOAD = new byte[Side.BYTES - Long.BYTES];

    public static void main(String[] args) throws Exception {
        spinOverTcp(pipeline());
    }

    /** Returns the handler that sets up a channel for length-prefixed messages. */
    static ChannelHandler pipeline() {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(FRAME_BYTES, 0, Integer.BYTES), new NettyLoop());
            }
        };
    }

    /** Runs the event loop with one TCP connection. */
    static void spinOverTcp(ChannelHandler handler) throws Exception {
        spin(() -> {
            if (!Side.IS_SERVER) {
                return new Bootstrap().group(LOOP).channel(EpollSocketChannel.class).handler(handler).connect(Side.ADDRESS);
            }
            ChannelFuture bound = new ServerBootstrap()
                    .group(LOOP)
                    .channel(EpollServerSocketChannel.class)
                    .childHandler(handler)
                    .bind(Side.ADDRESS);
            Side.announce(((InetSocketAddress) bound.sync().channel().localAddress()).getPort());
            return bound;
        });
    }

    /** Runs the event loop without blocking, and the setup on another thread. */
    static void spin(Callable<?> setup) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            Thread thread = new FastThreadLocalThread(() -> {
                while (true) {
                    LOOP.runNow();
                    if (!Side.IS_ROUND_TRIP) {
                        resumeStream.run();
                    }
                }
            });
            LOOP.setOwningThread(thread);
            thread.start();
            return setup.call();
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        resumeStream = () -> send(context);
        send(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf frame = (ByteBuf) message;
        if (Side.onMessage(frame.getLong(frame.readerIndex() + Integer.BYTES), frame.readableBytes() - Integer.BYTES)) {
            context.writeAndFlush(frame, context.voidPromise());
        } else {
            frame.release();
            send(context);
        }
    }

    private static void send(ChannelHandlerContext context) {
        while (Side.maySend() && context.channel().isWritable()) {
            long sequence = Side.next();
            ByteBuf batch = context.alloc().ioBuffer(BATCH * FRAME_BYTES);
            for (int i = 0; i < BATCH; i++) {
                batch.writeInt(Side.BYTES).writeLong(i == 0 ? sequence : Side.next()).writeBytes(PAYLOAD);
            }
            context.writeAndFlush(batch, context.voidPromise());
        }
    }
}
