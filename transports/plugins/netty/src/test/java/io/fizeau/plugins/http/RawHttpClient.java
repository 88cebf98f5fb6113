package io.fizeau.plugins.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;

/** A raw HTTP/1.1 client that can send arbitrary bytes. Not thread-safe. */
final class RawHttpClient implements AutoCloseable {
    static final String HOST_HEADER = "\r\nHost: localhost\r\n";
    static final String POST = "POST / HTTP/1.1" + HOST_HEADER;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Socket socket;

    RawHttpClient(final Address address) throws IOException {
        socket = connect(address);
    }

    static Socket connect(final Address address) throws IOException {
        final Socket connected = new Socket();
        connected.setSoTimeout((int) TIMEOUT.toMillis());
        connected.setTcpNoDelay(true);
        connected.connect(((HostPort) address).resolve());
        return connected;
    }

    RawHttpClient send(final String text) throws IOException {
        return send(text.getBytes(ISO_8859_1));
    }

    RawHttpClient send(final byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    /** Writes the bytes and returns whether the write succeeded. */
    boolean trySend(final byte[] bytes) {
        try {
            send(bytes);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    RawHttpClient post(final String body) throws IOException {
        return send(POST + "Content-Length: " + body.length() + "\r\n\r\n" + body);
    }

    /** Reads one response including its body, or the received part if the stream ends early. */
    String readResponse() throws IOException {
        final ByteArrayOutputStream read = new ByteArrayOutputStream();
        int remainingBytes = Integer.MAX_VALUE;
        try {
            while (remainingBytes > 0) {
                final int next = socket.getInputStream().read();
                if (next < 0) {
                    break;
                }
                read.write(next);
                remainingBytes--;
                final String text = read.toString(ISO_8859_1);
                if (remainingBytes > 1 << 20 && text.endsWith("\r\n\r\n")) {
                    remainingBytes = contentLength(text);
                }
            }
        } catch (final SocketException e) {
            return read.toString(ISO_8859_1); // a reset also ends the response
        }
        return read.toString(ISO_8859_1);
    }

    /** Discards input until the peer closes or resets the connection, then returns true. */
    boolean awaitEndOfStream() throws IOException {
        try {
            int read = socket.getInputStream().read();
            while (read >= 0) {
                read = socket.getInputStream().read();
            }
            return true;
        } catch (final SocketException e) {
            return true;
        }
    }

    private static int contentLength(final String head) {
        final String name = "content-length: ";
        final int start = head.indexOf(name);
        return start < 0 ? 0 : Integer.parseInt(head.substring(start + name.length(), head.indexOf('\r', start)));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
