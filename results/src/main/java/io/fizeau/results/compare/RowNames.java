package io.fizeau.results.compare;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.run.WorkloadLabel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Short row names that omit what all rows have in common. Immutable. */
public final class RowNames {
    private static final String TRANSPORT_PARAM = "transport";
    private static final String SIZE_PARAM = "messageBytes";
    private static final Pattern TOKEN_BOUNDARY = Pattern.compile("(?<=[^\\d.])(?=\\d)|(?<=[\\d.])(?=[^\\d.])");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    private final Map<String, String> benchmarks;
    private final boolean isSingleBenchmark;
    /** The parameters that vary between rows, by benchmark. */
    private final Map<String, Set<String>> differingParamsByBenchmark = new HashMap<>();

    private final String sharedText;
    private final SpecLabels labels;

    /** Creates names that are valid only for the given rows. */
    public RowNames(final Collection<RowKey> rows, final SpecLabels labels) {
        this.labels = labels;
        benchmarks = ShortNames.ofBenchmarks(rows);
        isSingleBenchmark = benchmarks.size() == 1;
        final List<String> sharedParts = new ArrayList<>(isSingleBenchmark ? benchmarks.values() : Set.of());
        for (final String name : rows.stream()
                .flatMap(row -> row.params().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new))) {
            final Set<String> values = rows.stream().map(row -> row.param(name)).collect(Collectors.toSet());
            if (values.size() == 1) {
                sharedParts.add(name + '=' + values.iterator().next());
                continue;
            }
            rows.stream()
                    .collect(Collectors.groupingBy(
                            RowKey::benchmark, Collectors.mapping(row -> row.param(name), Collectors.toSet())))
                    .forEach((benchmark, benchmarkValues) -> {
                        if (benchmarkValues.size() > 1) {
                            differingParamsByBenchmark
                                    .computeIfAbsent(benchmark, key -> new TreeSet<>())
                                    .add(name);
                        }
                    });
        }
        sharedText = String.join(", ", sharedParts);
    }

    /** Returns the benchmark and parameters that all rows have in common; may be empty. */
    public String sharedText() {
        return sharedText;
    }

    /** Returns the benchmark and parameters that distinguish this row from the others. */
    public String shortName(final RowKey row) {
        final List<String> parts = new ArrayList<>();
        if (!isSingleBenchmark) {
            parts.add(name(row).replace("Benchmark.", "."));
        }
        if (differs(TRANSPORT_PARAM, row)) {
            parts.add(labels.label(row.transport()));
        }
        if (row.params().containsKey(SIZE_PARAM)
                && WorkloadLabel.PARAMS.stream().anyMatch(name -> differs(name, row))) {
            parts.add(row.workloadLabel());
        }
        row.params().forEach((name, value) -> {
            if (!name.equals(TRANSPORT_PARAM)
                    && !name.equals(SIZE_PARAM)
                    && !WorkloadLabel.isCoveredBySize(row.params(), name)
                    && differs(name, row)) {
                parts.add(name + '=' + value);
            }
        });
        return parts.isEmpty() ? name(row) : String.join(" ", parts);
    }

    /**
     * Returns the benchmark, transport and message size, followed by the other parameters that vary within the
     * benchmark.
     */
    public String fullName(final RowKey row) {
        final StringJoiner name = new StringJoiner(" ").add(name(row));
        if (row.params().containsKey(TRANSPORT_PARAM)) {
            name.add(labels.label(row.transport()));
        }
        if (row.params().containsKey(SIZE_PARAM)) {
            name.add(row.workloadLabel());
        }
        differingParamsByBenchmark.getOrDefault(row.benchmark(), Set.of()).stream()
                .filter(param -> !param.equals(TRANSPORT_PARAM) && !param.equals(SIZE_PARAM))
                .filter(param -> !WorkloadLabel.isCoveredBySize(row.params(), param))
                .forEach(param -> name.add(param + '=' + row.param(param)));
        return name.toString();
    }

    /** Returns the names of the parameters whose values are not the same in all maps, sorted. */
    public static Set<String> differingParams(final List<Map<String, String>> params) {
        final Set<String> names = new TreeSet<>();
        params.forEach(rowParams -> names.addAll(rowParams.keySet()));
        names.removeIf(name -> params.stream()
                        .map(rowParams -> rowParams.getOrDefault(name, ""))
                        .distinct()
                        .count()
                < 2);
        return names;
    }

    /** Returns the names of the parameters that have several values. Unlike in {@link #differingParams}, an absent one has none. */
    public static Set<String> varyingParams(final List<Map<String, String>> params) {
        final Map<String, String> firstValues = new HashMap<>();
        final Set<String> names = new TreeSet<>();
        params.forEach(ofRow -> ofRow.forEach((name, value) -> {
            if (!value.equals(firstValues.computeIfAbsent(name, _ -> value))) {
                names.add(name);
            }
        }));
        return names;
    }

    /** Compares texts by the numbers in them, so that {@code 0.1%} sorts before {@code 1%} and {@code 20%}. */
    static int compareNaturally(final String a, final String b) {
        final String[] left = TOKEN_BOUNDARY.split(a, -1);
        final String[] right = TOKEN_BOUNDARY.split(b, -1);
        for (int i = 0; i < Math.min(left.length, right.length); i++) {
            final int order = NUMBER.matcher(left[i]).matches()
                            && NUMBER.matcher(right[i]).matches()
                    ? Double.compare(Double.parseDouble(left[i]), Double.parseDouble(right[i]))
                    : left[i].compareTo(right[i]);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.length, right.length);
    }

    private String name(final RowKey row) {
        return benchmarks.getOrDefault(row.benchmark(), row.simpleName());
    }

    private boolean differs(final String name, final RowKey row) {
        return differingParamsByBenchmark
                        .getOrDefault(row.benchmark(), Set.of())
                        .contains(name)
                && !row.param(name).isEmpty();
    }
}
