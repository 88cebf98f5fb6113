package io.fizeau.bench.coordinator.doctor;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A probe of the host's current speed: a busy-spin ping-pong over a Unix socket, pinned like a benchmark's client and
 * server. Core-to-core traffic in a virtual machine can be 50% slower for seconds at a time, so the probe runs before
 * and after a measurement.
 */
public final class UnixSocketProbe {
    private static final int MESSAGE_BYTES = 32;
    private static final int MAX_SAMPLES = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private UnixSocketProbe() {}

    /**
     * Runs the probe. Two threads spin for the whole duration.
     *
     * @param duration the total time, of which the first fifth is warm-up.
     * @return the median round-trip time in nanoseconds.
     * @throws TransportException if Unix sockets are unavailable, or no second CPU responds in time.
     */
    public static double medianRoundTripNs(final Duration duration) {
        Path directory = null;
        try {
            directory = Files.createTempDirectory("fizeau-probe");
            final UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
            try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                            .bind(address);
                    SocketChannel client = SocketChannel.open(address);
                    SocketChannel acceptedChannel = server.accept()) {
                return runOnPinnedThreads(client, acceptedChannel, duration);
            }
        } catch (final IOException | UnsupportedOperationException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "the Unix socket probe failed: " + e.getMessage(), e);
        } finally {
            delete(directory);
        }
    }

    /**
     * Runs the ping-pong on two new threads. The calling thread is not pinned, because the processes that it starts
     * would inherit its CPU affinity.
     */
    private static double runOnPinnedThreads(
            final SocketChannel client, final SocketChannel acceptedChannel, final Duration duration)
            throws IOException {
        client.configureBlocking(false);
        acceptedChannel.configureBlocking(false);
        final CpuSet allowedCpus = CpuAffinity.allowed();
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, allowedCpus);
        final PinnedThreads threads = new PinnedThreads("probe", allowedCpus);
        threads.newThread(() -> echo(acceptedChannel), CpuSet.of(placement.server(), allowedCpus))
                .start();
        final CompletableFuture<Double> median = new CompletableFuture<>();
        final Runnable ping = () -> {
            try {
                median.complete(pingPong(client, duration));
            } catch (final IOException | RuntimeException e) {
                median.completeExceptionally(e);
            }
        };
        threads.newThread(ping, CpuSet.of(placement.client(), allowedCpus)).start();
        try {
            return median.get(duration.plus(TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            throw new IOException("no response: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            // Closing the channels stops both threads.
            client.close();
            acceptedChannel.close();
        }
    }

    private static double pingPong(final SocketChannel client, final Duration duration) throws IOException {
        final long[] samplesNs = new long[MAX_SAMPLES];
        final long startNs = System.nanoTime();
        final long warmUpEndNs = startNs + duration.toNanos() / 5;
        final long endNs = startNs + duration.toNanos();
        final ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
        int sampleCount = 0;
        long nowNs = startNs;
        while (nowNs - endNs < 0 && sampleCount < MAX_SAMPLES) {
            final long sentNs = System.nanoTime();
            message.clear();
            client.write(message);
            message.clear();
            while (message.hasRemaining() && System.nanoTime() - endNs < 0) {
                client.read(message);
            }
            nowNs = System.nanoTime();
            if (sentNs - warmUpEndNs >= 0 && !message.hasRemaining()) {
                samplesNs[sampleCount++] = nowNs - sentNs;
            }
        }
        if (sampleCount == 0) {
            throw new IOException("no round trip completed in " + duration.toMillis() + " ms");
        }
        Arrays.sort(samplesNs, 0, sampleCount);
        return samplesNs[sampleCount / 2];
    }

    private static void echo(final SocketChannel acceptedChannel) {
        final ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
        try {
            while (acceptedChannel.read(message) >= 0) {
                if (!message.hasRemaining()) {
                    message.flip();
                    acceptedChannel.write(message);
                    message.clear();
                }
            }
        } catch (final IOException expected) {
            // The channel is closed when the probe ends.
        }
    }

    private static void delete(final @Nullable Path directory) {
        if (directory != null) {
            try {
                Files.deleteIfExists(directory.resolve("s"));
                Files.deleteIfExists(directory);
            } catch (final IOException ignored) {
                // Harmless: only a socket file remains in the temporary directory.
            }
        }
    }
}
