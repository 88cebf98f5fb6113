package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.BlackoutWindow;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PathLimits;
import java.util.List;

/**
 * All inputs of one simulation run: link impairment, workload and endpoint settings.
 *
 * @param seed the seed of all random choices during the run.
 * @param settings the settings of both endpoints.
 * @param impairment the link impairment.
 * @param limits the capacity of each path.
 * @param blackoutsToServer the client-to-server blackouts, relative to the client's open.
 * @param blackoutsToClient the server-to-client blackouts.
 * @param startNs the initial clock value.
 * @param clientInitialSequence the client's initial sequence number.
 * @param serverInitialSequence the server's initial sequence number.
 * @param toServer the client's messages.
 * @param toClient the server's messages.
 * @param batchSize the maximum datagrams that an endpoint receives before it checks its timers.
 * @param socketFullPpm the probability that a socket rejects a send.
 * @param serverCloses whether the server, rather than the client, closes at the end.
 */
record SimulationSchedule(
        long seed,
        SessionSettings settings,
        Impairment impairment,
        PathLimits limits,
        List<BlackoutWindow> blackoutsToServer,
        List<BlackoutWindow> blackoutsToClient,
        long startNs,
        int clientInitialSequence,
        int serverInitialSequence,
        Traffic toServer,
        Traffic toClient,
        int batchSize,
        int socketFullPpm,
        boolean serverCloses) {
    /** Generates a schedule from a seed. */
    static SimulationSchedule of(final long seed, final ReliabilityProtocolFactory kind) {
        return new ScheduleGenerator(seed, kind).generate();
    }

    /** Returns a copy with the given impairment, and without blackouts or socket failures. */
    SimulationSchedule withImpairment(final Impairment other) {
        return new SimulationSchedule(
                seed,
                settings,
                other,
                limits,
                List.of(),
                List.of(),
                startNs,
                clientInitialSequence,
                serverInitialSequence,
                toServer,
                toClient,
                batchSize,
                0,
                serverCloses);
    }

    /** Returns a copy with the given traffic. */
    SimulationSchedule with(final Traffic up, final Traffic down) {
        return new SimulationSchedule(
                seed,
                settings,
                impairment,
                limits,
                blackoutsToServer,
                blackoutsToClient,
                startNs,
                clientInitialSequence,
                serverInitialSequence,
                up,
                down,
                batchSize,
                socketFullPpm,
                serverCloses);
    }

    /** Returns a copy with the given settings. */
    SimulationSchedule with(final SessionSettings other) {
        return new SimulationSchedule(
                seed,
                other,
                impairment,
                limits,
                blackoutsToServer,
                blackoutsToClient,
                startNs,
                clientInitialSequence,
                serverInitialSequence,
                toServer,
                toClient,
                batchSize,
                socketFullPpm,
                serverCloses);
    }
}
