package io.fizeau.studies.consensus;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The hosts on which the nodes of one cluster run. Thread-safe. */
interface NodePlacement extends AutoCloseable {
    /**
     * Starts a node's process, whose standard error is merged into its output.
     *
     * @param port the node's first port on a restart, otherwise 0.
     */
    Process start(int nodeId, int port) throws IOException;

    /** Starts the {@link NodeAction#script} against a node's current process. */
    Process inject(int nodeId, Process node, NodeAction action, Duration duration) throws IOException;

    /** Returns the IP addresses at which the client reaches the nodes, followed by its own. */
    List<String> addressesFromClient();

    /** Returns the number of nodes and clients on a node's host. */
    int processCountOnHostOf(int nodeId);

    /** Deletes the files of killed nodes. */
    @Override
    void close();
}
