package example;

import io.fizeau.core.settings.Option;
import io.fizeau.core.simple.Acceptor;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.WireProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Length-prefixed messages over TCP. One thread calls at a time, a buffer is valid during the call, and failure throws. */
public final class PlainTcp implements SimpleTransport {
    private static final int MAX_MESSAGE_BYTES = 64 * 1024;

    /** Set it after the transport's name: {@code plain-tcp?noDelay=false}. */
    private static final Option<Boolean> NO_DELAY = Option.flag("noDelay", true, "disables Nagle's algorithm");

    @Override
    public TransportDescription describe() {
        return new TransportDescription("plain-tcp", "length-prefixed TCP", WireProtocol.TCP, MAX_MESSAGE_BYTES)
                .guarantees(
                        Guarantee.RELIABLE,
                        Guarantee.ORDERED,
                        Guarantee.FLOW_CONTROLLED,
                        Guarantee.CONNECTED,
                        Guarantee.UNCOMPRESSED) // remove this if your library can compress
                .options(NO_DELAY);
    }

    @Override
    public Acceptor listen(Endpoint endpoint) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(endpoint.address());
        Selector selector = Selector.open(); // accept() allocates even if no client is waiting
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        return new Acceptor() {
            @Override
            protected int port() {
                return server.socket().getLocalPort();
            }

            @Override
            protected void poll() throws IOException {
                SocketChannel socket = selector.selectNow(key -> {}) > 0 ? server.accept() : null;
                if (socket != null) {
                    accept(new TcpChannel(socket, endpoint));
                }
            }

            @Override
            protected void close() throws IOException {
                selector.close();
                server.close();
            }
        };
    }

    @Override
    public MessageChannel connect(Endpoint endpoint) throws IOException {
        return new TcpChannel(SocketChannel.open(endpoint.address()), endpoint);
    }

    private static final class TcpChannel extends MessageChannel {
        private final ByteBuffer out = ByteBuffer.allocateDirect(Integer.BYTES + MAX_MESSAGE_BYTES);
        private final ByteBuffer in = ByteBuffer.allocateDirect(Integer.BYTES + MAX_MESSAGE_BYTES);
        private final DirectBuffer inView = new UnsafeBuffer(in);
        private final SocketChannel socket;

        TcpChannel(SocketChannel socket, Endpoint endpoint) throws IOException {
            this.socket = socket;
            boolean noDelay = endpoint.settings().get(NO_DELAY);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, noDelay).configureBlocking(false);
        }

        @Override
        protected boolean offer(DirectBuffer message, int offset, int length) {
            if (out.remaining() < Integer.BYTES + length) {
                return false;
            }
            message.getBytes(offset, out.putInt(length), length);
            return true;
        }

        @Override
        protected boolean flush() throws IOException {
            socket.write(out.flip());
            return out.compact().position() == 0;
        }

        @Override
        protected void poll() throws IOException {
            if (socket.read(in) < 0) {
                throw new EOFException();
            }
            int start = 0;
            while (in.position() - start >= Integer.BYTES) {
                int length = in.getInt(start);
                if (length < 0 || length > MAX_MESSAGE_BYTES) {
                    throw new ProtocolException("invalid length " + length);
                }
                if (in.position() - start < Integer.BYTES + length) {
                    break;
                }
                deliver(inView, start + Integer.BYTES, length);
                start += Integer.BYTES + length;
            }
            if (start > 0) {
                in.flip().position(start).compact(); // keeps an incomplete message
            }
        }

        @Override
        protected void close() throws IOException {
            socket.close();
        }
    }
}
