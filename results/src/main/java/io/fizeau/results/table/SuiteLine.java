package io.fizeau.results.table;

import io.fizeau.results.compare.TransportComparisons.Comparison;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Suite;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One line of a suite's table.
 *
 * @param key the benchmark and its parameters; of a round trip that shares its line with one-way rows, the round trip's.
 * @param transport the spec string.
 * @param waiting {@code spinning}, {@code blocking} or {@code regime unknown}.
 * @param heading what the line has in common with its neighbours, such as {@code 32 B, spinning}.
 * @param variant what else differs between the lines, such as {@code arrivals=poisson}; usually empty.
 * @param values by name, over forks; absent (count 0) where nothing was measured.
 * @param correctedP99 the stall-corrected p99, if the row has one. All other values are raw.
 * @param theory the formula behind the value {@code theory}; empty if none describes the row.
 * @param lowerBounds the values that are only lower bounds, because they fall among missing messages.
 * @param comparison with the reference; empty if there is none.
 * @param reasons why the line is invalid.
 * @param remarks what a reader should know all the same.
 */
public record SuiteLine(
        Suite suite,
        RowKey key,
        String transport,
        String waiting,
        String heading,
        String variant,
        Map<String, Summary> values,
        Optional<CorrectedLatency> correctedP99,
        String theory,
        Set<String> lowerBounds,
        Optional<Comparison> comparison,
        List<String> reasons,
        List<String> remarks) {
    /** Copies the collections. */
    public SuiteLine {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
        lowerBounds = Set.copyOf(lowerBounds);
        reasons = List.copyOf(reasons);
        remarks = List.copyOf(remarks);
    }

    /** {@return a value, absent if the line has none of that name} */
    public Summary value(final String name) {
        return values.getOrDefault(name, Summary.of());
    }

    /** {@return the size of a message, as the parameter says it} */
    public String messageBytes() {
        return key.param("messageBytes");
    }

    String correctedP99Text() {
        return correctedP99
                .map(value -> (lowerBounds.contains("p99Ns") ? ">=" : "") + value.text())
                .orElse(Figures.NONE);
    }
}
