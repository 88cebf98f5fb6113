package io.fizeau.transports.arq.curve;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PacketDisposition;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PathLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;

/**
 * A link in virtual time, shared by flows in one direction; ACKs take the reverse path. The protocols are driven
 * directly, without sessions, so that only the protocol is measured.
 *
 * <p>With a wire rate, the link behaves like a socket that buffers one datagram: it rejects a send while the previous
 * datagram is being transmitted. There is then no queue between protocol and link, as in the textbook. A rate in the
 * impairment models a bottleneck with a queue instead.
 */
public final class SimulatedNetwork {
    private static final int PACKETS = 4_096;
    private static final int PACKET_BYTES = 1_536;
    private static final int MAX_ROUNDS = 10_000;
    private static final int POLLS_PER_DATAGRAM = 4; // per transmission time of the largest datagram
    private static final long BITS_PER_BYTE_NS = 8_000_000_000L;

    private final ImpairedPath toServer;
    private final ImpairedPath toClient;
    private final long wireBitsPerSecond;
    private final List<SimulatedFlow> flows = new ArrayList<>();
    private final DatagramBuffer arrival = DatagramBuffer.onHeap(PACKET_BYTES);
    private final long pollNs;
    private long nowNs = 1_000_000_000L;
    private long freeNs = nowNs;

    /**
     * Creates a network.
     *
     * @param wireBitsPerSecond the sender's transmission rate; 0 for unlimited.
     */
    public SimulatedNetwork(final Impairment impairment, final long wireBitsPerSecond) {
        final PathLimits limits = new PathLimits(PACKETS, PACKET_BYTES, 0, 0);
        this.toServer = impairment.newPath(LinkDirection.TO_SERVER, limits);
        this.toClient = impairment.newPath(LinkDirection.TO_CLIENT, limits);
        this.wireBitsPerSecond = wireBitsPerSecond;
        this.pollNs =
                wireBitsPerSecond == 0 ? 0 : PACKET_BYTES * BITS_PER_BYTE_NS / wireBitsPerSecond / POLLS_PER_DATAGRAM;
    }

    /** Adds a flow. */
    public SimulatedFlow connect(final ReliabilityProtocolFactory kind, final ProtocolSettings settings) {
        final SimulatedFlow flow = new SimulatedFlow(this, flows.size(), kind, settings);
        flows.add(flow);
        return flow;
    }

    public long nowNs() {
        return nowNs;
    }

    /** Returns the counters of the client-to-server path. */
    public PathCounts counts() {
        return toServer.counts();
    }

    /** Returns the counters of the server-to-client path. */
    public PathCounts reverseCounts() {
        return toClient.counts();
    }

    /** Returns whether a datagram is being transmitted. */
    boolean isBusy() {
        return freeNs > nowNs;
    }

    /**
     * Returns the retry interval after a rejected send. Timers keep firing during a transmission, as with a polling
     * thread.
     */
    long pollNs() {
        return pollNs;
    }

    PacketDisposition offer(
            final LinkDirection direction,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final boolean isFiltered) {
        if (direction == LinkDirection.TO_CLIENT) {
            return toClient.offer(nowNs, buffer, offset, length);
        }
        if (wireBitsPerSecond > 0) {
            freeNs = nowNs + length * BITS_PER_BYTE_NS / wireBitsPerSecond;
        }
        // The datagram enters the path when its last bit has been transmitted.
        return isFiltered
                ? PacketDisposition.DROP_LIST
                : toServer.offer(Math.max(freeNs, nowNs), buffer, offset, length);
    }

    /** Runs until a condition holds. */
    public void runUntil(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!step(Long.MAX_VALUE - 1)) {
                throw new AssertionError("no more events, and the condition is still false");
            }
        }
    }

    /** Runs for the given virtual time. */
    public void runFor(final long ns) {
        final long endNs = nowNs + ns;
        while (step(endNs)) {
            // on to the next event
        }
        nowNs = endNs;
    }

    private boolean step(final long endNs) {
        runDueWork();
        long nextNs = Math.min(toServer.nextReleaseNs(), toClient.nextReleaseNs());
        for (final SimulatedFlow flow : flows) {
            nextNs = Math.min(nextNs, flow.nextNs(freeNs));
        }
        if (nextNs > endNs) {
            return false;
        }
        nowNs = Math.max(nowNs, nextNs);
        toServer.poll(nowNs, (buffer, offset, length) -> onArrival(LinkDirection.TO_SERVER, buffer, offset, length));
        toClient.poll(nowNs, (buffer, offset, length) -> onArrival(LinkDirection.TO_CLIENT, buffer, offset, length));
        return true;
    }

    private boolean onArrival(
            final LinkDirection direction, final DirectBuffer buffer, final int offset, final int length) {
        arrival.view().putBytes(0, buffer, offset, length);
        flows.get(SimulatedFlow.indexOf(arrival.view())).onArrival(direction, arrival.view(), length);
        return true;
    }

    private void runDueWork() {
        int rounds = 0;
        boolean hasMore = true;
        while (hasMore) {
            hasMore = false;
            for (final SimulatedFlow flow : flows) {
                hasMore |= flow.doWork(freeNs);
            }
            if (++rounds > MAX_ROUNDS) {
                throw new AssertionError("livelock at " + nowNs);
            }
        }
    }

    /** Returns whether the deadline has been reached. */
    static boolean isDue(final long deadlineNs, final long nowNs) {
        return deadlineNs != ReliabilityProtocol.NEVER && deadlineNs <= nowNs;
    }
}
