package io.fizeau.studies.consensus;

import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.cluster.ClusterClient;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.cluster.CommandListener;
import io.fizeau.core.cluster.ConfiguredCluster;
import io.fizeau.core.cluster.LeaderChannel;
import io.fizeau.core.cluster.ResponseHandler;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.transports.link.LinkClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A running cluster: one process per node, on this host or on the hosts of the run. No thread is pinned. Closing it stops all
 * processes and deletes their logs. Confined to the benchmark thread, except for {@link #nodes()} and {@link #link()}.
 */
public final class ClusterFixture implements AutoCloseable {
    /** The addresses at which the client reaches the nodes, separated by spaces. */
    private static final Note NODE_ADDRESSES = new Note("nodeAddresses");

    /** The time limit for a start, an election or a catch-up. */
    private static final Duration MIN_SETTLE_TIMEOUT = Duration.ofSeconds(30);

    private static final int SETTLE_ELECTION_TIMEOUTS = 10;
    private static final int CATCH_UP_FACTOR = 3;

    private static final long STALE_READ_CLIENT_ID = KeyValueStore.LOAD_CLIENT_ID + 1;

    private final long startNs = System.nanoTime();
    private final ClusterSetup setup;
    private final ConfiguredCluster cluster;
    private final Optional<LinkClient> link = LinkClient.current();
    private final boolean isRemote = LinkClient.currentMultiHost().isPresent();
    private final NodePlacement placement;
    private final List<NodeSupervisor> nodes = new ArrayList<>();
    private final List<Integer> ports;
    private final ForkReport report = new ForkReport();
    private final List<AutoCloseable> clients = new ArrayList<>();

    private volatile String clientError = ""; // written by the client's threads

    /**
     * Starts the nodes, and waits until each has reserved its ports.
     *
     * @throws TransportException if the setup is invalid or a node does not start. Nothing is left running.
     */
    public ClusterFixture(final ClusterSetup setup) {
        this.setup = setup;
        this.cluster = setup.resolve(Transports.installed());
        this.placement = isRemote ? new RemotePlacement(setup, link.orElseThrow()) : new LocalPlacement(setup, link);
        final CompletableFuture<List<Integer>> allPorts = new CompletableFuture<>();
        try {
            for (int nodeId = 0; nodeId < setup.config().nodeCount(); nodeId++) {
                nodes.add(new NodeSupervisor(nodeId, placement, allPorts));
            }
            final List<NodeSupervisor.NodeOffer> offers =
                    nodes.stream().map(this::awaitOffer).toList();
            checkSpinning(offers);
            this.ports = offers.stream().map(NodeSupervisor.NodeOffer::port).toList();
            allPorts.complete(ports);
            recordNotes(offers);
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    ClusterSetup setup() {
        return setup;
    }

    ForkReport report() {
        return report;
    }

    List<NodeSupervisor> nodes() {
        return nodes;
    }

    /** Returns the emulated link, if any. */
    Optional<LinkClient> link() {
        return link.filter(any -> !isRemote);
    }

    /** Returns the IDs of this process and of the nodes on this host. */
    List<Long> localPids() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current().pid()),
                        nodes.stream().filter(node -> !isRemote).map(NodeSupervisor::pid))
                .toList();
    }

    /** Returns the time limit for a start, an election or a catch-up. */
    long settleTimeoutNs() {
        return Math.max(
                MIN_SETTLE_TIMEOUT.toNanos(),
                SETTLE_ELECTION_TIMEOUTS * setup.config().electionTimeoutNs());
    }

    /** Opens the client, which is closed with this fixture. */
    ClusterClient connect(final CommandListener listener) {
        final ClusterContext context = clientContext("client");
        final ClusterClient client = new ClusterClient(
                setup.config(),
                handler ->
                        cluster.protocol().connect(cluster.settings(), context, KeyValueStore.LOAD_CLIENT_ID, handler),
                listener);
        clients.add(client);
        return client;
    }

    /** Opens a second client that sends to a given node, if the protocol has one. It is closed with this fixture. */
    Optional<LeaderChannel> connectPinned(final IntSupplier nodeId, final ResponseHandler handler) {
        final Optional<LeaderChannel> channel = cluster.protocol()
                .connectPinned(cluster.settings(), clientContext("stale-reads"), STALE_READ_CLIENT_ID, nodeId, handler);
        channel.ifPresent(clients::add);
        return channel;
    }

    private ClusterContext clientContext(final String name) {
        final List<String> hosts = placement.addressesFromClient();
        return new ClusterContext(
                setup.config(),
                cluster.transport(),
                nodes.size(),
                IntStream.range(0, hosts.size())
                        .mapToObj(id -> new HostPort(hosts.get(id), id < ports.size() ? ports.get(id) : 0))
                        .toList(),
                setup.idleMode(),
                NodeContext.named(
                        name, error -> clientError = "the client reported: " + TransportException.messageOf(error)));
    }

    /** Returns whether every node is running and has applied the command that {@link NodeSupervisor#awaitApplied} named. */
    boolean haveAllApplied() {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).appliedNs().isEmpty() || !nodes.get(i).isReady()) {
                return false;
            }
        }
        return true;
    }

    /** Attributes up to the given number of each node's unexplained exits to a fault, and returns how many there were. */
    int explainExits(final IntUnaryOperator maxCountOfNode) {
        return IntStream.range(0, nodes.size())
                .map(nodeId -> nodes.get(nodeId).explainExits(maxCountOfNode.applyAsInt(nodeId)))
                .sum();
    }

    /** Throws a {@link TransportException} if a node has exited without an injected fault. */
    void requireNoExits() {
        for (int nodeId = 0; nodeId < nodes.size(); nodeId++) {
            if (nodes.get(nodeId).hasUnexplainedExit()) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "a cluster node exited by itself; " + nodes.get(nodeId).diagnosis());
            }
        }
    }

    /**
     * Checks that all replicas have the same state.
     *
     * @param sequence a committed read, after which no write can take effect.
     * @param read commits another read, from which the followers learn the commit index.
     */
    void requireEqualStates(final long sequence, final Runnable read) {
        nodes.forEach(node -> node.awaitApplied(sequence));
        // A distant node outside the quorum can have fallen behind for as long as the cluster has run.
        final long deadlineNs = System.nanoTime() + settleTimeoutNs() + CATCH_UP_FACTOR * (System.nanoTime() - startNs);
        while (!haveAllApplied()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw failure("a cluster node did not catch up");
            }
            read.run();
        }
        if (nodes.stream().map(NodeSupervisor::stateChecksum).distinct().count() > 1) {
            throw violation("the states of the replicas differ after the same commands");
        }
    }

    /** Returns an exception with the message and the diagnosis of a node, preferably one that has exited. */
    TransportException failure(final String message) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                Stream.concat(
                                Stream.of(message),
                                Stream.concat(
                                                nodes.stream()
                                                        .sorted(Comparator.comparing(
                                                                node -> !node.hasUnexplainedExit()))
                                                        .map(NodeSupervisor::diagnosis),
                                                Stream.of(clientError))
                                        .filter(text -> !text.isEmpty())
                                        .limit(1))
                        .collect(Collectors.joining("; ")));
    }

    /** Records a safety violation, which invalidates the row whatever its other forks show, and returns an exception for it. */
    TransportException violation(final String description) {
        report.add(ClusterFindings.violation(description));
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, "the history is not linearizable: " + description);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(clients);
        nodes.forEach(NodeSupervisor::beginClose);
        nodes.forEach(NodeSupervisor::close);
        placement.close();
    }

    private NodeSupervisor.NodeOffer awaitOffer(final NodeSupervisor node) {
        try {
            return node.offer().get(settleTimeoutNs(), TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException e) {
            final TransportException failure = failure("a cluster node did not start");
            failure.addSuppressed(e);
            throw failure;
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    /** Rejects more spinning threads than CPUs, which would measure the scheduler. */
    private void checkSpinning(final List<NodeSupervisor.NodeOffer> offers) {
        final Map<String, String> options = cluster.transport().settings().formattedValues();
        if (setup.idleMode() != IdleMode.SPIN && !"spin".equals(options.get("driverIdle"))) {
            return;
        }
        final int threadsPerProcess = cluster.transport().transport().wireProtocol() == WireProtocol.AERON
                ? ClusterIdle.THREADS_WITH_DRIVER
                : 1;
        for (int nodeId = 0; nodeId < offers.size(); nodeId++) {
            final int threadCount =
                    placement.processCountOnHostOf(nodeId) * threadsPerProcess + (link().isPresent() ? 1 : 0);
            if (threadCount > offers.get(nodeId).cpuCount()) {
                throw TransportException.badRequest("spinning needs " + threadCount + " CPUs on the host of node "
                        + nodeId + ", which has " + offers.get(nodeId).cpuCount() + ": use idle=yield, or --hosts");
            }
        }
    }

    private void recordNotes(final List<NodeSupervisor.NodeOffer> offers) {
        report.put(Notes.WAITS.client(), setup.idleName());
        report.put(Notes.WAITS.server(), setup.idleName());
        report.put(Notes.SETTINGS.client(), cluster.transport().effectiveSpec().text());
        final String fallback = cluster.transport().effectiveSettings().fallback();
        if (!fallback.isEmpty()) {
            report.put(Notes.FALLBACK.client(), fallback);
        }
        report.put(
                NODE_ADDRESSES, String.join(" ", placement.addressesFromClient().subList(0, nodes.size())));
        report.put(Notes.SERVER_TRANSPORT, cluster.transport().spec().text());
        report.put(
                Notes.JVM_ARGS.server(),
                offers.stream()
                        .map(NodeSupervisor.NodeOffer::jvmArgs)
                        .distinct()
                        .collect(Collectors.joining(", ")));
        report.put(
                Notes.JVM.server(),
                offers.stream().map(NodeSupervisor.NodeOffer::jvm).distinct().collect(Collectors.joining(", ")));
        report.write();
    }
}
