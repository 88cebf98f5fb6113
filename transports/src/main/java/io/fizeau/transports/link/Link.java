package io.fizeau.transports.link;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.time.Duration;
import java.util.List;

/**
 * An open emulated link that impairs the packets between the client and server of one run. It passes all packets until
 * the first {@link #apply}. The <em>schedule</em> is the sequence of losses, delays and other impairments that results
 * from an {@link Impairment} and its seed.
 *
 * <p>Thread-safe. Every method throws {@link io.fizeau.core.error.TransportException} with a one-line message if the
 * link does not support the request or has failed.
 */
public interface Link extends AutoCloseable {
    /** The most receivers of {@link #fanOut}. Each needs a network device. */
    int MAX_RECEIVERS = 128;

    /**
     * Starts a new impairment schedule and resets the packet indices and counters. Packets still held by the previous
     * schedule are dropped, so both sides should be idle.
     *
     * @throws io.fizeau.core.error.TransportException if this link does not support the impairment.
     */
    void apply(Impairment impairment);

    /**
     * Undoes whatever also affects traffic that bypasses the link, until the next {@link #apply}. The default does
     * nothing, for a link with its own device or sockets.
     */
    default void release() {}

    /**
     * Sets the TCP parameters of future connections over this link.
     *
     * @param route the parameters; {@link TcpRoute#SYSTEM} for the system defaults.
     * @throws io.fizeau.core.error.TransportException if the kernel does not support or confirm them.
     */
    void configureTcp(TcpRoute route);

    /** Returns the counters and the validity of the link since the last {@link #apply}. */
    LinkReport report();

    /**
     * Drops all packets in both directions for a time, in addition to the schedule. Packets in flight still arrive.
     * Returns once the blackout has begun.
     *
     * @param duration a positive duration.
     * @return the start and end by {@link System#nanoTime()}, which all processes on a Linux host share.
     */
    Blackout blackout(Duration duration);

    /** Replaces each changing rate with its mean, until {@link #seekRates}. */
    default void holdMeanRates() {}

    /** Moves each changing rate to a time within its schedule, which may be negative. After {@link #apply}, the first packet meets time 0. */
    default void seekRates(final long offsetNs) {}

    /** Plants a loss among the {@link #observedPackets}, in addition to the schedule. Its clock is {@link System#nanoTime()}. */
    default void plant(final PlantedLoss loss) {
        throw TransportException.badRequest("this link cannot plant a loss: use --link tun");
    }

    /**
     * Returns the packets that have entered the link towards the server, or towards the observed receiver of a fan-out, in order.
     * They show whether it applied a planted loss.
     *
     * @param startNs the time of the earliest packet, by {@link System#nanoTime()}.
     */
    default List<LinkPacket> observedPackets(final long startNs) {
        throw TransportException.badRequest("this link does not see single packets: use --link tun");
    }

    /**
     * Returns when a {@link #fanOut} dropped {@link #observedPackets} with data, in order. Of a long flow, it has only the latest.
     *
     * @param startNs the earliest time, by {@link System#nanoTime()}.
     */
    default List<Long> lossTimesNs(final long startNs) {
        throw TransportException.badRequest("this link does not see single packets: use --link tun");
    }

    /**
     * Connects the server to several receivers through a switch that replicates multicast, until the next {@link #apply}. The
     * counters {@code toClient} and {@code toServer} then cover all impaired paths.
     *
     * @param receiverCount from 1 to {@link #MAX_RECEIVERS}.
     * @return for each receiver, the IP address at which it reaches the server. The route to it selects the receiver's interface.
     */
    default List<String> fanOut(final int receiverCount, final ImpairedHop hop) {
        throw TransportException.badRequest("this link cannot connect several receivers: use --link tun");
    }

    /**
     * Returns a pcapng file with the first bytes of the latest packets between client and server since {@link #apply}. A
     * comment marks each dropped packet. Forwarding pauses meanwhile.
     */
    default byte[] capture() {
        throw TransportException.badRequest("this link cannot capture packets: use --link tun");
    }

    /**
     * Returns the address that a server must bind to be reachable through the link, with an ephemeral port, such as
     * {@code 10.88.1.1:0}.
     */
    String serverBindAddress();

    /**
     * Returns the address at which a client reaches a listening server through the link.
     *
     * @param serverAddress the server's host and port.
     */
    Address routeTo(Address serverAddress);

    /**
     * Adds a second server address, to which TCP uses CUBIC whatever {@link #configureTcp} sets. Its packets share the paths
     * between client and server.
     */
    default CubicRoute cubicRoute() {
        throw TransportException.badRequest("this link cannot carry a competing TCP flow: use --link tun");
    }

    /**
     * Gives each cluster node and the cluster's client their own addresses, so that all their traffic crosses the link.
     *
     * @param nodeCount the number of nodes. The client has the index after the last node.
     * @return a matrix in which element (i, j) is the IP address at which process i reaches process j, and (i, i) is the
     *     address that process i binds.
     */
    default List<List<String>> clusterAddresses(final int nodeCount) {
        throw TransportException.badRequest("this link cannot connect the nodes of a cluster: use --link tun");
    }

    /**
     * Drops all packets on some paths between cluster nodes for a time, as {@link #blackout} does between client and server.
     */
    default Blackout partition(final List<NodePath> paths, final Duration duration) {
        throw TransportException.badRequest("this link cannot partition a cluster: use --link tun");
    }

    /**
     * Returns the hosts that the network connects, client first and server second, or an empty list for a single-host
     * link.
     */
    default List<String> hosts() {
        return List.of();
    }

    /**
     * Starts a Fizeau process on another host, with line-based input and output.
     *
     * @param request untrusted; rejected unless it is part of the run.
     * @return the process, which the caller must stop.
     */
    default Process start(final LaunchRequest request) {
        throw TransportException.badRequest("this link has no remote hosts");
    }

    /** Removes everything that the link has set up. Idempotent. */
    @Override
    void close();
}
