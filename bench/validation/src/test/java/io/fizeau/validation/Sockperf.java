package io.fizeau.validation;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.bench.engine.ChildProcesses;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A runner for sockperf's ping-pong test on loopback, with client and server spinning on non-blocking sockets.
 * Immutable.
 *
 * @param executable the executable.
 * @param placement the CPUs of client and server.
 */
public record Sockperf(Path executable, CpuPlacement placement) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern MEDIAN_PATTERN = Pattern.compile("percentile 50\\.0+ =\\s*(\\d+\\.\\d+)");
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The time limit of the server process. It terminates the spinning server even if this JVM is killed. */
    private static final String SERVER_LIFETIME = "30s";

    /**
     * Measures the median full RTT in microseconds. Blocks for the duration plus about two seconds, and ends both processes.
     *
     * @throws TransportException if sockperf fails or reports no median.
     */
    public double medianRttUs(final SockperfProtocol protocol, final int messageBytes, final Duration duration) {
        final CpuSet allowedCpus = CpuAffinity.allowed();
        try {
            final int port = freePort(protocol);
            final List<String> serverCommand = new ArrayList<>(List.of("timeout", SERVER_LIFETIME));
            serverCommand.addAll(command("server", protocol, port));
            final List<String> clientCommand = command("ping-pong", protocol, port);
            // Without --full-rtt, sockperf reports half the RTT. With --no-rdtsc, its warm-up would outlast a second.
            clientCommand.addAll(List.of("--full-rtt", "--msg-size=" + messageBytes, "--time=" + duration.toSeconds()));

            pin(CpuSet.of(placement.server(), allowedCpus));
            final Process server = new ProcessBuilder(serverCommand)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                pin(CpuSet.of(placement.client(), allowedCpus));
                awaitBound(server, protocol, port);
                return parseMedianUs(SystemCommand.runChecked(clientCommand));
            } finally {
                ChildProcesses.terminate(server);
            }
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "cannot run sockperf: " + e.getMessage(), e);
        } finally {
            CpuAffinity.set(allowedCpus);
        }
    }

    /**
     * Extracts the median from a client's report. The report must be checked, because sockperf exits with status 0 even
     * if it measured nothing.
     */
    static double parseMedianUs(final String report) {
        final Matcher median = MEDIAN_PATTERN.matcher(report);
        if (!median.find()) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "sockperf reported no median: " + report.strip().lines().reduce("", (previous, last) -> last));
        }
        return Double.parseDouble(median.group(1));
    }

    private List<String> command(final String mode, final SockperfProtocol protocol, final int port) {
        final List<String> command = new ArrayList<>(
                List.of(executable.toString(), mode, "--ip=" + LOOPBACK, "--port=" + port, "--nonblocked"));
        if (protocol == SockperfProtocol.TCP) {
            command.add("--tcp");
        }
        return command;
    }

    /** Pins the calling thread, whose CPU affinity the next child process inherits. */
    private static void pin(final CpuSet cpus) throws IOException {
        final String error = CpuAffinity.set(cpus);
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    private static int freePort(final SockperfProtocol protocol) throws IOException {
        try (NetworkChannel channel =
                protocol == SockperfProtocol.TCP ? ServerSocketChannel.open() : DatagramChannel.open()) {
            return ((InetSocketAddress) channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                            .getLocalAddress())
                    .getPort();
        }
    }

    private static void awaitBound(final Process server, final SockperfProtocol protocol, final int port)
            throws IOException {
        final Path socketTable = Path.of("/proc/net", protocol.name().toLowerCase(Locale.ROOT));
        final String unconnectedSocket = String.format(Locale.ROOT, ":%04X 00000000:0000", port);
        final long startNs = System.nanoTime();
        while (!Files.readString(socketTable).contains(unconnectedSocket)) {
            if (!server.isAlive() || System.nanoTime() - startNs > START_TIMEOUT.toNanos()) {
                throw new IOException("its server did not bind " + protocol + " port " + port);
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
