package io.fizeau.bench.common.noise;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The noise during an interval. It is only used to flag measurements, never to adjust them. Immutable.
 *
 * @param durationNs the length of the interval, to which the time metrics relate.
 * @param values the value of every metric, possibly unavailable.
 */
public record NoiseReport(long durationNs, Map<NoiseMetric, NoiseValue> values) {
    private static final String DURATION = "durationNs";

    /** Copies the map and marks missing metrics as unavailable. */
    public NoiseReport {
        final Map<NoiseMetric, NoiseValue> completeValues = new EnumMap<>(NoiseMetric.class);
        for (final NoiseMetric metric : NoiseMetric.values()) {
            completeValues.put(metric, values.getOrDefault(metric, NoiseValue.unavailable("not read")));
        }
        values = Collections.unmodifiableMap(completeValues);
    }

    /** Returns the value of a metric, which may be unavailable. */
    public NoiseValue value(final NoiseMetric metric) {
        return values.getOrDefault(metric, NoiseValue.unavailable("not read"));
    }

    /** Returns the metrics of one scope in declaration order. */
    public Map<NoiseMetric, NoiseValue> valuesIn(final NoiseScope scope) {
        final Map<NoiseMetric, NoiseValue> filtered = new EnumMap<>(NoiseMetric.class);
        values.forEach((metric, value) -> {
            if (metric.scope() == scope) {
                filtered.put(metric, value);
            }
        });
        return filtered;
    }

    /** Serializes the report for another process. See {@link #parse(Map)}. */
    public Map<String, String> toStringMap() {
        final Map<String, String> entries = new LinkedHashMap<>();
        entries.put(DURATION, Long.toString(durationNs));
        values.forEach((metric, value) -> entries.put(metric.label(), value.text()));
        return entries;
    }

    /**
     * Parses the output of {@link #toStringMap()}, ignoring unknown keys.
     *
     * @throws NumberFormatException if the duration is not a number.
     */
    public static NoiseReport parse(final Map<String, String> entries) {
        final Map<NoiseMetric, NoiseValue> values = new EnumMap<>(NoiseMetric.class);
        entries.forEach(
                (label, text) -> NoiseMetric.of(label).ifPresent(metric -> values.put(metric, NoiseValue.parse(text))));
        return new NoiseReport(Long.parseLong(entries.getOrDefault(DURATION, "0")), values);
    }
}
