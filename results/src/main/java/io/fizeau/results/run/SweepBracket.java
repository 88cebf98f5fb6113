package io.fizeau.results.run;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The interval that contains the maximum sustainable rate of one transport.
 *
 * @param params the row parameters, without the rate.
 * @param sustainedPerSecond the highest rate that was sustained in all forks; 0 if there is none.
 * @param failedPerSecond the lowest rate that failed in all forks and above which no rate was sustained; NaN if there
 *     is none.
 * @param state {@code FOUND}, {@code INCONSISTENT}, {@code NONE_SUSTAINED}, {@code NO_LIMIT} or {@code UNFINISHED}.
 * @param failureReason the reason for the failure at {@code failedPerSecond}.
 * @param isGeneratorLimited whether the load generator or the link emulator caused that failure.
 * @param part the number of the Slurm part that performed the search; 0 in a run without parts.
 */
public record SweepBracket(
        Map<String, String> params,
        double sustainedPerSecond,
        double failedPerSecond,
        String state,
        String failureReason,
        boolean isGeneratorLimited,
        int part) {
    /** Copies and sorts the parameters, as {@link RowKey} does. */
    public SweepBracket {
        params = Collections.unmodifiableMap(new TreeMap<>(params));
    }

    /** Returns whether the search was still running when the manifest was written. */
    public boolean isUnfinished() {
        return state.equals("UNFINISHED");
    }
}
