package io.fizeau.studies.consensus;

import io.fizeau.bench.common.settings.JvmNotes;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.ClusterServer;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.agrona.concurrent.IdleStrategy;

/**
 * The process of one cluster node, which applies commands to a {@link KeyValueStore} and speaks {@link NodeControl}. When its
 * standard input ends, it deletes its log and exits, so it does not outlive its fork. On any failure it exits at once and keeps
 * the log, from which the fork restarts it.
 */
public final class ClusterNodeMain {
    private static final long APPLIED_CHECK_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long CLOSE_TIMEOUT_MS = 2_000;

    private final PrintStream out =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final KeyValueStore store = new KeyValueStore();
    private final CompletableFuture<List<String>> ports = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Path directory;

    private volatile boolean isStopping; // written by the control thread

    private ClusterNodeMain(final Path directory) {
        this.directory = directory;
    }

    /**
     * Runs a node.
     *
     * @param args the {@link ClusterSetup#arguments()}; the node ID; the node's first port on a restart, otherwise 0; its
     *     directory; and the IP addresses of the nodes and the client, as in {@link ClusterContext#addresses()}.
     */
    public static void main(final String[] args) {
        final Deque<String> arguments =
                new ArrayDeque<>(List.of(args).subList(ClusterSetup.ARGUMENT_COUNT, args.length));
        final int nodeId = Integer.parseInt(arguments.remove());
        final int port = Integer.parseInt(arguments.remove());
        final ClusterNodeMain node = new ClusterNodeMain(Path.of(arguments.remove()));
        startDaemon(node::readControlLines);
        try {
            node.run(ClusterSetup.parse(List.of(args)), nodeId, port, List.copyOf(arguments));
        } catch (final IOException | RuntimeException | Error e) {
            if (!node.isStopping) {
                node.out.println(NodeControl.FAILED + ' ' + TransportException.messageOf(e));
                Runtime.getRuntime().halt(1);
            }
        }
        node.closed.countDown();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS)); // until the control thread exits
    }

    private void run(final ClusterSetup setup, final int nodeId, final int restartPort, final List<String> hosts)
            throws IOException {
        final ConfiguredCluster cluster = setup.resolve(Transports.installed());
        final boolean isRestart = restartPort != 0;
        if (isRestart) {
            announce(restartPort);
        } else {
            ScratchDirectory.recreate(directory);
            try (PortReservation reservation =
                    new PortReservation(hosts.get(nodeId), cluster.protocol().portsPerNode(), AllowedPorts.range())) {
                announce(reservation.firstPort());
            }
        }
        // An exit by a signal or by the heartbeat watchdog must not leave the log either.
        Runtime.getRuntime().addShutdownHook(new Thread(this::deleteLog));
        final List<String> nodePorts = ports.join();
        final ClusterContext context = new ClusterContext(
                setup.config(),
                cluster.transport(),
                nodeId,
                IntStream.range(0, hosts.size())
                        .mapToObj(id -> new HostPort(
                                hosts.get(id), id < nodePorts.size() ? Integer.parseInt(nodePorts.get(id)) : 0))
                        .toList(),
                setup.idleMode(),
                NodeContext.named(
                        "node-" + nodeId,
                        error -> out.println(NodeControl.ERROR + ' ' + TransportException.messageOf(error))));
        final ClusterServer server =
                cluster.protocol().startNode(cluster.settings(), context, store, directory, isRestart);
        out.println(NodeControl.READY);
        final IdleStrategy idleStrategy = setup.idleMode().newStrategy();
        while (!isStopping) {
            idleStrategy.idle(server.poll());
        }
        server.close();
    }

    /** Reports the port, and waits for those of the other nodes. */
    private void announce(final int port) {
        out.println(NodeControl.RESERVED
                + ' '
                + port
                + ' '
                + Runtime.getRuntime().availableProcessors()
                + ' '
                + JvmNotes.jvm()
                + '\t'
                + JvmNotes.of(ForkSide.SERVER).get(Notes.JVM_ARGS.server()));
        ports.join();
    }

    private void readControlLines() {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(HeartbeatInputStream.standardInput(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final List<String> words = List.of(line.split(" ", -1));
                if (words.get(0).equals(NodeControl.START)) {
                    ports.complete(words.subList(1, words.size()));
                } else if (words.get(0).equals(NodeControl.AWAIT)) {
                    startDaemon(() -> reportApplied(Long.parseLong(words.get(1))));
                }
            }
        } catch (final IOException e) {
            out.println("cannot read the control lines: " + e.getMessage());
        }
        isStopping = true;
        ports.cancel(false);
        try {
            if (!closed.await(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                out.println("the node did not close within " + CLOSE_TIMEOUT_MS + " ms");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        deleteLog();
        Runtime.getRuntime().halt(0);
    }

    private void reportApplied(final long sequence) {
        while (store.highestSequence() < sequence) {
            LockSupport.parkNanos(APPLIED_CHECK_NS);
        }
        out.println(NodeControl.APPLIED + ' ' + sequence + ' ' + store.checksum());
    }

    private void deleteLog() {
        try {
            ScratchDirectory.delete(directory);
        } catch (final IOException e) {
            out.println(e.getMessage());
        }
    }

    private static void startDaemon(final Runnable task) {
        final Thread thread = new Thread(task, "fizeau-control");
        thread.setDaemon(true);
        thread.start();
    }
}
