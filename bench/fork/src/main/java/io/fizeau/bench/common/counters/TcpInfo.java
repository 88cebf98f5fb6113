package io.fizeau.bench.common.counters;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The TCP_INFO of one connection, as printed by {@code ss -tin}. Immutable.
 *
 * @param localAddress the local address and port.
 * @param remoteAddress the remote address and port.
 * @param congestionControl the congestion control algorithm, such as {@code cubic}; empty if not printed.
 * @param fields the {@code name:value} fields.
 */
public record TcpInfo(String localAddress, String remoteAddress, String congestionControl, Map<String, String> fields) {
    /** The field for the column {@code Recv-Q}: the bytes that the application has not read. */
    public static final String UNREAD = "unread";

    private static final Pattern SOCKET_PATTERN =
            Pattern.compile("^[A-Z][A-Z0-9-]*\\s+(\\d+)\\s+\\d+\\s+(\\S+)\\s+(\\S+)\\s*$");
    /** Connection flags, which must not be mistaken for the congestion control algorithm. */
    private static final Pattern FLAG_PATTERN =
            Pattern.compile("ts|sack|ecn|ecnseen|fastopen|app_limited|fallback|[a-z_]+limited");

    /** Makes the map unmodifiable. */
    public TcpInfo {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Parses the output of {@code ss -tinH}, which has two lines per connection. Skips unrecognised lines. */
    static List<TcpInfo> parse(final String output) {
        final List<TcpInfo> connections = new ArrayList<>();
        String localAddress = "";
        String remoteAddress = "";
        String unreadBytes = "";
        for (final String line : output.lines().toList()) {
            final Matcher socket = SOCKET_PATTERN.matcher(line);
            if (socket.matches()) {
                unreadBytes = socket.group(1);
                localAddress = socket.group(2);
                remoteAddress = socket.group(3);
            } else if (!localAddress.isEmpty() && line.startsWith("\t")) {
                connections.add(
                        parseDetails(localAddress, remoteAddress, line.strip() + ' ' + UNREAD + ':' + unreadBytes));
                localAddress = "";
            }
        }
        return connections;
    }

    private static TcpInfo parseDetails(final String localAddress, final String remoteAddress, final String line) {
        String congestionControl = "";
        final Map<String, String> fields = new LinkedHashMap<>();
        final String[] tokens = line.split("\\s+", -1);
        for (int i = 0; i < tokens.length; i++) {
            final int colon = tokens[i].indexOf(':');
            if (colon > 0) {
                fields.put(tokens[i].substring(0, colon), tokens[i].substring(colon + 1));
            } else if (tokens[i].endsWith("_rate") && i + 1 < tokens.length) {
                fields.put(tokens[i], tokens[++i]);
            } else if (congestionControl.isEmpty()
                    && fields.isEmpty()
                    && !FLAG_PATTERN.matcher(tokens[i]).matches()) {
                congestionControl = tokens[i];
            }
        }
        return new TcpInfo(localAddress, remoteAddress, congestionControl, fields);
    }

    /** Returns the first connection with the given remote address and port. */
    public static Optional<TcpInfo> findByRemote(final List<TcpInfo> connections, final String host, final int port) {
        return connections.stream()
                .filter(connection -> connection.isTo(host, port))
                .findFirst();
    }

    /** Returns the first connection with the given local address and port. */
    public static Optional<TcpInfo> findByLocal(final List<TcpInfo> connections, final String host, final int port) {
        return connections.stream()
                .filter(connection -> connection.isAt(host, port))
                .findFirst();
    }

    /** Returns whether the connection has the given remote address and port. */
    public boolean isTo(final String host, final int port) {
        return matchesAddress(remoteAddress, host, port);
    }

    /** Returns whether the connection has the given local address and port. */
    public boolean isAt(final String host, final int port) {
        return matchesAddress(localAddress, host, port);
    }

    /** Matches an address; ss prints the IPv4 address of a dual-stack socket as {@code [::ffff:10.0.0.1]}. */
    private static boolean matchesAddress(final String endpoint, final String host, final int port) {
        final int colon = endpoint.lastIndexOf(':');
        if (colon < 0 || !endpoint.substring(colon + 1).equals(Integer.toString(port))) {
            return false;
        }
        final String address =
                endpoint.substring(0, colon).replace("[", "").replace("]", "").replaceFirst("%.*", "");
        return address.equals(host) || address.equals("::ffff:" + host);
    }

    /**
     * Returns a numeric field, or NaN if it is absent.
     *
     * @param name {@code rtt} (smoothed RTT in ms, RFC 6298), {@code rto} (in ms), {@code cwnd} (in segments) or
     *     {@code mss} (in bytes).
     */
    public double numericField(final String name) {
        return parseDouble(fields.getOrDefault(name, "").split("/", 2)[0], Double.NaN);
    }

    /** Returns the total number of retransmitted segments. An absent field means 0, because ss omits zeros. */
    public double retransmissions() {
        final String text = fields.getOrDefault("retrans", "0/0");
        return parseDouble(text.substring(text.indexOf('/') + 1), 0);
    }

    /** Returns the bytes that the application has written and TCP has not sent yet. */
    public double unsentBytes() {
        return parseDouble(fields.getOrDefault("notsent", ""), 0);
    }

    /** Returns the total time in which the peer's receive window or the own send buffer held data back. */
    public double windowLimitedMs() {
        return Stream.of("rwnd_limited", "sndbuf_limited")
                .mapToDouble(name -> parseDouble(fields.getOrDefault(name, "").split("ms", 2)[0], 0))
                .sum();
    }

    private static double parseDouble(final String text, final double defaultValue) {
        try {
            return Double.parseDouble(text);
        } catch (final NumberFormatException e) {
            return defaultValue;
        }
    }
}
