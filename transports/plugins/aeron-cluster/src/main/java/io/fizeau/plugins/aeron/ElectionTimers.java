package io.fizeau.plugins.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

/**
 * The timeouts of a node's elections. Aeron uses its heartbeat timeout to detect a dead leader, and also as the deadline of each
 * step of an election. Cold JVMs miss a short deadline, and then depose their first leader. So the first election of a new
 * cluster, which is never measured, keeps Aeron's default timeouts.
 *
 * <p>Confined to the thread that invokes the consensus module, whose elections read the timeouts from the context.
 */
final class ElectionTimers {
    private static final int VOTING_ROUNDS_PER_TIMEOUT = 4;
    /** A restarted node waits up to this long for all others. Aeron requires a multiple of the heartbeat timeout. */
    private static final int STARTUP_TIMEOUTS = 10;

    private final ConsensusModule.Context context;
    private final long timeoutNs;
    private boolean isFirstElection;

    /** Sets the timeouts of a context, before its launch. */
    ElectionTimers(final ConsensusModule.Context context, final long timeoutNs) {
        this.context = context;
        this.timeoutNs = timeoutNs;
        applyTimeout();
    }

    /** Relaxes the timeouts. Call it after the launch, at which the module has copied the timeout for the leader's heartbeats. */
    void beginFirstElection() {
        isFirstElection = true;
        context.leaderHeartbeatTimeoutNs(Math.max(timeoutNs, ConsensusModule.Configuration.leaderHeartbeatTimeoutNs()))
                .electionTimeoutNs(
                        Math.max(context.electionTimeoutNs(), ConsensusModule.Configuration.electionTimeoutNs()));
    }

    /** Restores the timeouts once the first election has ended. Call it before each duty cycle. */
    void update() {
        if (isFirstElection && context.electionStateCounter().get() == ElectionState.CLOSED.code()) {
            isFirstElection = false;
            applyTimeout();
        }
    }

    private void applyTimeout() {
        context.leaderHeartbeatTimeoutNs(timeoutNs)
                .electionTimeoutNs(timeoutNs / VOTING_ROUNDS_PER_TIMEOUT)
                .startupCanvassTimeoutNs(STARTUP_TIMEOUTS * timeoutNs);
    }
}
