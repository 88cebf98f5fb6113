package io.fizeau.validation;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A generator of TCP traffic over blocking sockets: a one-way bulk stream, or a one-byte ping-pong. Stateless. */
final class TcpTraffic {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int TIMEOUT_MS = 10_000;
    private static final double NS_PER_SECOND = 1e9;
    private static final int BITS_PER_BYTE = 8;
    private static final int MEGA = 1_000_000;

    private TcpTraffic() {}

    /**
     * Sends at the maximum rate, and returns the goodput at the receiver in Mbit/s.
     *
     * @param bindAddress the address to listen on.
     * @param toConnectAddress maps the bound address to the address to connect to.
     */
    static double goodputMbit(
            final InetSocketAddress bindAddress,
            final UnaryOperator<InetSocketAddress> toConnectAddress,
            final long warmUpNs,
            final long measurementNs) {
        return withConnection(bindAddress, toConnectAddress, (client, server) -> {
            final CompletableFuture<Void> senderTask =
                    CompletableFuture.runAsync(() -> sendUntilClosed(client), TcpTraffic::startThread);
            final InputStream in = server.getInputStream();
            final byte[] chunk = new byte[CHUNK_BYTES];
            read(in, chunk, warmUpNs);
            final long startNs = System.nanoTime();
            final long bytes = read(in, chunk, measurementNs);
            final double seconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
            server.close();
            client.close();
            senderTask.join();
            return bytes * BITS_PER_BYTE / seconds / MEGA;
        });
    }

    /**
     * Like {@link #goodputMbit}, but returns the mean over concurrent connections. Each connection has independent
     * losses, so that enough losses occur within the measurement time.
     *
     * @param flows the number of connections.
     */
    static double meanGoodputMbit(
            final InetSocketAddress bindAddress,
            final UnaryOperator<InetSocketAddress> toConnectAddress,
            final long warmUpNs,
            final long measurementNs,
            final int flows) {
        final List<CompletableFuture<Double>> flowResults = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> goodputMbit(bindAddress, toConnectAddress, warmUpNs, measurementNs),
                        TcpTraffic::startThread))
                .limit(flows)
                .toList();
        return flowResults.stream()
                .mapToDouble(CompletableFuture::join)
                .average()
                .orElse(Double.NaN);
    }

    /**
     * Runs a one-byte ping-pong, and returns each round-trip time in nanoseconds.
     *
     * @param bindAddress the address to listen on.
     * @param toConnectAddress maps the bound address to the address to connect to.
     */
    static long[] roundTripsNs(
            final InetSocketAddress bindAddress,
            final UnaryOperator<InetSocketAddress> toConnectAddress,
            final int roundTrips) {
        return withConnection(bindAddress, toConnectAddress, (client, server) -> {
            final CompletableFuture<Void> echoTask =
                    CompletableFuture.runAsync(() -> echoUntilClosed(server), TcpTraffic::startThread);
            final long[] timesNs = new long[roundTrips];
            final InputStream in = client.getInputStream();
            final OutputStream out = client.getOutputStream();
            for (int i = 0; i < roundTrips; i++) {
                final long startNs = System.nanoTime();
                out.write(i);
                if (in.read() < 0) {
                    throw new IOException("the connection ended after " + i + " round trips");
                }
                timesNs[i] = System.nanoTime() - startNs;
            }
            client.close();
            echoTask.join();
            return timesNs;
        });
    }

    /** A function of the client and server sockets of a connection. */
    private interface SocketPairFunction<T> {
        T apply(Socket client, Socket server) throws IOException;
    }

    private static <T> T withConnection(
            final InetSocketAddress bindAddress,
            final UnaryOperator<InetSocketAddress> toConnectAddress,
            final SocketPairFunction<T> function) {
        try (ServerSocket listener = new ServerSocket();
                Socket client = new Socket()) {
            listener.bind(bindAddress);
            listener.setSoTimeout(TIMEOUT_MS);
            final CompletableFuture<Socket> accepted =
                    CompletableFuture.supplyAsync(() -> accept(listener), TcpTraffic::startThread);
            client.connect(toConnectAddress.apply((InetSocketAddress) listener.getLocalSocketAddress()), TIMEOUT_MS);
            try (Socket server = accepted.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                client.setSoTimeout(TIMEOUT_MS);
                server.setSoTimeout(TIMEOUT_MS);
                return function.apply(client, server);
            }
        } catch (final IOException | ExecutionException | TimeoutException e) {
            throw failure(bindAddress, e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(bindAddress, e);
        }
    }

    /** Starts a dedicated thread, because the tasks block and the common pool has only one thread on two CPUs. */
    private static void startThread(final Runnable work) {
        PinnedThreads.newDaemon("traffic", work).start();
    }

    private static Socket accept(final ServerSocket listener) {
        try {
            return listener.accept();
        } catch (final IOException e) {
            throw TransportException.badRequest("accept failed: " + e.getMessage(), e);
        }
    }

    private static long read(final InputStream in, final byte[] chunk, final long durationNs) throws IOException {
        final long startNs = System.nanoTime();
        long bytes = 0;
        while (System.nanoTime() - startNs < durationNs) {
            final int count = in.read(chunk);
            if (count < 0) {
                throw new IOException("the connection ended");
            }
            bytes += count;
        }
        return bytes;
    }

    private static void sendUntilClosed(final Socket socket) {
        final byte[] chunk = new byte[CHUNK_BYTES];
        try {
            final OutputStream out = socket.getOutputStream();
            while (!socket.isClosed()) {
                out.write(chunk);
            }
        } catch (final IOException ignored) {
            // The receiver closed the connection at the end of the measurement.
        }
    }

    private static void echoUntilClosed(final Socket socket) {
        try {
            final InputStream in = socket.getInputStream();
            final OutputStream out = socket.getOutputStream();
            for (int next = in.read(); next >= 0; next = in.read()) {
                out.write(next);
            }
        } catch (final IOException ignored) {
            // The client detects the failure itself.
        }
    }

    private static TransportException failure(final InetSocketAddress bindAddress, final Exception cause) {
        return TransportException.badRequest(
                "a connection to " + bindAddress + " failed: " + cause.getMessage(), cause);
    }
}
