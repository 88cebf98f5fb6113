package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.stall.StallDetector;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.LoadSettings.PeerWatch;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;

/**
 * What a load needs of the end it runs at.
 *
 * @param node an open node, which the loop's thread may poll.
 * @param address where the node of a {@link EchoHandler} listens.
 * @param driving whose threads drive the node's connections.
 * @param settings the load's: message length, waiting, patience.
 * @param run a number that tells this load's messages from those of others.
 * @param watch knows whether the far end still runs.
 * @param stalls the detector of the thread that runs the loop, or {@link StallDetector#DISABLED}.
 */
public record ClientEnd(
        Node node,
        Address address,
        Driving driving,
        LoadSettings settings,
        int run,
        PeerWatch watch,
        StallDetector stalls) {
    private static final int POLL_LIMIT = 256;
    private static final int CONNECTIONS_PER_NODE_POLL = 64;

    /** Creates an end without stall detection. */
    public ClientEnd(
            final Node node,
            final Address address,
            final Driving driving,
            final LoadSettings settings,
            final int run,
            final PeerWatch watch) {
        this(node, address, driving, settings, run, watch, StallDetector.DISABLED);
    }

    /**
     * The same with another node.
     *
     * @param other an open node of the same transport.
     */
    public ClientEnd with(final Node other) {
        return new ClientEnd(other, address, driving, settings, run, watch);
    }

    /**
     * To be called after something that takes each of many connections its time, which must not keep the node waiting.
     *
     * @param count how many connections are done.
     */
    public void pollNodeAfter(final int count) {
        if (count % CONNECTIONS_PER_NODE_POLL == 0 && !isOwn()) {
            node.poll(POLL_LIMIT);
        }
    }

    /** {@return whether threads of the transport drive the connections} */
    public boolean isOwn() {
        return driving == Driving.OWN;
    }

    /**
     * Checks that a load can have many connections here: the transport promises to deliver, and one thread can serve all of them, or
     * the transport's own threads do.
     *
     * @throws TransportException if not; the message says why.
     */
    public void checkForMany() {
        if (!settings.guarantees().has(Guarantee.RELIABLE)) {
            throw TransportException.badRequest("many connections are measured over transports that promise to deliver:"
                    + " on each there is one message under way, and where it is lost the connection falls silent");
        }
        if (!isOwn() && settings.guarantees().has(Guarantee.POLLED_PER_CONNECTION)) {
            throw TransportException.badRequest("a transport whose connections are each polled by a thread of their own"
                    + " brings these threads along where many connections are measured: use driving=own in its spec");
        }
        if (isOwn() && !settings.guarantees().has(Guarantee.CONCURRENT_SEND)) {
            throw TransportException.badRequest("driving=own at the connecting end needs a transport that lets one"
                    + " thread send while another delivers: use driving=caller");
        }
    }
}
