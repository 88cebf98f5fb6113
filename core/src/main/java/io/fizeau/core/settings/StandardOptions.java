package io.fizeau.core.settings;

import io.fizeau.core.host.SocketBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The options that several transports offer. Each option has the same name, unit and meaning in all of these
 * transports, so that a value carries over from one transport to another. A transport chooses only the default and the
 * range that its protocol allows. Unlike the {@link CommonOptions}, a standard option applies only if the transport
 * declares it. Stateless.
 */
public final class StandardOptions {
    /** The timeout for establishing a connection. */
    public static final Option<Duration> CONNECT_TIMEOUT = Option.duration(
            "connectTimeout",
            Duration.ofSeconds(5),
            Duration.ofMillis(1),
            Duration.ofMinutes(5),
            "timeout for establishing a connection, including its handshake");

    /**
     * The ordered mode of a transport whose messages are otherwise independent. With {@code true}, the transport must declare
     * {@link io.fizeau.core.transport.Guarantee#ORDERED}. A suite that needs that guarantee sets it.
     */
    public static final Option<Boolean> ORDERED = Option.flag(
                    "ordered",
                    false,
                    "deliver the messages of independent calls or streams in order, as the one-way suites need; use the same value on both sides")
            .differingWhenUnset();

    private static final int MAX_SOCKET_BUFFER_BYTES = 1 << 30;

    private static final String SEND_BUFFER = "sendBuffer";

    private static final String RECEIVE_BUFFER = "receiveBuffer";

    private StandardOptions() {}

    /** Returns the option {@code liveness}: the maximum time to detect a dead peer. */
    public static Option<Duration> liveness(final Duration defaultValue, final Duration min, final Duration max) {
        return Option.duration(
                "liveness", defaultValue, min, max, "max time to detect a dead peer; use the same value on both sides");
    }

    /** Returns the option {@code maxMessage}: the maximum message length in bytes. */
    public static Option<Integer> maxMessage(final int defaultBytes, final int minBytes, final int maxBytes) {
        return Option.bytes(
                "maxMessage", defaultBytes, minBytes, maxBytes, "max message length; use the same value on both sides");
    }

    /** Returns the option {@code mtu}: the maximum length of a datagram or fragment in bytes, without IP and UDP headers. */
    public static Option<Integer> mtu(final int defaultBytes, final int minBytes, final int maxBytes) {
        return Option.bytes(
                        "mtu",
                        defaultBytes,
                        minBytes,
                        maxBytes,
                        "max length of a datagram or fragment, without IP and UDP headers; use the same value on both sides")
                .relieving(Relief.FRAGMENTATION);
    }

    /** Returns the option {@code sendBuffer}: SO_SNDBUF in bytes, where 0 selects the system default. */
    public static Option<Integer> sendBuffer(final int defaultBytes) {
        return socketBuffer(SEND_BUFFER, defaultBytes, "SO_SNDBUF", SocketBuffer.SEND.linuxLimit());
    }

    /** Returns the option {@code receiveBuffer}: SO_RCVBUF in bytes, where 0 selects the system default. */
    public static Option<Integer> receiveBuffer(final int defaultBytes) {
        return socketBuffer(RECEIVE_BUFFER, defaultBytes, "SO_RCVBUF", SocketBuffer.RECEIVE.linuxLimit())
                .relieving(Relief.SOCKET_DROPS);
    }

    /** Returns the option {@code backlog}: the length of the accept queue. */
    public static Option<Integer> backlog(final int defaultValue) {
        return Option.integer("backlog", defaultValue, 1, 65_535, "listen backlog; capped by net.core.somaxconn");
    }

    /** Returns what this host grants for each of the options that requests a socket buffer. Opens a socket for each. */
    public static List<BufferGrant> bufferGrants(final List<Option<?>> options, final Settings settings) {
        final Map<String, SocketBuffer> buffers =
                Map.of(SEND_BUFFER, SocketBuffer.SEND, RECEIVE_BUFFER, SocketBuffer.RECEIVE);
        final List<BufferGrant> grants = new ArrayList<>();
        for (final Option<?> option : options) {
            final SocketBuffer buffer = buffers.get(option.name());
            if (buffer != null && settings.get(option) instanceof Integer bytes && bytes > 0) {
                grants.add(new BufferGrant(option.name(), bytes, buffer.grantedBytes(bytes)));
            }
        }
        return grants;
    }

    private static Option<Integer> socketBuffer(
            final String name, final int defaultBytes, final String socketOption, final String sysctl) {
        return Option.bytes(
                name,
                defaultBytes,
                0,
                MAX_SOCKET_BUFFER_BYTES,
                socketOption + ", 0 for the system default; capped by " + sysctl);
    }
}
