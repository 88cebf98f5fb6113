package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The TCP connections of a network namespace, from one invocation of {@code ss}. Immutable.
 *
 * @param connections the connections.
 * @param reason {@code unavailable: ...}, or empty if ss succeeded.
 */
public record SocketTable(List<TcpInfo> connections, String reason) {
    /** The table of a caller that needs none. */
    public static final SocketTable NOT_LISTED = parse(HostFiles.UNAVAILABLE + "the sockets are not listed");

    private static final long TIMEOUT_S = 3;

    /** Copies the list. */
    public SocketTable {
        connections = List.copyOf(connections);
    }

    /** Lists all connections. Blocks for a few milliseconds, so it must not be called during a measurement. */
    public static SocketTable read() {
        return parse(list(List.of("ss", "-tinH")));
    }

    /** Returns the text for {@link #parse} of the connections that a port has accepted. Blocks like {@link #read}. */
    public static String listAccepted(final int port) {
        return list(List.of("ss", "-tinH", "sport", "=", ":" + port));
    }

    /** Parses the output of {@code ss}, or the reason why it is unavailable. */
    public static SocketTable parse(final String text) {
        return HostFiles.isAvailable(text)
                ? new SocketTable(TcpInfo.parse(text), "")
                : new SocketTable(List.of(), text);
    }

    /** Returns the table of the matching connections. */
    public SocketTable filter(final Predicate<TcpInfo> isKept) {
        return new SocketTable(connections.stream().filter(isKept).toList(), reason);
    }

    /**
     * Returns the segments that the connections have retransmitted since an earlier table. Returns NaN if a table is
     * unavailable, or a connection has closed and taken its count with it.
     */
    public double retransmissionsSince(final SocketTable earlier) {
        final boolean isComplete = reason.isEmpty()
                && earlier.reason.isEmpty()
                && connections.stream()
                        .map(SocketTable::endpoints)
                        .collect(Collectors.toSet())
                        .containsAll(earlier.connections.stream()
                                .map(SocketTable::endpoints)
                                .toList());
        return isComplete ? retransmissions() - earlier.retransmissions() : Double.NaN;
    }

    private static List<String> endpoints(final TcpInfo connection) {
        return List.of(connection.localAddress(), connection.remoteAddress());
    }

    private double retransmissions() {
        return connections.stream().mapToDouble(TcpInfo::retransmissions).sum();
    }

    private static String list(final List<String> command) {
        try {
            final Path outputFile = Files.createTempFile("fizeau-ss", ".txt");
            try {
                return run(command, outputFile);
            } finally {
                Files.deleteIfExists(outputFile);
            }
        } catch (final IOException e) {
            return HostFiles.UNAVAILABLE + "cannot run ss (iproute2): " + e.getMessage();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return HostFiles.UNAVAILABLE + "interrupted while ss ran";
        }
    }

    private static String run(final List<String> command, final Path outputFile)
            throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .redirectOutput(outputFile.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            return HostFiles.UNAVAILABLE + "ss took longer than " + TIMEOUT_S + " s";
        }
        return process.exitValue() == 0
                ? Files.readString(outputFile, StandardCharsets.UTF_8)
                : HostFiles.UNAVAILABLE + "ss ended with exit status " + process.exitValue();
    }
}
