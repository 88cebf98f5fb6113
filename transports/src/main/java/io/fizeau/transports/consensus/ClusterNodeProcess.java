package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.LaunchRole;
import io.fizeau.transports.link.LinkClient;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;

/**
 * A cluster node that runs in a child process, with a backoff idle strategy. The child exits when its standard input
 * reaches EOF, so it does not outlive its parent.
 */
public final class ClusterNodeProcess implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    /** The host index that denotes this host. */
    static final int LOCAL_HOST = -1;

    private static final String IN_MEMORY = "-";
    private static final String LISTENING_PREFIX = "listening ";
    /** Only the first start creates the log. On a restart, a missing log means that the node has lost its votes. */
    private static final String FIRST_START = "first-start";

    private static final String RESTART = "restart";
    private static final long EXIT_TIMEOUT_MS = 2_000;
    private static final int MAX_START_ATTEMPTS = 3;

    private final List<String> arguments;
    private final int addressArgIndex;
    private final int hostIndex; // index among the link's hosts, or LOCAL_HOST
    private Process process;
    private Address address;

    private ClusterNodeProcess(final List<String> arguments, final int addressArgIndex, final int hostIndex) {
        this.arguments = arguments;
        this.addressArgIndex = addressArgIndex;
        this.hostIndex = hostIndex;
        this.process = start();
        this.address = awaitAddress();
    }

    /**
     * Starts a node and waits until it listens.
     *
     * @param spec the server's transport spec, including the replication layer.
     * @param clusterId identifies the cluster in the log's header.
     * @param nodeId the node ID.
     * @param log the log file, or an empty path for an in-memory log.
     * @param hostIndex the index among the link's hosts, or {@link #LOCAL_HOST}.
     * @param address the address to listen on.
     * @param peerAddresses the addresses of the nodes with lower IDs.
     * @return the process, which the caller must close.
     * @throws TransportException if the node does not start.
     */
    static ClusterNodeProcess start(
            final String spec,
            final long clusterId,
            final int nodeId,
            final Path log,
            final int hostIndex,
            final Address address,
            final List<Address> peerAddresses) {
        final List<String> arguments = new ArrayList<>(List.of(
                spec, Integer.toString(nodeId), log.toString().isEmpty() ? IN_MEMORY : log.toString(), address.text()));
        final int addressArgIndex = arguments.size() - 1;
        arguments.addAll(List.of(FIRST_START, Long.toString(clusterId)));
        peerAddresses.forEach(peerAddress -> arguments.add(peerAddress.text()));
        return new ClusterNodeProcess(arguments, addressArgIndex, hostIndex);
    }

    private Process start() {
        if (hostIndex != LOCAL_HOST) {
            return LinkClient.current().orElseThrow().start(launchRequest());
        }
        try {
            return new ProcessBuilder(JvmCommand.current().commandLine(ClusterNodeProcess.class, arguments))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot start the process of a cluster node: " + e.getMessage(), e);
        }
    }

    /**
     * Creates the request to start the node on another host. The log's path is valid only on this host, so the request
     * carries an ID instead, and the coordinator chooses the remote path.
     */
    private LaunchRequest launchRequest() {
        final List<String> parameters = new ArrayList<>(arguments.subList(1, arguments.size()));
        final String log = parameters.get(1);
        if (!log.equals(IN_MEMORY)) {
            parameters.set(
                    1,
                    UUID.nameUUIDFromBytes(log.getBytes(StandardCharsets.UTF_8)).toString());
        }
        return new LaunchRequest(LaunchRole.CLUSTER_NODE, hostIndex, arguments.get(0), parameters);
    }

    private Address awaitAddress() {
        String lastLine = "";
        try {
            final BufferedReader stdout = process.inputReader(StandardCharsets.UTF_8);
            for (String line = stdout.readLine(); line != null; line = stdout.readLine()) {
                if (line.startsWith(LISTENING_PREFIX)) {
                    discardOutput(stdout);
                    return Address.parse(line.substring(LISTENING_PREFIX.length()));
                }
                lastLine = ": " + line; // a remote process's errors also arrive here
            }
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot read the output of a cluster node: " + e.getMessage(), e);
        }
        throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "a cluster node did not start" + lastLine);
    }

    /**
     * Discards the node's remaining standard output on a daemon thread. JVM options such as {@code -Xlog:gc} write to
     * standard output, and a full pipe would block the node.
     */
    private static void discardOutput(final BufferedReader output) {
        final Thread reader = new Thread(
                () -> {
                    try {
                        output.transferTo(Writer.nullWriter());
                    } catch (final IOException e) {
                        // The process has exited.
                    }
                },
                "fizeau-node-output");
        reader.setDaemon(true);
        reader.start();
    }

    /** Returns the node's listen address. */
    Address address() {
        return address;
    }

    /** Returns the log file. Visible for testing. */
    Path logFile() {
        return Path.of(arguments.get(addressArgIndex - 1));
    }

    /** Kills the process to simulate a crash. For tests. */
    void kill() {
        process.destroyForcibly();
    }

    boolean hasExited() {
        return !process.isAlive();
    }

    /**
     * Restarts the node at the same address from its log file.
     *
     * @throws TransportException if it has no log file or does not start.
     */
    void restart() {
        if (arguments.get(addressArgIndex - 1).equals(IN_MEMORY)) {
            throw new TransportException(
                    RecoveryAction.CONTINUE,
                    "node " + arguments.get(addressArgIndex - 2)
                            + " has exited and cannot rejoin, because it has lost its votes: use storage=file to persist them");
        }
        arguments.set(addressArgIndex, address.text());
        arguments.set(addressArgIndex + 1, RESTART);
        for (int failedAttempts = 0; hasExited(); ) {
            process = start();
            try {
                address = awaitAddress();
            } catch (final TransportException e) {
                close(); // the output ends before the process exits, and the process must not count as started
                failedAttempts++; // the process may have been killed again
                if (failedAttempts == MAX_START_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(EXIT_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs a node until standard input reaches EOF.
     *
     * @param args the spec, the node ID, the log file, the listen address, whether this is the node's first start, the cluster ID, and the
     *     addresses of the nodes with lower IDs.
     */
    public static void main(final String[] args) throws IOException {
        final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        final int nodeId = Integer.parseInt(args[1]);
        final Thread parentWatcher = new Thread(ClusterNodeProcess::exitWithParent, "fizeau-parent");
        parentWatcher.setDaemon(true);
        parentWatcher.start();
        final LogStorage storage;
        try {
            storage = openStorage(args[2], args[4].equals(FIRST_START), Long.parseLong(args[5]), nodeId);
        } catch (final TransportException e) {
            out.println(e.getMessage()); // the parent reports the last line
            return;
        }
        final NodeContext context = NodeContext.named("node-" + nodeId, error -> System.err.println(error));
        try (Node node =
                Transports.installed().resolve(stripOuterLayers(args[0])).open(context)) {
            if (!(node instanceof ReplicatedNode replicatedNode)) {
                throw new IllegalArgumentException(args[0]);
            }
            out.println(LISTENING_PREFIX
                    + replicatedNode
                            .join(
                                    nodeId,
                                    storage,
                                    Address.parse(args[3]),
                                    Stream.of(args).skip(6).map(Address::parse).toList())
                            .text());
            final IdleStrategy idleStrategy = IdleMode.BACKOFF.newStrategy();
            while (!Thread.currentThread().isInterrupted()) {
                idleStrategy.idle(node.poll(POLL_LIMIT));
            }
        }
    }

    private static LogStorage openStorage(
            final String log, final boolean isFirstStart, final long clusterId, final int nodeId) {
        if (log.equals(IN_MEMORY)) {
            return LogStorage.MEMORY;
        }
        final Path file = Path.of(log);
        return isFirstStart ? FileStorage.create(file, clusterId, nodeId) : FileStorage.open(file, clusterId, nodeId);
    }

    /** Removes the layers above the replication layer, which apply only to client connections. */
    private static String stripOuterLayers(final String spec) {
        final TransportSpec parsedSpec = TransportSpec.parse(spec);
        for (int layerCount = 1; layerCount < parsedSpec.layers().size(); layerCount++) {
            final String innerSpec = new TransportSpec(
                            parsedSpec.transport(), parsedSpec.layers().subList(0, layerCount))
                    .text();
            if (ReplicationLayer.isReplicationLayer(
                    parsedSpec.layers().get(layerCount - 1).name())) {
                return innerSpec;
            }
        }
        return spec;
    }

    private static void exitWithParent() {
        try {
            final InputStream in = HeartbeatInputStream.standardInput();
            while (in.read() >= 0) {
                // Discard input until EOF.
            }
        } catch (final IOException e) {
            // Treat it like EOF.
        }
        Runtime.getRuntime().halt(0);
    }
}
