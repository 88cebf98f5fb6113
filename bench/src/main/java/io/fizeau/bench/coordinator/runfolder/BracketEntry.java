package io.fizeau.bench.coordinator.runfolder;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The max sustainable rate of one transport in the run manifest.
 *
 * @param params the parameters of its forks, without the rate.
 * @param sustainedPerSecond the highest rate that all its forks sustained; 0 if there is none.
 * @param failedPerSecond the lowest rate that failed in all its forks, with no higher rate sustained; null if there
 *     is none.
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
