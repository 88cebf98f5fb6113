package io.fizeau.plugins.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.fizeau.core.address.Address;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A raw HTTP/2 client that can send arbitrary frames. Not thread-safe. */
final class RawHttp2Client implements AutoCloseable {
    static final int DATA = 0;
    static final int HEADERS = 1;

    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int ACK = 1;
    private static final short INITIAL_WINDOW_SIZE = 4;

    private final Socket socket;
    private final DataInputStream in;
    private int stream = -1;

    /** A received frame. */
    record Http2Frame(int type, int stream, ByteBuffer body) {}

    RawHttp2Client(final Address address) throws IOException {
        socket = RawHttpClient.connect(address);
        in = new DataInputStream(socket.getInputStream());
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        send(SETTINGS, 0, 0, new byte[0]);
    }

    /** Sets the initial flow control window to 0, which blocks response bodies. */
    void closeWindow() throws IOException {
        send(
                SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(0).array());
    }

    /** Sends a request and returns its stream ID. */
    int request(final String method, final byte[] body) throws IOException {
        begin(method, 0);
        data(stream, body, true);
        return stream;
    }

    /** Sends a request's head with extra headers of about 100 bytes each, and returns its stream ID. */
    int begin(final String method, final int extraHeaderCount) throws IOException {
        stream += 2;
        final ByteArrayOutputStream head = new ByteArrayOutputStream();
        writeLiteralHeader(head, ":method", method);
        writeLiteralHeader(head, ":scheme", "http");
        writeLiteralHeader(head, ":authority", "localhost");
        writeLiteralHeader(head, ":path", "/");
        for (int i = 0; i < extraHeaderCount; i++) {
            writeLiteralHeader(head, "x-more-" + i, "y".repeat(100));
        }
        send(HEADERS, END_HEADERS, stream, head.toByteArray());
        return stream;
    }

    void data(final int streamId, final byte[] body, final boolean isLast) throws IOException {
        send(DATA, isLast ? END_STREAM : 0, streamId, body);
    }

    void reset(final int streamId) throws IOException {
        send(RST_STREAM, 0, streamId, new byte[Integer.BYTES]);
    }

    /** Reads until the stream's first DATA frame arrives, and returns its text. */
    String awaitContent(final int streamId) throws IOException {
        return US_ASCII.decode(await(DATA, streamId).body()).toString();
    }

    /** Reads until a frame of the given type arrives on the given stream. */
    Http2Frame await(final int type, final int streamId) throws IOException {
        Http2Frame frame = read();
        while (frame.type != type || frame.stream != streamId) {
            frame = read();
        }
        return frame;
    }

    private Http2Frame read() throws IOException {
        final int lengthAndType = in.readInt();
        final int flags = in.readUnsignedByte();
        final int streamId = in.readInt();
        final byte[] body = new byte[lengthAndType >>> Byte.SIZE];
        in.readFully(body);
        final Http2Frame frame = new Http2Frame(lengthAndType & 0xff, streamId, ByteBuffer.wrap(body));
        if (frame.type == SETTINGS && (flags & ACK) == 0) {
            send(SETTINGS, ACK, 0, new byte[0]);
        }
        return frame;
    }

    private void send(final int type, final int flags, final int streamId, final byte[] body) throws IOException {
        final ByteBuffer frame = ByteBuffer.allocate(9 + body.length)
                .putInt(body.length << Byte.SIZE | type)
                .put((byte) flags)
                .putInt(streamId)
                .put(body);
        socket.getOutputStream().write(frame.array());
    }

    private static void writeLiteralHeader(final ByteArrayOutputStream head, final String name, final String value) {
        head.write(0);
        head.write(name.length());
        head.writeBytes(name.getBytes(US_ASCII));
        head.write(value.length());
        head.writeBytes(value.getBytes(US_ASCII));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
