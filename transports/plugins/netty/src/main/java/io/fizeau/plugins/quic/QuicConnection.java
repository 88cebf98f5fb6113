package io.fizeau.plugins.quic;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.LoopConnection;
import io.fizeau.plugins.loop.PendingBytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicChannelOption;
import io.netty.handler.codec.quic.QuicConnectionStats;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.codec.quic.QuicStreamFrame;
import io.netty.handler.codec.quic.QuicStreamType;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection over a fixed set of bidirectional streams. Each message has a four-byte length prefix. Confined to the event
 * loop.
 *
 * <p>The client's first frame on each stream is a preface with the number of streams, and its messages follow at once. The first
 * preface opens the server's side. For a graceful close, one side finishes its streams, and the other finishes
 * its own when it has consumed all messages.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed operation closes the channel
final class QuicConnection extends LoopConnection {
    private static final int PREFIX_BYTES = Integer.BYTES;

    /** Upper bounds for the headers of a packet, and for what the library's last report of its window may have missed. */
    private static final int HEADER_BYTES = 100;

    private static final int WINDOW_MARGIN_BYTES = 4 * DatagramSize.MAX_BYTES;

    private final QuicNode node;
    private final boolean isServer;
    private final List<QuicStreamChannel> streams = new ArrayList<>();
    /** The bytes that wait for the congestion window or for flow control, in total and for each stream. */
    private final PendingBytes unwritten;

    private final LongArrayList unwrittenBytesByStream = new LongArrayList();
    private final UnsafeBuffer outbound = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer inbound = new UnsafeBuffer(0, 0);

    private @Nullable Channel clientSocket;
    private @Nullable QuicChannel channel;
    private @Nullable ByteBuf batchedFrames;
    private int nextStreamIndex;
    private boolean hasOpened;
    private boolean isPaused;
    private int finishedInputCount;
    private long uncheckedPackets; // written since the library was last known to hold nothing back
    private boolean isNearWindowLimit;
    private boolean hasSentSinceKeepAlive;
    private boolean isOutputShut;

    QuicConnection(
            final QuicNode node, final Address remoteAddress, final ConnectionHandler handler, final boolean isServer) {
        super(node, remoteAddress, handler, isServer);
        this.node = node;
        this.isServer = isServer;
        this.unwritten = new PendingBytes(PendingBytes.UNWRITTEN_LIMIT_BYTES, node.streamCount() == 1);
    }

    /** Starts the handshake over an unregistered socket, of which this connection takes ownership. */
    void connect(final Channel socket, final InetSocketAddress serverAddress) {
        clientSocket = socket;
        socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
                onLost(); // such as ICMP's port unreachable, which only a connected socket receives
            }
        });
        final Future<?> timeout = driver.eventLoop()
                .schedule(this::onConnectTimeout, node.settings().connectTimeoutMs(), TimeUnit.MILLISECONDS);
        socket.closeFuture().addListener(closed -> timeout.cancel(false));
        driver.eventLoop()
                .register(socket)
                .addListener(registered -> socket.connect(serverAddress).addListener(connected -> {
                    if (connected.isSuccess()) {
                        handshake(socket, serverAddress);
                    } else {
                        onLost();
                    }
                }));
    }

    private void handshake(final Channel socket, final InetSocketAddress serverAddress) {
        QuicChannel.newBootstrap(socket)
                .handler(new ChannelInboundHandlerAdapter())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .option(QuicChannelOption.SEGMENTED_DATAGRAM_PACKET_ALLOCATOR, node.segmentation())
                .remoteAddress(serverAddress)
                .connect()
                .addListener(connected -> {
                    if (connected.isSuccess()) {
                        openStreams((QuicChannel) connected.getNow());
                    } else {
                        onLost();
                    }
                });
    }

    private void openStreams(final QuicChannel newChannel) {
        attach(newChannel);
        for (int i = 0; i < node.streamCount(); i++) {
            newChannel
                    .createStream(QuicStreamType.BIDIRECTIONAL, new ChannelInitializer<QuicStreamChannel>() {
                        @Override
                        protected void initChannel(final QuicStreamChannel stream) {
                            addStream(stream);
                        }
                    })
                    .addListener(created -> {
                        if (created.isSuccess()) {
                            writePreface((QuicStreamChannel) created.getNow());
                        } else {
                            onLost();
                        }
                    });
        }
    }

    /** Takes ownership of a channel whose handshake is complete. */
    void attach(final QuicChannel newChannel) {
        channel = newChannel;
        final long intervalNs = node.keepAliveIntervalNs();
        final Future<?> keepAlive = driver.eventLoop()
                .scheduleWithFixedDelay(() -> keepAlive(newChannel), intervalNs, intervalNs, TimeUnit.NANOSECONDS);
        newChannel.closeFuture().addListener(closed -> {
            keepAlive.cancel(false);
            onLost();
        });
    }

    void addStream(final QuicStreamChannel stream) {
        streams.add(stream);
        unwrittenBytesByStream.addLong(0);
        stream.config().setAutoRead(!isPaused);
        stream.pipeline()
                .addLast(
                        new LengthFieldBasedFrameDecoder(
                                PREFIX_BYTES + maxMessageBytes(), 0, PREFIX_BYTES, 0, PREFIX_BYTES),
                        new StreamHandler());
    }

    private void keepAlive(final QuicChannel quicChannel) {
        if (!hasSentSinceKeepAlive && !lifecycle.isClosed()) {
            ping(quicChannel);
        }
        hasSentSinceKeepAlive = false;
    }

    /** Netty cannot send a PING. A DATAGRAM frame (RFC 9221) also elicits an ACK, and needs no flow control credit. */
    private static void ping(final QuicChannel quicChannel) {
        quicChannel.writeAndFlush(quicChannel.alloc().ioBuffer(1).writeByte(0));
    }

    private void writePreface(final QuicStreamChannel stream) {
        stream.writeAndFlush(stream.alloc().ioBuffer().writeInt(Integer.BYTES).writeInt(node.streamCount()));
        if (streams.size() == node.streamCount()) {
            open();
        }
    }

    private void open() {
        if (!hasOpened) {
            hasOpened = true;
            dispatchOpen();
        }
    }

    private void onPreface(final Channel stream, final ByteBuf preface) {
        if (preface.readableBytes() != Integer.BYTES || preface.readInt() != node.streamCount()) {
            dispatchClose(CloseReason.PROTOCOL_ERROR);
            return;
        }
        if (isOutputShut) { // the other streams were finished before this one arrived
            stream.writeAndFlush(QuicStreamFrame.EMPTY_FIN);
        }
        open();
    }

    private void onConnectTimeout() {
        if (!hasOpened) {
            onLost();
        }
    }

    private void onLost() {
        dispatchClose(hasOpened ? CloseReason.PEER_LOST : CloseReason.UNREACHABLE);
    }

    @Override
    public Map<String, Long> counters() {
        if (!isActive()) {
            return Map.of();
        }
        final QuicConnectionStats stats =
                Objects.requireNonNull(channel).collectStats().getNow();
        final Map<String, Long> counters = new HashMap<>(super.counters());
        counters.putAll(
                Map.of(RETRANSMISSIONS, stats.retrans(), "packetsSent", stats.sent(), "packetsLost", stats.lost()));
        return counters;
    }

    private boolean isActive() {
        return channel != null && channel.isActive();
    }

    @Override
    protected SendStatus writability() {
        if (isOutputShut || !isActive()) {
            return SendStatus.CLOSED;
        }
        return unwritten.isFull() ? SendStatus.BACK_PRESSURED : SendStatus.ACCEPTED;
    }

    @Override
    protected void append(final DirectBuffer buffer, final int offset, final int length) {
        if (batchedFrames == null) {
            batchedFrames = streams.get(0)
                    .alloc()
                    .ioBuffer(Math.max(PREFIX_BYTES + length, node.settings().batchBytes()));
        }
        batchedFrames.ensureWritable(PREFIX_BYTES + length).writeInt(length);
        wrap(outbound, batchedFrames, batchedFrames.writerIndex(), length);
        outbound.putBytes(0, buffer, offset, length);
        batchedFrames.writerIndex(batchedFrames.writerIndex() + length);
    }

    /** Writes the batch as one buffer, because Netty sends a packet for each write. */
    @Override
    protected void transmit() {
        final ByteBuf frames = batchedFrames;
        if (frames != null) {
            batchedFrames = null;
            final int length = frames.readableBytes();
            final int index = takeStream();
            final QuicStreamChannel stream = streams.get(index);
            unwritten.add(length);
            unwrittenBytesByStream.setLong(index, unwrittenBytesByStream.getLong(index) + length);
            final Future<?> write = stream.writeAndFlush(frames).addListener(written -> {
                unwritten.remove(length);
                unwrittenBytesByStream.setLong(index, unwrittenBytesByStream.getLong(index) - length);
                hasSentSinceKeepAlive = true;
            });
            uncheckedPackets += 1 + length / DatagramSize.MAX_BYTES;
            isNearWindowLimit |= !write.isDone()
                    || stream.bytesBeforeUnwritable() <= WINDOW_MARGIN_BYTES + uncheckedPackets * HEADER_BYTES;
        }
    }

    /** Returns the index of the next stream in turn that has the fewest unwritten bytes, so that nothing queues behind a large message. */
    private int takeStream() {
        int best = nextStreamIndex;
        for (int i = 1; i < streams.size() && unwrittenBytesByStream.getLong(best) > 0; i++) {
            final int index = (nextStreamIndex + i) % streams.size();
            if (unwrittenBytesByStream.getLong(index) < unwrittenBytesByStream.getLong(best)) {
                best = index;
            }
        }
        nextStreamIndex = (best + 1) % streams.size();
        return best;
    }

    @Override
    protected SendStatus flushStatus() {
        if (!isActive()) {
            return SendStatus.CLOSED;
        }
        return unwritten.bytes() == 0 && hasSentEverything(Objects.requireNonNull(channel))
                ? SendStatus.ACCEPTED
                : SendStatus.BACK_PRESSURED;
    }

    /**
     * The library accepts as much payload as its congestion window holds, but the headers count against the window too. So
     * near the limit it holds some bytes back, and does not tell. It holds none if a further packet leaves at once.
     */
    private boolean hasSentEverything(final QuicChannel quicChannel) {
        if (!isNearWindowLimit) {
            return true;
        }
        final long sentPackets = quicChannel.collectStats().getNow().sent();
        ping(quicChannel);
        if (quicChannel.collectStats().getNow().sent() > sentPackets) {
            uncheckedPackets = 0;
            isNearWindowLimit = false;
        }
        return !isNearWindowLimit;
    }

    @Override
    protected SendStatus halfClose() {
        if (lifecycle.isOpen() && isActive() && !isOutputShut) {
            finishStreams();
        }
        if (isOutputShut && finishedInputCount == node.streamCount()) {
            return SendStatus.ACCEPTED;
        }
        return lifecycle.isOpen() && isActive() ? SendStatus.BACK_PRESSURED : SendStatus.CLOSED;
    }

    private void finishStreams() {
        transmit();
        isOutputShut = true;
        // Netty's shutdownOutput would overtake the writes that wait for the congestion window.
        streams.forEach(stream -> stream.writeAndFlush(QuicStreamFrame.EMPTY_FIN));
    }

    @Override
    protected void closeChannel() {
        final Channel socket = clientSocket;
        if (channel == null) {
            if (socket != null) {
                socket.close();
            }
            return;
        }
        if (socket != null) {
            channel.closeFuture().addListener(closed -> driver.eventLoop().execute(socket::close));
        }
        if (closeReason() == CloseReason.PEER_CLOSED && !isOutputShut) {
            // A CONNECTION_CLOSE would discard the responses in flight. The peer sends it, or else the idle timeout
            // expires.
            finishStreams();
        } else {
            transmit();
            channel.close(true, 0, Unpooled.EMPTY_BUFFER);
        }
    }

    @Override
    protected void pauseReading() {
        isPaused = true;
        streams.forEach(stream -> stream.config().setAutoRead(false));
    }

    @Override
    protected void resumeReading() {
        isPaused = false;
        // A stream reads at once, which can pause the connection again.
        streams.forEach(stream -> stream.config().setAutoRead(!isPaused));
    }

    /** The last handler of a stream's pipeline. */
    private final class StreamHandler extends ChannelInboundHandlerAdapter {
        private boolean hasPreface = !isServer;

        @Override
        public void channelRead(final ChannelHandlerContext context, final Object message) {
            final ByteBuf frame = (ByteBuf) message;
            try {
                if (hasPreface) {
                    wrap(inbound, frame, frame.readerIndex(), frame.readableBytes());
                    dispatchMessage(inbound, 0, frame.readableBytes());
                } else {
                    hasPreface = true;
                    onPreface(context.channel(), frame);
                }
            } finally {
                frame.release();
            }
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (event instanceof ChannelInputShutdownReadComplete && ++finishedInputCount == node.streamCount()) {
                dispatchClose(CloseReason.PEER_CLOSED);
            }
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
            if (cause instanceof Error) {
                lifecycle.fail(cause);
            }
            dispatchClose(cause instanceof DecoderException ? CloseReason.PROTOCOL_ERROR : CloseReason.PEER_LOST);
        }
    }
}
