package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;

/**
 * The client-side context of a load generator.
 *
 * @param node an open node, which the load generator's thread may poll.
 * @param address the address of the {@link EchoHandler}.
 * @param threadingMode the threading mode of the node's connections.
 * @param settings the message length, idle mode and timeout.
 * @param runId the ID that distinguishes this load's messages from those of other runs.
 * @param peerMonitor monitors the liveness of the server.
 * @param stallDetector the stall detector of the load generator's thread, or {@link StallDetector#DISABLED}.
 * @param concurrentConnects how many handshakes may overlap while a load opens its connections; at least 1.
 */
public record ClientContext(
        Node node,
        Address address,
        ThreadingMode threadingMode,
        LoadSettings settings,
        int runId,
        PeerMonitor peerMonitor,
        StallDetector stallDetector,
        int concurrentConnects) {
    private static final int POLL_LIMIT = 256;
    private static final int CONNECTIONS_PER_NODE_POLL = 64;

    /** Creates a context without stall detection, whose connects do not overlap. */
    public ClientContext(
            final Node node,
            final Address address,
            final ThreadingMode threadingMode,
            final LoadSettings settings,
            final int runId,
            final PeerMonitor peerMonitor) {
        this(node, address, threadingMode, settings, runId, peerMonitor, StallDetector.DISABLED, 1);
    }

    /** Returns a copy with another open node of the same transport, without stall detection. */
    public ClientContext withNode(final Node newNode) {
        return new ClientContext(
                newNode,
                address,
                threadingMode,
                settings,
                runId,
                peerMonitor,
                StallDetector.DISABLED,
                concurrentConnects);
    }

    /** Returns a copy with another number of overlapping handshakes. */
    public ClientContext withConcurrentConnects(final int count) {
        return new ClientContext(node, address, threadingMode, settings, runId, peerMonitor, stallDetector, count);
    }

    /** Returns a copy with another address of the same server, without stall detection. */
    public ClientContext withAddress(final Address newAddress) {
        return new ClientContext(node, newAddress, threadingMode, settings, runId, peerMonitor);
    }

    /**
     * Polls the node periodically during a long loop over many connections, so that it is not starved.
     *
     * @param count the number of connections processed so far.
     */
    public void pollNodePeriodically(final int count) {
        if (count % CONNECTIONS_PER_NODE_POLL == 0 && !usesInternalThreads()) {
            node.poll(POLL_LIMIT);
        }
    }

    /** Returns which thread waits for responses, and how. */
    public WaitModel waitModel() {
        return WaitModel.of(settings.guarantees().ioModel(), threadingMode);
    }

    /** Returns whether the transport's internal threads drive the connections. */
    public boolean usesInternalThreads() {
        return threadingMode == ThreadingMode.INTERNAL;
    }

    /**
     * Checks that the transport supports a multi-connection load: it must be reliable, and either one thread or its
     * internal threads must be able to serve all connections.
     *
     * @throws TransportException if it does not.
     */
    public void checkMultiConnectionSupport() {
        if (!settings.guarantees().has(Guarantee.RELIABLE)) {
            throw TransportException.badRequest("multi-connection benchmarks require a reliable transport:"
                    + " each connection has one message in flight, so a loss would stall it");
        }
        if (!usesInternalThreads() && settings.guarantees().ioModel().isThreadPerConnection()) {
            throw TransportException.badRequest("this transport needs one polling thread per connection,"
                    + " so multi-connection benchmarks require threading=internal in its spec");
        }
        if (usesInternalThreads() && !settings.guarantees().ioModel().allowsConcurrentSend()) {
            throw TransportException.badRequest("threading=internal on the client requires a transport that lets one"
                    + " thread send while another delivers: use threading=caller");
        }
    }
}
