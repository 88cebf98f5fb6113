package io.fizeau.results.run;

import java.util.List;
import java.util.Map;

/**
 * The CPU profile of one process in one profiled fork. All costs are per message. A stack lists its frames from the
 * root to the leaf, and is not empty.
 *
 * @param side {@link #CLIENT}, {@link #SERVER} or {@link #BOTH}.
 * @param profiler the profiler's name.
 * @param fallbackReason why async-profiler could not be used; empty if it was used.
 * @param nsPerSample the CPU time per message that one sample represents.
 * @param contextSwitches NaN if unavailable.
 * @param workNs the CPU time by stack, without empty polls.
 * @param emptyPollNs the CPU time of empty polls by stack.
 */
public record StoredProfile(
        RowKey row,
        String side,
        String profiler,
        String fallbackReason,
        double nsPerSample,
        double contextSwitches,
        double allocatedBytes,
        Map<List<String>, Double> workNs,
        Map<List<String>, Double> emptyPollNs) {
    /** The schema of a profiled fork's JSON file. */
    public static final String SCHEMA = "fizeau.profile/1";

    /** The side of the client's process. */
    public static final String CLIENT = "client";

    /** The side of the server's process. */
    public static final String SERVER = "server";

    /** The side of a process that runs client and server, or a benchmark of a user's jar. */
    public static final String BOTH = "both";

    /** The root frame of the work in a file of collapsed stacks. */
    public static final String WORK = "[work]";

    /** The only frame of the stacks of the JIT compiler threads. */
    public static final String JIT_COMPILER = "[JIT compiler]";

    /** The root frame of the empty polls in a file of collapsed stacks. */
    public static final String EMPTY_POLLS = "[empty polls]";
}
