package io.fizeau.transports.tls;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** A man-in-the-middle TCP proxy for one connection, which tampers with or truncates the stream on request. */
final class TamperingProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Socket toServer;
    private volatile Socket toClient = new Socket();
    private volatile boolean isTampering;
    private volatile boolean isTruncated;

    TamperingProxy(final Address server) throws IOException {
        final HostPort serverAddress = (HostPort) server;
        toServer = new Socket(serverAddress.host(), serverAddress.port());
        start(() -> {
            toClient = listener.accept();
            start(() -> forward(toServer.getInputStream(), toClient.getOutputStream(), false));
            forward(toClient.getInputStream(), toServer.getOutputStream(), true);
        });
    }

    private interface Task {
        void run() throws IOException;
    }

    Address address() {
        return new HostPort("127.0.0.1", listener.getLocalPort());
    }

    /** Flips one bit at the end of each subsequent client write. */
    void startTampering() {
        isTampering = true;
    }

    /** Sends a TCP FIN in both directions without a TLS close_notify. */
    void truncate() throws IOException {
        isTruncated = true;
        toServer.shutdownOutput();
        toClient.shutdownOutput();
    }

    private void forward(final InputStream from, final OutputStream to, final boolean isFromClient) throws IOException {
        final byte[] bytes = new byte[64 << 10];
        for (int count = from.read(bytes); count > 0 && !isTruncated; count = from.read(bytes)) {
            if (isTampering && isFromClient) {
                bytes[count - 1] ^= 1;
            }
            to.write(bytes, 0, count);
        }
    }

    private static void start(final Task task) {
        final Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (final IOException e) {
                        Thread.currentThread().interrupt(); // one side has closed
                    }
                },
                "meddler");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        toServer.close();
        toClient.close();
    }
}
