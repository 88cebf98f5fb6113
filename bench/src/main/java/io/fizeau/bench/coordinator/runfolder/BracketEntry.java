package io.fizeau.bench.coordinator.runfolder;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The bracket of one transport in the run manifest: the lower and upper bound of its maximum sustainable rate.
 *
 * @param params the parameters of the transport's forks, excluding the rate.
 * @param sustainedPerSecond the highest rate that was sustained in all of its forks; 0 if there is none.
 * @param failedPerSecond the lowest rate that failed in all of its forks and above which no rate was sustained; null if
 *     there is none.
 * @param state {@code FOUND}, {@code INCONSISTENT} if forks disagreed, {@code NONE_SUSTAINED}, {@code NO_LIMIT} or
 *     {@code UNFINISHED}.
 * @param reason the cause of the failure at the upper bound, or empty.
 * @param generatorLimited whether the schedule lag of the load generator caused that failure.
 */
public record BracketEntry(
        Map<String, String> params,
        double sustainedPerSecond,
        @Nullable Double failedPerSecond,
        String state,
        String reason,
        boolean generatorLimited) {}
