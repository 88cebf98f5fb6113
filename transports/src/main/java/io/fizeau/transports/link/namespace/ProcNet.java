package io.fizeau.transports.link.namespace;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Reads network statistics and sets sysctls for this process's network namespace through /proc. Stateless. */
public final class ProcNet {
    private static final Path DEVICES = Path.of("/proc/self/net/dev");
    private static final Path SNMP = Path.of("/proc/self/net/snmp");
    private static final Path SOFTNET = Path.of("/proc/net/softnet_stat");
    private static final String UDP_SOCKETS = "/proc/self/net/udp";
    private static final Path SYSCTL = Path.of("/proc/sys/net");
    private static final int TX_PACKETS_COLUMN = 9;
    private static final int TX_DROP_COLUMN = 11;

    private ProcNet() {}

    /**
     * Returns the number of packets transmitted on a device since its creation, including those dropped by a full TX
     * queue.
     */
    public static long txPackets(final String device) {
        return txPackets(readLines(DEVICES), device);
    }

    static long txPackets(final List<String> lines, final String device) {
        final String prefix = device + ':';
        for (final String line : lines) {
            if (line.strip().startsWith(prefix)) {
                final String[] fields =
                        line.strip().substring(prefix.length()).strip().split("\\s+", -1);
                return Long.parseLong(fields[TX_PACKETS_COLUMN]) + Long.parseLong(fields[TX_DROP_COLUMN]);
            }
        }
        throw failure("there is no device " + device + " in " + DEVICES);
    }

    /**
     * Returns a counter from /proc/net/snmp for this namespace, or 0 if the kernel does not have it.
     *
     * @param protocol such as {@code Udp}.
     * @param name such as {@code RcvbufErrors}.
     */
    public static long snmpCounter(final String protocol, final String name) {
        return snmpCounter(readLines(SNMP), protocol, name);
    }

    static long snmpCounter(final List<String> lines, final String protocol, final String name) {
        return ProtocolCounters.parse(String.join("\n", lines), protocol).getOrDefault(name, 0L);
    }

    /**
     * Returns the total receive buffer overflow drops of the UDP sockets bound to the given ports, or empty if they are unknown.
     */
    public static OptionalLong udpDrops(final List<Integer> ports) {
        final String text = HostFiles.ofThisHost().readText(UDP_SOCKETS);
        return HostFiles.isAvailable(text)
                ? OptionalLong.of(udpDrops(text.lines().toList(), ports))
                : OptionalLong.empty();
    }

    static long udpDrops(final List<String> lines, final List<Integer> ports) {
        return lines.stream()
                .skip(1)
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> ports.contains(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16)))
                .mapToLong(fields -> Long.parseLong(fields[fields.length - 1]))
                .sum();
    }

    /** Returns the packets dropped by full per-CPU backlog queues since boot, across all namespaces. */
    public static long backlogDrops() {
        return readLines(SOFTNET).stream()
                .mapToLong(line -> Long.parseLong(line.split(" ", -1)[1], 16))
                .sum();
    }

    /**
     * Sets a sysctl under {@code net}.
     *
     * @param name the relative path, such as {@code ipv4/tcp_no_metrics_save}.
     * @return whether the write succeeded.
     */
    public static boolean setSysctl(final String name, final String value) {
        try {
            Files.writeString(SYSCTL.resolve(name), value);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static List<String> readLines(final Path file) {
        try {
            return Files.readAllLines(file);
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static TransportException failure(final String message) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, message);
    }
}
