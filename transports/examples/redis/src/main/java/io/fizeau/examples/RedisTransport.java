package io.fizeau.examples;

import io.fizeau.core.settings.Option;
import io.fizeau.core.simple.Endpoint;
import io.fizeau.core.simple.MessageChannel;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.simple.TransportDescription;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.WireProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A client-only transport that measures a Redis server with pipelined {@code ECHO} commands. It speaks RESP itself, so that the
 * result has the cost of the server and not that of a client library.
 */
public final class RedisTransport implements SimpleTransport {
    private static final int MAX_MESSAGE_BYTES = 64 << 10;
    private static final int MAX_FRAMING_BYTES = 32;
    private static final int SELECT_TIMEOUT_MS = 100;
    private static final byte[] ECHO = "*2\r\n$4\r\nECHO\r\n$".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CRLF = {'\r', '\n'};
    private static final Option<Boolean> SELECT =
            Option.flag("select", false, "block in a selector, as redis-benchmark does, instead of spinning");

    @Override
    public TransportDescription describe() {
        return new TransportDescription("redis", "ECHO commands to a Redis server", WireProtocol.TCP, MAX_MESSAGE_BYTES)
                .guarantees(Guarantee.CLIENT_ONLY, Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.CONNECTED)
                .options(SELECT)
                .ioModel(settings -> settings.get(SELECT) ? IoModel.BLOCKING : IoModel.POLLED)
                .process("redis-server --bind {host} --port {port} --protected-mode no --save ''");
    }

    @Override
    public MessageChannel connect(final Endpoint endpoint) throws IOException {
        return new RespChannel(
                SocketChannel.open(endpoint.address()), endpoint.settings().get(SELECT));
    }

    private static final class RespChannel extends MessageChannel {
        private final ByteBuffer out = ByteBuffer.allocateDirect(MAX_FRAMING_BYTES + MAX_MESSAGE_BYTES);
        private final ByteBuffer in = ByteBuffer.allocateDirect(MAX_FRAMING_BYTES + MAX_MESSAGE_BYTES);
        private final UnsafeBuffer outView = new UnsafeBuffer(out);
        private final UnsafeBuffer inView = new UnsafeBuffer(in);
        private final SocketChannel socket;
        private final Selector selector = Selector.open();

        RespChannel(final SocketChannel socket, final boolean blocks) throws IOException {
            this.socket = socket;
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            if (blocks) {
                socket.register(selector, SelectionKey.OP_READ);
            }
        }

        @Override
        protected boolean offer(final DirectBuffer message, final int offset, final int length) {
            if (out.remaining() < MAX_FRAMING_BYTES + length) {
                return false;
            }
            out.put(ECHO);
            out.position(out.position() + outView.putNaturalIntAscii(out.position(), length));
            message.getBytes(offset, out.put(CRLF), length);
            out.put(CRLF);
            return true;
        }

        @Override
        protected boolean flush() throws IOException {
            socket.write(out.flip());
            return out.compact().position() == 0;
        }

        @Override
        protected void poll() throws IOException {
            if (socket.isRegistered() && out.position() == 0) {
                selector.select(key -> {}, SELECT_TIMEOUT_MS);
            }
            if (socket.read(in) < 0) {
                throw new EOFException();
            }
            int start = 0;
            for (int next = deliverReply(start); next > start; next = deliverReply(start)) {
                start = next;
            }
            if (start > 0) {
                in.flip().position(start).compact();
            }
        }

        /** Delivers the bulk string at an index, and returns the index after it; or the same index if it is incomplete. */
        private int deliverReply(final int start) throws ProtocolException {
            int lineEnd = start;
            while (lineEnd < in.position() && in.get(lineEnd) != '\r') {
                lineEnd++;
            }
            if (lineEnd == in.position()) {
                return start;
            }
            final int length = in.get(start) == '$' ? inView.parseIntAscii(start + 1, lineEnd - start - 1) : -1;
            if (length < 0 || length > MAX_MESSAGE_BYTES) {
                throw new ProtocolException(
                        "Redis replied " + inView.getStringWithoutLengthAscii(start, lineEnd - start));
            }
            final int end = lineEnd + CRLF.length + length + CRLF.length;
            if (end > in.position()) {
                return start;
            }
            deliver(inView, lineEnd + CRLF.length, length);
            return end;
        }

        @Override
        protected void close() throws IOException {
            selector.close();
            socket.close();
        }
    }
}
