package io.fizeau.transports.socket;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Relief;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.NetworkChannel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;

/**
 * The options of a TCP transport, read once when its node opens. Immutable and thread-safe.
 *
 * <p><b>Liveness.</b> A peer that closes or whose process dies is detected immediately, because its kernel closes the
 * connection. An unreachable host is detected by TCP keepalive within {@link #LIVENESS}, but only on an idle
 * connection. With unacknowledged data in flight, Linux sends no keepalive probes and gives up only after
 * {@code tcp_retries2} retransmissions, about 15 minutes by default. {@code TCP_USER_TIMEOUT} would bound that time but
 * cannot be set from Java.
 *
 * @param maxMessageBytes the maximum message length.
 * @param batchBytes the send batch size, or 0 to write each message immediately.
 * @param connectTimeoutNs the timeout for a connect, and for receiving the preface on an accepted connection.
 * @param livenessTimeoutNs the maximum time to detect an unreachable host.
 * @param noDelay TCP_NODELAY.
 * @param sendBufferBytes SO_SNDBUF, or 0 for the system default.
 * @param receiveBufferBytes SO_RCVBUF, or 0 for the system default.
 * @param backlog the listen backlog.
 */
public record SocketOptions(
        int maxMessageBytes,
        int batchBytes,
        long connectTimeoutNs,
        long livenessTimeoutNs,
        boolean noDelay,
        int sendBufferBytes,
        int receiveBufferBytes,
        int backlog) {
    /** The maximum message length. */
    public static final Option<Integer> MAX_MESSAGE = StandardOptions.maxMessage(1 << 20, 1, Framing.MAX_MESSAGE_BYTES);

    /** The timeout for a stalled partial message. */
    public static final Option<Duration> MESSAGE_TIMEOUT = Option.duration(
            "messageTimeout",
            Duration.ofSeconds(30),
            Duration.ofMillis(100),
            Duration.ofHours(1),
            "timeout for a client to complete a partial message, or to send another 64 KiB of that message");

    /** The maximum time to detect an unreachable host. */
    public static final Option<Duration> LIVENESS =
            StandardOptions.liveness(Duration.ofSeconds(10), Duration.ofSeconds(3), Duration.ofHours(1));

    /** TCP_NODELAY. */
    public static final Option<Boolean> NO_DELAY = Option.flag(
                    "noDelay", true, "TCP_NODELAY: disables Nagle's algorithm")
            .relieving(Relief.COALESCING, true);

    /** SO_SNDBUF. */
    public static final Option<Integer> SEND_BUFFER =
            StandardOptions.sendBuffer(0).relieving(Relief.WINDOW);

    /** SO_RCVBUF. */
    public static final Option<Integer> RECEIVE_BUFFER =
            StandardOptions.receiveBuffer(0).relieving(Relief.WINDOW);

    /** The listen backlog. */
    public static final Option<Integer> BACKLOG = StandardOptions.backlog(1024);

    private static final List<Option<?>> ALL = List.of(
            MAX_MESSAGE,
            StandardOptions.CONNECT_TIMEOUT,
            MESSAGE_TIMEOUT,
            LIVENESS,
            NO_DELAY,
            SEND_BUFFER,
            RECEIVE_BUFFER,
            BACKLOG);

    private static final int MAX_KEEPALIVE_PROBES = 5;

    /** The {@code setOption} method of a {@code Socket} or {@code SocketChannel}. */
    @FunctionalInterface
    public interface SocketOptionSetter {
        /** Sets a socket option. */
        <T> void set(SocketOption<T> option, T value) throws IOException;

        /** Returns the setter of a channel. Unlike a method reference, it generates no class during a JVM's first connect. */
        static SocketOptionSetter of(final NetworkChannel channel) {
            return new SocketOptionSetter() {
                @Override
                public <T> void set(final SocketOption<T> option, final T value) throws IOException {
                    channel.setOption(option, value);
                }
            };
        }

        /** Returns the same for a socket. */
        static SocketOptionSetter of(final Socket socket) {
            return new SocketOptionSetter() {
                @Override
                public <T> void set(final SocketOption<T> option, final T value) throws IOException {
                    socket.setOption(option, value);
                }
            };
        }
    }

    /** Returns all options in display order. */
    public static List<Option<?>> all() {
        return ALL;
    }

    /** Reads the options from settings that include {@link #all()} and the common options. */
    public static SocketOptions of(final Settings settings) {
        return new SocketOptions(
                settings.get(MAX_MESSAGE),
                CommonOptions.batchBytes(settings),
                settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos(),
                Duration.ofSeconds(settings.get(LIVENESS).toSeconds()).toNanos(),
                settings.get(NO_DELAY),
                settings.get(SEND_BUFFER),
                settings.get(RECEIVE_BUFFER),
                settings.get(BACKLOG));
    }

    /**
     * Applies the options to a connection's socket. Call it before connecting, so that the buffer sizes affect TCP
     * window scaling.
     *
     * @param supportedOptions the options that the socket supports.
     */
    public void applyTo(final SocketOptionSetter setter, final Set<SocketOption<?>> supportedOptions)
            throws IOException {
        setter.set(StandardSocketOptions.TCP_NODELAY, noDelay);
        if (sendBufferBytes > 0) {
            setter.set(StandardSocketOptions.SO_SNDBUF, sendBufferBytes);
        }
        applyReceiveBuffer(setter);
        setter.set(StandardSocketOptions.SO_KEEPALIVE, true);
        if (supportedOptions.contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            // The idle time plus all probe intervals add up to the liveness timeout.
            final int timeoutSeconds = (int) Duration.ofNanos(livenessTimeoutNs).toSeconds();
            final int intervalSeconds = Math.max(1, timeoutSeconds / (2 * MAX_KEEPALIVE_PROBES));
            final int probeCount = Math.min(MAX_KEEPALIVE_PROBES, (timeoutSeconds - 1) / intervalSeconds);
            setter.set(ExtendedSocketOptions.TCP_KEEPINTERVAL, intervalSeconds);
            setter.set(ExtendedSocketOptions.TCP_KEEPCOUNT, probeCount);
            setter.set(ExtendedSocketOptions.TCP_KEEPIDLE, timeoutSeconds - probeCount * intervalSeconds);
        }
    }

    /** Sets only the receive buffer size, for a listening socket whose accepted sockets inherit it. */
    public void applyReceiveBuffer(final SocketOptionSetter setter) throws IOException {
        if (receiveBufferBytes > 0) {
            setter.set(StandardSocketOptions.SO_RCVBUF, receiveBufferBytes);
        }
    }
}
