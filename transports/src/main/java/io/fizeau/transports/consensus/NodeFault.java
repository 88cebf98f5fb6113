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
    private volatile long detectedNs;
    private volatile long electedNs;
    private volatile long committedNs;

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
        final NodeFault last = current;
        return last == null || nowNs - last.endNs >= 0 ? null : last;
    }

    /** Returns the time interval of the fault. */
    public Blackout interval() {
        return new Blackout(startNs, endNs);
    }

    /** Returns the time from the start of the fault until another node started an election, or empty if none did. */
    public OptionalLong detectionNs() {
        return between(startNs, detectedNs);
    }

    /** Returns the time from detection until another node became leader, or empty if none did. */
    public OptionalLong electionNs() {
        return between(detectedNs, electedNs);
    }

    /** Returns the time from the election until the new leader committed a command, or empty if it did not. */
    public OptionalLong commitNs() {
        return between(electedNs, committedNs);
    }

    private static OptionalLong between(final long fromNs, final long untilNs) {
        return untilNs == 0 ? OptionalLong.empty() : OptionalLong.of(untilNs - fromNs);
    }

    /** Selects the target node once there is a leader, and records the times of detection and election. */
    void observe(final @Nullable Replica[] replicas, final int leader, final long nowNs) {
        if (nodeId == NO_NODE) {
            if (leader < 0) {
                return;
            }
            nodeId = kind.targetsLeader() ? leader : (leader + 1) % replicas.length;
        }
        if (!kind.targetsLeader() || electedNs != 0) {
            return;
        }
        final boolean isNewLeader = leader >= 0 && leader != nodeId;
        for (int other = 0; other < replicas.length && detectedNs == 0; other++) {
            final Replica replica = replicas[other];
            if (replica != null && other != nodeId && (isNewLeader || replica.isCandidate())) {
                detectedNs = nowNs;
            }
        }
        if (isNewLeader) {
            electedNs = nowNs;
        }
    }

    void onCommitted() {
        if (electedNs != 0 && committedNs == 0) {
            committedNs = System.nanoTime();
        }
    }

    /** Returns whether the node is paused now. */
    boolean isPaused(final int node, final long nowNs) {
        return node == nodeId
                && kind != NodeFaultKind.LEADER_PARTITIONED
                && (!kind.isSlow() || (nowNs - startNs) % SLOW_PERIOD_NS < SLOW_PAUSE_NS);
    }

    /** Returns whether messages between the two nodes are dropped. */
    boolean isPartitioned(final int from, final int to) {
        return kind == NodeFaultKind.LEADER_PARTITIONED && (from == nodeId || to == nodeId);
    }
}
