package io.fizeau.transports.blocking;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.socket.SocketOptions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The configuration of a blocking-socket node. Immutable and thread-safe.
 *
 * @param transportName the transport name, for error messages.
 * @param sockets the socket factory.
 * @param threadConfig the threading configuration.
 * @param maxMessageBytes the maximum message length.
 * @param batchBytes the batch size, or 0 to write each message immediately.
 * @param handshakeTimeoutNs the time allowed for an accepted peer's handshake and preface.
 * @param messageTimeoutNs the maximum time that an accepted peer may stall in the middle of a message.
 */
public record BlockingNodeConfig(
        String transportName,
        BlockingSockets sockets,
        BlockingThreadConfig threadConfig,
        int maxMessageBytes,
        int batchBytes,
        long handshakeTimeoutNs,
        long messageTimeoutNs) {
    /** The maximum time for which a poll blocks. */
    public static final Option<Duration> READ_TIMEOUT = Option.duration(
            "readTimeout",
            Duration.ofMillis(100),
            Duration.ZERO,
            Duration.ofHours(1),
            "max time for which a poll blocks, in whole milliseconds; 0 blocks indefinitely and saves two system calls per read");

    /** The supported threading modes. Accepted connections use internal threads; clients may also be caller-driven. */
    public static final ThreadingSupport THREADING_SUPPORT =
            new ThreadingSupport(Set.of(ThreadingMode.INTERNAL), EnumSet.allOf(ThreadingMode.class));

    /**
     * Creates the configuration of a TCP transport.
     *
     * @param transportName the transport name, for error messages.
     * @param settings the transport's options and the common options, including {@link #READ_TIMEOUT} and
     *     {@link ThreadKind#THREADS}.
     * @param decorator the decorator for each socket, such as TLS.
     */
    public static BlockingNodeConfig overTcp(
            final String transportName, final Settings settings, final SocketDecorator decorator) {
        final SocketOptions options = SocketOptions.of(settings);
        return new BlockingNodeConfig(
                transportName,
                new InetSockets(transportName, options, readTimeoutMs(settings), decorator),
                BlockingThreadConfig.of(settings),
                options.maxMessageBytes(),
                options.batchBytes(),
                options.connectTimeoutNs(),
                settings.get(SocketOptions.MESSAGE_TIMEOUT).toNanos());
    }

    /** Returns the value of {@link #READ_TIMEOUT}; 0 means no timeout. */
    public static int readTimeoutMs(final Settings settings) {
        return Math.toIntExact(settings.get(READ_TIMEOUT).toMillis());
    }

    /**
     * Returns the guarantees common to all blocking-socket transports.
     *
     * @param livenessTimeoutNs the maximum time to detect that a peer is gone.
     */
    public static Guarantees guarantees(final int maxMessageBytes, final long livenessTimeoutNs) {
        return BaseTransport.reliableGuarantees(
                        maxMessageBytes,
                        livenessTimeoutNs,
                        Guarantee.DUPLEX,
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.REJECTS_GARBAGE)
                .with(IoModel.THREAD_PER_CONNECTION);
    }

    /** Opens a node, which the caller must close. */
    public Node open(final NodeContext context) {
        return new BlockingNode(this, context);
    }
}
