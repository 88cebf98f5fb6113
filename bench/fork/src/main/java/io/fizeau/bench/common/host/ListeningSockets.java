package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the owners of a port in Linux's {@code /proc}; see proc_net(5). Stateless. */
public final class ListeningSockets {
    private static final String TCP_LISTEN = "0A";
    private static final int LOCAL_ADDRESS_FIELD = 1;
    private static final int STATE_FIELD = 3;
    private static final int INODE_FIELD = 9;

    private ListeningSockets() {}

    /** Returns whether one of the processes has a listening TCP socket or a UDP socket at a port; false if that is unknown. */
    public static boolean isHeldBy(final int port, final List<ProcessHandle> processes) {
        final List<String> sockets = Stream.of("tcp", "tcp6", "udp", "udp6")
                .flatMap(table -> sockets(table, port).stream())
                .toList();
        for (final ProcessHandle process : processes) {
            final String directory = "/proc/" + process.pid() + "/fd";
            for (final String descriptor : HostFiles.ofThisHost().listNames(directory)) {
                if (sockets.contains(target(Path.of(directory, descriptor)))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A TCP table starts with the listeners, and may go on with thousands of connections. */
    private static List<String> sockets(final String table, final int port) {
        final String suffix = String.format(Locale.ROOT, ":%04X", port);
        try (Stream<String> lines = Files.lines(Path.of("/proc/net", table))) {
            return lines.skip(1)
                    .map(line -> line.strip().split(" +", -1))
                    .takeWhile(fields -> table.startsWith("udp") || fields[STATE_FIELD].equals(TCP_LISTEN))
                    .filter(fields -> fields[LOCAL_ADDRESS_FIELD].endsWith(suffix))
                    .map(fields -> "socket:[" + fields[INODE_FIELD] + ']')
                    .toList();
        } catch (final IOException noSuchProtocol) {
            return List.of();
        }
    }

    private static String target(final Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (final IOException closedMeanwhile) {
            return "";
        }
    }
}
