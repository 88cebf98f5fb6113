package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.CubicRoute;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A bulk transfer over the kernel's TCP, across the link towards the server. Both ends are blocking threads of this JVM.
 *
 * <p>The receiver returns credits as the server of a {@link CreditBasedStream} does, and the sender discards them. Reverse data
 * changes when TCP acknowledges, so a flow without it would get a different share of a bottleneck.
 */
public final class CompetingTcpFlow implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int CONNECT_TIMEOUT_MS = 20_000;

    private final SocketChannel sender;
    private final SocketChannel receiver;
    private final AtomicLong receivedBytes = new AtomicLong();
    private volatile @Nullable IOException failure; // written by any of the threads

    private CompetingTcpFlow(final SocketChannel sender, final SocketChannel receiver) {
        this.sender = sender;
        this.receiver = receiver;
    }

    /**
     * Connects. The caller must close the flow.
     *
     * @throws TransportException if it cannot connect.
     */
    public static CompetingTcpFlow connect(final CubicRoute route) {
        SocketChannel sender = null;
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(new InetSocketAddress(route.bindHost(), 0));
            listener.socket().setSoTimeout(CONNECT_TIMEOUT_MS);
            sender = SocketChannel.open();
            sender.socket()
                    .connect(
                            new InetSocketAddress(
                                    route.connectHost(), listener.socket().getLocalPort()),
                            CONNECT_TIMEOUT_MS);
            final CompetingTcpFlow flow =
                    new CompetingTcpFlow(sender, listener.socket().accept().getChannel());

            PinnedThreads.newDaemon("competing-receiver", flow::receive).start();
            PinnedThreads.newDaemon("competing-credits", flow::discardCredits).start();
            return flow;
        } catch (final IOException e) {
            CloseHelper.quietClose(sender);
            throw failure(e);
        }
    }

    /** Starts to send after a delay, and returns at once. Call it once. */
    public void start(final Duration delay) {
        final long startNs = System.nanoTime() + delay.toNanos();
        PinnedThreads.newDaemon("competing-sender", () -> {
                    parkUntil(startNs);
                    send();
                })
                .start();
    }

    /** Starts to send, and returns once the flow has had a head start. Call it once, in place of {@link #start}. */
    public void startAhead(final Duration headStart) {
        start(Duration.ZERO);
        parkUntil(System.nanoTime() + headStart.toNanos());
    }

    private static void parkUntil(final long deadlineNs) {
        while (deadlineNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(deadlineNs - System.nanoTime());
        }
    }

    /**
     * Returns the bytes that have arrived in order. Thread-safe.
     *
     * @throws TransportException if the flow has failed.
     */
    public long receivedBytes() {
        final IOException cause = failure;
        if (cause != null) {
            throw failure(cause);
        }
        return receivedBytes.get();
    }

    /** Closes both ends. The sender resets the connection, so that no buffered data reaches the link later. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(receiver, sender);
    }

    private void send() {
        final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try {
            sender.setOption(StandardSocketOptions.SO_LINGER, 0);
            while (sender.isOpen()) {
                sender.write(buffer.clear());
            }
        } catch (final IOException e) {
            failure = e;
        }
    }

    private void discardCredits() {
        final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try {
            while (sender.read(buffer) >= 0) {
                buffer.clear();
            }
        } catch (final IOException e) {
            failure = e;
        }
    }

    private void receive() {
        final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try {
            receiver.setOption(StandardSocketOptions.TCP_NODELAY, true);
            long creditedBytes = 0;
            long creditNs = System.nanoTime();
            for (int length = 0; length >= 0; length = receiver.read(buffer.clear())) {
                final long bytes = receivedBytes.addAndGet(length);
                final long nowNs = System.nanoTime();
                if (bytes - creditedBytes >= CreditBasedStream.NETWORK_CREDIT_BYTES
                        && nowNs - creditNs >= CreditBasedStream.NETWORK_CREDIT_PERIOD_NS) {
                    creditedBytes = bytes;
                    creditNs = nowNs;
                    receiver.write(buffer.clear().limit(ControlFrame.FRAME_BYTES));
                }
            }
        } catch (final IOException e) {
            failure = e;
        }
    }

    private static TransportException failure(final IOException cause) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, "the competing TCP flow failed: " + cause, cause);
    }
}
