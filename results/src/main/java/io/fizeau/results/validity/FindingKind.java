package io.fizeau.results.validity;

import io.fizeau.results.run.ForkFinding;

/**
 * The type of a {@link Finding}. The constants are those of the validity rules; a fork may report others. Findings that
 * differ only in their text share a kind. Immutable.
 *
 * @param name the name in JSON, CSV and the store.
 */
public record FindingKind(String name, FindingCategory category) {

    /** The transport cannot run on the host. */
    public static final FindingKind TRANSPORT_UNAVAILABLE =
            new FindingKind("TRANSPORT_UNAVAILABLE", FindingCategory.SETUP);

    /** The manifest has no metadata for the transport. */
    public static final FindingKind TRANSPORT_UNKNOWN = new FindingKind("TRANSPORT_UNKNOWN", FindingCategory.SETUP);

    /** The transport failed the TCK, or passed it with a warning. */
    public static final FindingKind TCK_FAULT = new FindingKind("TCK_FAULT", FindingCategory.SETUP);

    /** The TCK was skipped. */
    public static final FindingKind TCK_NOT_RUN = new FindingKind("TCK_NOT_RUN", FindingCategory.SETUP);

    /** Client and server ran on different JDK versions, garbage collectors or heap sizes. */
    public static final FindingKind JVM_MISMATCH = new FindingKind("JVM_MISMATCH", FindingCategory.SETUP);

    /** A process ran without something that the transport uses by default, such as a native library. */
    public static final FindingKind FALLBACK = new FindingKind("FALLBACK", FindingCategory.SETUP);

    /** Back pressure kept the flushes far below the batch size. */
    public static final FindingKind SHORT_BATCHES = new FindingKind("SHORT_BATCHES", FindingCategory.SETUP);

    /** Forks failed, are unreadable or did not run. */
    public static final FindingKind FORKS_MISSING = new FindingKind("FORKS_MISSING", FindingCategory.FORKS);

    /** Forks succeeded without a sample. */
    public static final FindingKind NO_SAMPLES = new FindingKind("NO_SAMPLES", FindingCategory.FORKS);

    /** Iterations have no finite score. */
    public static final FindingKind EMPTY_ITERATIONS = new FindingKind("EMPTY_ITERATIONS", FindingCategory.FORKS);

    /** The values violate a relation that holds for every correct result. */
    public static final FindingKind INVARIANT_VIOLATED =
            new FindingKind("INVARIANT_VIOLATED", FindingCategory.INVARIANT);

    /** The offered load exceeded the capacity, so a backlog grew or messages were dropped. */
    public static final FindingKind SATURATED = new FindingKind("SATURATED", FindingCategory.DELIVERY);

    /** Messages were lost, overdue, corrupt, duplicated or reordered. */
    public static final FindingKind DELIVERY_FAULT =
            new FindingKind(ForkFinding.DELIVERY_FAULT, FindingCategory.DELIVERY);

    /** The iterations were too short for the steady state of the row's queues or congestion control. */
    public static final FindingKind TOO_SHORT = new FindingKind("TOO_SHORT", FindingCategory.WORKLOAD);

    /** The forks ended before the trace. */
    public static final FindingKind TRACE_PARTLY_REPLAYED =
            new FindingKind("TRACE_PARTLY_REPLAYED", FindingCategory.WORKLOAD);

    /** Many rows of the trace have equal timestamps, and were sent as bursts. */
    public static final FindingKind COARSE_TIMESTAMPS = new FindingKind("COARSE_TIMESTAMPS", FindingCategory.WORKLOAD);

    /** The emulated link failed or was bypassed, or packets were dropped beyond its impairment. */
    public static final FindingKind LINK_FAULT = new FindingKind("LINK_FAULT", FindingCategory.LINK);

    /** The emulator could not keep the delay or the rate of the link on this host. */
    public static final FindingKind LINK_EMULATOR_LIMITED =
            new FindingKind("LINK_EMULATOR_LIMITED", FindingCategory.LINK);

    /** The forks were measured before they had reached a steady state. */
    public static final FindingKind WARM_UP_UNSETTLED = new FindingKind("WARM_UP_UNSETTLED", FindingCategory.NOISE);

    /** Forks could not be time-sliced, so their ratios include the changes of host speed. */
    public static final FindingKind NOT_SLICED = new FindingKind("NOT_SLICED", FindingCategory.NOISE);

    /** More threads spin than they have CPUs. */
    public static final FindingKind CPUS_OVERSUBSCRIBED = new FindingKind("CPUS_OVERSUBSCRIBED", FindingCategory.NOISE);

    /** Spinning threads share a physical core, run on efficiency cores, or exceed the CPU quota. */
    public static final FindingKind TOO_FEW_CORES = new FindingKind("TOO_FEW_CORES", FindingCategory.HOST);

    /** The cgroup exhausted its CPU quota during the measurement. */
    public static final FindingKind CPU_THROTTLED = new FindingKind("CPU_THROTTLED", FindingCategory.HOST);

    /** The kernel granted a smaller socket buffer than the transport requested, and that buffer limits the row. */
    public static final FindingKind BUFFER_CAPPED = new FindingKind("BUFFER_CAPPED", FindingCategory.HOST);

    /** A window that the user has not set limits the row, may limit it, or may overflow a queue of the path. */
    public static final FindingKind DEFAULT_WINDOW = new FindingKind("DEFAULT_WINDOW", FindingCategory.SETUP);

    /** The row is faster than the path that was probed or specified allows. */
    public static final FindingKind PATH_CONTRADICTED = new FindingKind("PATH_CONTRADICTED", FindingCategory.LINK);

    /** The load generator's own schedule lag is most of the p99 of the response time. */
    public static final FindingKind GENERATOR_LAG = new FindingKind("GENERATOR_LAG", FindingCategory.NOISE);

    /** Polling threads waited differently than on a host with enough CPUs. */
    public static final FindingKind WAIT_CHANGED = new FindingKind(ForkFinding.WAIT_CHANGED, FindingCategory.WORKLOAD);

    /** Returns the kind of a finding that forks reported. */
    static FindingKind of(final ForkFinding reported) {
        if (reported.reportsFailedRequests()) {
            return new FindingKind(reported.kind(), FindingCategory.DELIVERY);
        }
        return new FindingKind(
                reported.kind(), reported.violates() ? FindingCategory.INVARIANT : FindingCategory.WORKLOAD);
    }

    @Override
    public String toString() {
        return name;
    }
}
