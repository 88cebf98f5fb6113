package io.fizeau.results.run;

import java.util.List;
import java.util.Map;

/**
 * The CPU profile of one process in one profiled fork. All costs are per message. A stack lists its frames from the
 * root to the leaf, and is not empty.
 *
 * @param side one of the sides in {@link ProfileLabels}.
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
}
