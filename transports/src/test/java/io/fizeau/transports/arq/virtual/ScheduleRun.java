package io.fizeau.transports.arq.virtual;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.SessionResources.DatagramDropCounters;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.LossModel;
import io.fizeau.transports.link.impair.PathCounts;
import io.fizeau.transports.link.impair.PathImpairment;
import java.util.List;
import java.util.Objects;

/** Runs a schedule from handshake to close and asserts its invariants. */
final class ScheduleRun {
    private static final long SECOND = 1_000_000_000;
    /** Longer than all blackouts, stalls and backed-off timeouts of a schedule together. */
    private static final long LIVENESS_TIMEOUT_NS = 600 * SECOND;

    private static final long LINGER_NS = 2 * SECOND;

    private final ArqSimulation simulation;
    private final SimulationSchedule schedule;
    private final boolean checksFootprint;
    private long elapsedNs;
    private int receivedByServer;
    private long invalidAtServer;
    private long invalidAtClient;

    /**
     * Creates a run.
     *
     * @param simulation a simulation that has not started.
     * @param checksFootprint whether to also check the memory footprint of the protocols, which is slow.
     */
    ScheduleRun(final ArqSimulation simulation, final boolean checksFootprint) {
        this.simulation = simulation;
        this.schedule = simulation.schedule;
        this.checksFootprint = checksFootprint;
    }

    void run() {
        open();
        final long openedNs = simulation.clock.nowNs;
        final long clientFootprint = footprint(simulation.client);
        final long serverFootprint = footprint(simulation.server());
        if (!simulation.runUntil(simulation::isDone, LIVENESS_TIMEOUT_NS)) {
            throw new AssertionError("not finished");
        }
        elapsedNs = simulation.clock.nowNs - openedNs;
        simulation.runFor(LINGER_NS);
        if (!simulation.isDone() && (isReliable() || !simulation.runUntil(simulation::isDone, LIVENESS_TIMEOUT_NS))) {
            throw new AssertionError("not finished any more");
        }
        checkFootprint(clientFootprint, footprint(simulation.client));
        checkFootprint(serverFootprint, footprint(simulation.server()));
        receivedByServer = simulation.server().received();
        close();
        checkCounts();
    }

    /** Records an injected datagram that the endpoint must count as corrupt, foreign or truncated. */
    void countInvalid(final LinkDirection direction) {
        if (direction == LinkDirection.TO_SERVER) {
            invalidAtServer++;
        } else {
            invalidAtClient++;
        }
    }

    /** Returns the time from open to completion. */
    long elapsedNs() {
        return elapsedNs;
    }

    private void open() {
        if (!simulation.runUntil(simulation::isOpen, schedule.settings().connectTimeoutNs())) {
            throw new AssertionError("not opened");
        }
        if (simulation.endpoint.size() != 1) {
            throw new AssertionError(simulation.endpoint.size() + " sessions");
        }
    }

    private void close() {
        final VirtualUser closer = schedule.serverCloses() ? simulation.server() : simulation.client;
        final VirtualUser other = schedule.serverCloses() ? simulation.client : simulation.server();
        closer.session().close();
        if (!simulation.runUntil(
                () -> other.closeReason() != null, 3 * schedule.settings().idleTimeoutNs())) {
            throw new AssertionError("the peer did not detect the close");
        }
        simulation.runUntil(() -> false, SECOND);
        if (closer.closeReason() != null
                || (other.closeReason() != CloseReason.PEER_CLOSED && other.closeReason() != CloseReason.PEER_LOST)) {
            throw new AssertionError("closed for another reason");
        }
        if (simulation.endpoint.size() != 0) {
            throw new AssertionError("the closed session was not removed");
        }
    }

    private long footprint(final VirtualUser user) {
        return checksFootprint ? Footprint.of(Objects.requireNonNull(protocol(user))) : 0;
    }

    private static ReliabilityProtocol protocol(final VirtualUser user) {
        final ReliabilityProtocol protocol = user.session().protocol();
        if (protocol == null) {
            throw new AssertionError("the connection ended: " + user.closeReason());
        }
        return protocol;
    }

    /** Checks that only the reassembly buffer, or the buffer of undelivered messages, has grown. */
    private void checkFootprint(final long before, final long after) {
        final int messages = isReliable() ? 1 : schedule.settings().windowDatagrams();
        if (after > before + (long) messages * schedule.settings().maxMessageBytes()) {
            throw new AssertionError("a protocol grew from " + before + " to " + after + " elements");
        }
    }

    private void checkCounts() {
        final long invalidCountAtClient = invalidCount(simulation.clientTools.dropCounters());
        final long invalidCountAtServer = invalidCount(simulation.serverTools.dropCounters());
        checkInvalidCount(LinkDirection.TO_CLIENT, invalidCountAtClient - invalidAtClient);
        checkInvalidCount(LinkDirection.TO_SERVER, invalidCountAtServer - invalidAtServer);
        for (final DatagramDropCounters counters :
                List.of(simulation.clientTools.dropCounters(), simulation.serverTools.dropCounters())) {
            if (counters.malformed + counters.forged + counters.wrongAddress + counters.refused != 0) {
                throw new AssertionError("an endpoint rejected valid datagrams: " + counters.values());
            }
        }
        if (isClean() && !(schedule.settings().protocolFactory() instanceof MinimalArq)) {
            final long retries = simulation.clientTools.arqCounters().retransmitted
                    + simulation.serverTools.arqCounters().retransmitted
                    + simulation.clientTools.arqCounters().timeouts
                    + simulation.serverTools.arqCounters().timeouts;
            if (retries != 0) {
                throw new AssertionError("retransmissions or timeouts without loss: " + retries);
            }
            if (simulation.client.received() < schedule.toClient().messages()
                    || receivedByServer < schedule.toServer().messages()) {
                throw new AssertionError("a message is missing without loss");
            }
        }
    }

    private boolean isReliable() {
        return ExpectedDelivery.of(schedule.settings().protocolFactory()).isReliable();
    }

    private static long invalidCount(final DatagramDropCounters counters) {
        return counters.corrupt + counters.foreign + counters.truncated;
    }

    private void checkInvalidCount(final LinkDirection direction, final long counted) {
        final PathCounts counts = simulation.link.path(direction).counts();
        final long min = counts.corrupted() - counts.held();
        if (counted < min || counted > counts.corrupted() + counts.duplicated()) {
            throw new AssertionError(direction + ": " + counts.corrupted() + " datagrams were altered, but " + counted
                    + " such were counted");
        }
    }

    /** Returns whether nothing was scheduled that could cause a retransmission, and no path overflowed. */
    private boolean isClean() {
        return isClean(schedule.impairment().toServer())
                && isClean(schedule.impairment().toClient())
                && simulation.link.path(LinkDirection.TO_SERVER).counts().lost() == 0
                && simulation.link.path(LinkDirection.TO_CLIENT).counts().lost() == 0
                && schedule.blackoutsToServer().isEmpty()
                && schedule.blackoutsToClient().isEmpty()
                && neverStalls(schedule.toServer())
                && neverStalls(schedule.toClient())
                && schedule.socketFullPpm() == 0;
    }

    private static boolean isClean(final PathImpairment path) {
        return path.loss() instanceof LossModel.NoLoss
                && path.drops().isEmpty()
                && path.reorderPpm() == 0
                && path.jitterNs() == 0
                && path.corruptPpm() == 0
                && path.meanBitsPerSecond() == 0;
    }

    private static boolean neverStalls(final Traffic traffic) {
        return traffic.stalls().isEmpty() && traffic.rejectPpm() == 0;
    }
}
