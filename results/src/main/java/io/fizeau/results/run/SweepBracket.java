package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.StdConverter;

/**
 * The interval that contains the maximum sustainable rate of one transport.
 *
 * @param params the row parameters, without the rate.
 * @param sustainedPerSecond the highest rate that was sustained in all forks; 0 if there is none.
 * @param failedPerSecond the lowest rate that failed in all forks and above which no rate was sustained; NaN if there
 *     is none.
 * @param state {@code FOUND}, {@code INCONSISTENT}, {@code NONE_SUSTAINED}, {@code NO_LIMIT} or {@code UNFINISHED}.
 * @param reason the reason for the failure at {@code failedPerSecond}.
 * @param generatorLimited whether the load generator or the link emulator caused that failure.
 * @param part the number of the Slurm part that performed the search; 0 in a run without parts.
 */
public record SweepBracket(
        Map<String, String> params,
        double sustainedPerSecond,
        @JsonSerialize(converter = NanAsNull.class) double failedPerSecond,
        String state,
        String reason,
        boolean generatorLimited,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int part) {
    /** Copies and sorts the parameters, as {@link RowKey} does. */
    public SweepBracket {
        params = Collections.unmodifiableMap(new TreeMap<>(params));
    }

    /** Returns whether the search was still running when the manifest was written. */
    @JsonIgnore
    public boolean isUnfinished() {
        return state.equals("UNFINISHED");
    }

    /** JSON has no NaN. */
    static final class NanAsNull extends StdConverter<Double, Optional<Double>> {
        @Override
        public Optional<Double> convert(final Double value) {
            return Optional.of(value).filter(Double::isFinite);
        }
    }
}
