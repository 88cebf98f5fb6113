package io.fizeau.examples;

import io.fizeau.core.settings.Option;
import io.fizeau.core.simple.Acceptor;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.WireProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.HashMap;
import java.util.Map;
import kcp.Kcp;
import org.agrona.DirectBuffer;

/** The state machine of java-Kcp on a polled UDP socket, in the protocol's fast mode. KCP has no handshake and no close. */
public final class KcpTransport implements SimpleTransport {
    private static final Option<Integer> WINDOW =
            Option.integer("windowSegments", 512, 1, 16_384, "the unacknowledged segments at which a send is refused");
    private static final int MAX_MESSAGE_BYTES = 64 << 10;
    private static final int MIN_RECEIVE_WINDOW = 128; // must hold all segments of a message
    private static final int RECEIVE_BUFFER_BYTES = 2 << 20;
    private static final int MAX_DATAGRAM_BYTES = 2 << 10;
    private static final int INTERVAL_MS = 10;
    private static final int DUPLICATE_ACKS = 2;

    @Override
    public TransportDescription describe() {
        return new TransportDescription("kcp", "KCP over UDP, by java-Kcp", WireProtocol.UDP, MAX_MESSAGE_BYTES)
                .guarantees(Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.ALLOCATES, Guarantee.UNCOMPRESSED)
                .options(WINDOW);
    }

    @Override
    public Acceptor listen(final Endpoint endpoint) throws IOException {
        return new KcpSocket(endpoint, true);
    }

    @Override
    public MessageChannel connect(final Endpoint endpoint) throws IOException {
        return new KcpSocket(endpoint, false).open(endpoint.address());
    }

    /** A socket, and the channel of each peer. */
    private static final class KcpSocket extends Acceptor {
        private final Map<SocketAddress, KcpChannel> channels = new HashMap<>();
        private final ByteBuffer in = ByteBuffer.allocateDirect(MAX_DATAGRAM_BYTES);
        private final DatagramChannel udp = DatagramChannel.open();
        private final int window;
        private final boolean isServer;

        KcpSocket(final Endpoint endpoint, final boolean isServer) throws IOException {
            this.window = endpoint.settings().get(WINDOW);
            this.isServer = isServer;
            try {
                udp.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES)
                        .bind(isServer ? endpoint.address() : null)
                        .configureBlocking(false);
            } catch (final IOException e) {
                udp.close();
                throw e;
            }
        }

        KcpChannel open(final SocketAddress peer) {
            return channels.computeIfAbsent(peer, address -> new KcpChannel(this, address));
        }

        @Override
        protected int port() {
            return udp.socket().getLocalPort();
        }

        @Override
        protected void poll() throws IOException {
            final SocketAddress peer = udp.receive(in.clear());
            if (peer == null) {
                return;
            }
            if (isServer && !channels.containsKey(peer)) {
                accept(open(peer));
            }
            final KcpChannel channel = channels.get(peer);
            if (channel != null) {
                // The library retains slices of the datagram.
                channel.onDatagram(Unpooled.buffer(in.position()).writeBytes(in.flip()));
            }
        }

        @Override
        protected void close() throws IOException {
            udp.close();
        }
    }

    /** One conversation. Each message has one more byte, because the library rejects empty ones. */
    private static final class KcpChannel extends MessageChannel {
        private final Kcp kcp = new Kcp(1, (datagram, source) -> transmit(datagram));
        private final KcpSocket socket;
        private final SocketAddress peer;
        private long nextTimerMs;
        private boolean hasOutput;

        KcpChannel(final KcpSocket socket, final SocketAddress peer) {
            this.socket = socket;
            this.peer = peer;
            kcp.nodelay(true, INTERVAL_MS, DUPLICATE_ACKS, true);
            kcp.setSndWnd(socket.window);
            kcp.setRcvWnd(Math.max(MIN_RECEIVE_WINDOW, socket.window));
        }

        private void transmit(final ByteBuf datagram) {
            try {
                socket.udp.send(datagram.nioBuffer(), peer);
            } catch (final IOException e) {
                fail(e);
            } finally {
                datagram.release();
            }
        }

        void onDatagram(final ByteBuf datagram) {
            kcp.input(datagram, true, System.currentTimeMillis());
            datagram.release();
            hasOutput = true;
            while (kcp.canRecv()) {
                final ByteBuf message = kcp.mergeRecv();
                final byte[] bytes = ByteBufUtil.getBytes(message.skipBytes(1));
                message.release();
                deliver(bytes);
            }
        }

        @Override
        protected boolean offer(final DirectBuffer message, final int offset, final int length) {
            if (kcp.waitSnd() >= socket.window) {
                return false;
            }
            final byte[] bytes = new byte[1 + length];
            message.getBytes(offset, bytes, 1, length);
            kcp.send(Unpooled.wrappedBuffer(bytes));
            hasOutput = true;
            return true;
        }

        @Override
        protected boolean flush() {
            if (hasOutput) {
                hasOutput = false;
                kcp.flush(false, System.currentTimeMillis());
            }
            return kcp.waitSnd() == 0;
        }

        @Override
        protected void poll() throws IOException {
            flush(); // an ACK waits until now, so that it can share a datagram with the next message
            socket.poll();
            final long nowMs = System.currentTimeMillis();
            if (nowMs >= nextTimerMs) {
                nextTimerMs = nowMs + kcp.flush(false, nowMs);
            }
        }

        @Override
        protected void close() throws IOException {
            socket.channels.remove(peer);
            kcp.release();
            if (!socket.isServer) {
                socket.close();
            }
        }
    }
}
