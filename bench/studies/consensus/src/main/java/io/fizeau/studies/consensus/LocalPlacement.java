package io.fizeau.studies.consensus;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.core.address.HostPort;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.NamedJava;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Runs all nodes on this host, over loopback or behind the emulated link. */
final class LocalPlacement implements NodePlacement {
    private final ClusterSetup setup;
    private final int nodeCount;
    /** Element (i, j) is the address at which process i reaches process j. The client is the last process. */
    private final List<List<String>> addresses;

    private final String clusterId = UUID.randomUUID().toString();

    LocalPlacement(final ClusterSetup setup, final Optional<LinkClient> link) {
        this.setup = setup;
        this.nodeCount = setup.config().nodeCount();
        this.addresses = link.map(client -> client.clusterAddresses(nodeCount))
                .orElse(Collections.nCopies(
                        nodeCount + 1,
                        Collections.nCopies(nodeCount + 1, HostPort.loopback().host())));
    }

    @Override
    public Process start(final int nodeId, final int port) throws IOException {
        final List<String> arguments = new ArrayList<>(setup.arguments());
        arguments.addAll(List.of(
                Integer.toString(nodeId),
                Integer.toString(port),
                directory(nodeId).toString()));
        arguments.addAll(addresses.get(nodeId));
        return start(JvmCommand.current().processBuilder(ClusterNodeMain.class, arguments));
    }

    @Override
    public Process inject(final int nodeId, final Process node, final NodeAction action, final Duration duration)
            throws IOException {
        return start(new ProcessBuilder(
                "sh", "-c", action.script(Long.toString(NamedJava.jvmOf(node).pid()), duration)));
    }

    @Override
    public List<String> addressesFromClient() {
        return addresses.get(nodeCount);
    }

    @Override
    public int processCountOnHostOf(final int nodeId) {
        return nodeCount + 1;
    }

    @Override
    public void close() {
        for (int nodeId = 0; nodeId < nodeCount; nodeId++) {
            try {
                ScratchDirectory.delete(directory(nodeId));
            } catch (final IOException e) {
                System.err.println(e.getMessage());
            }
        }
    }

    private Path directory(final int nodeId) {
        final Path temporaryDirectory = Path.of(System.getProperty("java.io.tmpdir"));
        // The coordinator deletes its directory even if this fork is killed while a node is down.
        return BenchProperties.read()
                .notesFile()
                .filter(file -> file.getParent() != null
                        && temporaryDirectory.equals(file.getParent().getParent()))
                .orElse(temporaryDirectory.resolve("notes"))
                .resolveSibling("fizeau-node-" + clusterId + '-' + nodeId);
    }

    private static Process start(final ProcessBuilder builder) throws IOException {
        return builder.redirectErrorStream(true).start();
    }
}
