package peers;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;

/** One POST per message, on Netty's HTTP/2 codec with its default settings. A message is assembled as Netty's own adapter does it. */
final class Http2Loop extends Http2FrameAdapter {
    private static final int BATCH = Side.messagesPerBatch(Integer.BYTES + Side.BYTES);
    private static final int MAX_UNWRITTEN_BYTES = 64 << 10; // the channel's writability misses data that waits for the window
    private static final byte[] PAYLOAD = new byte[Side.BYTES - Long.BYTES];
    private static final Http2Headers REQUEST = new DefaultHttp2Headers().method("POST").scheme("http").authority("loop").path("/");
    private static final Http2Headers RESPONSE = new DefaultHttp2Headers().status(Side.IS_ROUND_TRIP ? "200" : "204");

    private final Http2ConnectionHandler codec =
            new Http2ConnectionHandlerBuilder().server(Side.IS_SERVER).frameListener(this).build();
    private final IntObjectMap<ByteBuf> incomplete = new IntObjectHashMap<>();
    private final IntObjectMap<ByteBuf> complete = new IntObjectHashMap<>();
    private int nextStreamId; // of the message to deliver; 0 before the first
    private int unwrittenBytes;

    public static void main(String[] args) throws Exception {
        NettyLoop.spinOverTcp(new Http2Loop().codec);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) {
        NettyLoop.resumeStream = () -> send(context);
        send(context);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean isLast) {
        int length = data.readableBytes();
        ByteBuf message = incomplete.containsKey(streamId) ? incomplete.remove(streamId) : context.alloc().buffer();
        (isLast ? complete : incomplete).put(streamId, message.writeBytes(data));
        nextStreamId = nextStreamId == 0 ? streamId : nextStreamId;
        for (; complete.containsKey(nextStreamId); nextStreamId += 2) {
            onMessage(context, complete.remove(nextStreamId));
        }
        return length + padding;
    }

    private void onMessage(ChannelHandlerContext context, ByteBuf message) {
        if (Side.onMessage(message.getLong(0), message.readableBytes())) {
            codec.encoder().writeHeaders(context, nextStreamId, RESPONSE, 0, false, context.newPromise());
            codec.encoder().writeData(context, nextStreamId, message, 0, true, context.newPromise());
            return; // the codec flushes after each read
        }
        message.release();
        if (Side.IS_SERVER) {
            codec.encoder().writeHeaders(context, nextStreamId, RESPONSE, 0, true, context.newPromise());
        } else {
            send(context);
        }
    }

    private void send(ChannelHandlerContext context) {
        while (maySend()) {
            for (int i = 0; i < BATCH && maySend(); i++) {
                long sequence = Side.next();
                int streamId = codec.connection().local().incrementAndGetNextStreamId();
                ByteBuf message = context.alloc().ioBuffer(Side.BYTES).writeLong(sequence).writeBytes(PAYLOAD);
                unwrittenBytes += Side.BYTES;
                codec.encoder().writeHeaders(context, streamId, REQUEST, 0, false, context.newPromise());
                codec.encoder()
                        .writeData(context, streamId, message, 0, true, context.newPromise())
                        .addListener(written -> unwrittenBytes -= Side.BYTES);
            }
            context.channel().flush();
        }
    }

    private boolean maySend() {
        return Side.maySend() && unwrittenBytes < MAX_UNWRITTEN_BYTES && codec.connection().local().canOpenStream();
    }
}
