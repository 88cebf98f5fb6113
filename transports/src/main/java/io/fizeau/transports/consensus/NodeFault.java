package io.fizeau.transports.consensus;

import io.fizeau.transports.link.Blackout;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Injects a temporary fault into one node of the cluster in this process, and measures the failover. For benchmarks and
 * tests. Thread-safe.
 */
public final class NodeFault {

    private static final long SLOW_PERIOD_NS = Duration.ofMillis(10).toNanos();
    private static final long SLOW_PAUSE_NS = Duration.ofMillis(9).toNanos();
    private static final int NO_NODE = -1;

    private static volatile @Nullable NodeFault current;

    private final NodeFaultKind kind;
    private final long startNs;
    private final long endNs;
    private int nodeId = NO_NODE; // cluster thread only
    // Written by the cluster thread; 0 until the event occurs.
    private volatile long detectionTimestampNs;
    private volatile long electionTimestampNs;
    private volatile long commitTimestampNs;

    private NodeFault(final NodeFaultKind kind, final Duration duration) {
        this.kind = kind;
        this.startNs = System.nanoTime();
        this.endNs = startNs + duration.toNanos();
    }

    /** Starts a fault now and returns it, for reading the failover times. */
    public static NodeFault begin(final NodeFaultKind kind, final Duration duration) {
        final NodeFault fault = new NodeFault(kind, duration);
        current = fault;
        return fault;
    }

    /** Returns the active fault, or null. */
    static @Nullable NodeFault current(final long nowNs) {
        final NodeFault latestFault = current;
        return latestFault == null || nowNs - latestFault.endNs >= 0 ? null : latestFault;
    }

    /** Returns the time interval of the fault. */
    public Blackout interval() {
        return new Blackout(startNs, endNs);
    }

    /** Returns the time from the start of the fault until another node started an election, or empty if none did. */
    public OptionalLong detectionNs() {
        return elapsedNs(startNs, detectionTimestampNs);
    }

    /** Returns the time from detection until another node became leader, or empty if none did. */
    public OptionalLong electionNs() {
        return elapsedNs(detectionTimestampNs, electionTimestampNs);
    }

    /** Returns the time from the election until the new leader committed a command, or empty if it did not. */
    public OptionalLong commitNs() {
        return elapsedNs(electionTimestampNs, commitTimestampNs);
    }

    private static OptionalLong elapsedNs(final long startTimestampNs, final long endTimestampNs) {
        return endTimestampNs == 0 ? OptionalLong.empty() : OptionalLong.of(endTimestampNs - startTimestampNs);
    }

    /** Selects the target node once there is a leader, and records the times of detection and election. */
    void observe(final @Nullable Replica[] replicas, final int leaderId, final long nowNs) {
        if (nodeId == NO_NODE) {
            if (leaderId < 0) {
                return;
            }
            nodeId = kind.targetsLeader() ? leaderId : (leaderId + 1) % replicas.length;
        }
        if (!kind.targetsLeader() || electionTimestampNs != 0) {
            return;
        }
        final boolean isNewLeader = leaderId >= 0 && leaderId != nodeId;
        for (int otherNodeId = 0; otherNodeId < replicas.length && detectionTimestampNs == 0; otherNodeId++) {
            final Replica replica = replicas[otherNodeId];
            if (replica != null && otherNodeId != nodeId && (isNewLeader || replica.isCandidate())) {
                detectionTimestampNs = nowNs;
            }
        }
        if (isNewLeader) {
            electionTimestampNs = nowNs;
        }
    }

    void onCommitted() {
        if (electionTimestampNs != 0 && commitTimestampNs == 0) {
            commitTimestampNs = System.nanoTime();
        }
    }

    /** Returns whether the node is paused now. */
    boolean isPaused(final int queriedNodeId, final long nowNs) {
        return queriedNodeId == nodeId
                && kind != NodeFaultKind.LEADER_PARTITIONED
                && (!kind.isSlow() || (nowNs - startNs) % SLOW_PERIOD_NS < SLOW_PAUSE_NS);
    }

    /** Returns whether messages between the two nodes are dropped. */
    boolean isPartitioned(final int sourceNodeId, final int targetNodeId) {
        return kind == NodeFaultKind.LEADER_PARTITIONED && (sourceNodeId == nodeId || targetNodeId == nodeId);
    }
}
