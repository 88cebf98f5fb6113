package io.fizeau.results.compare;

import io.fizeau.results.document.Csv;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs the rows of the baseline and the candidate by benchmark and parameters. Not thread-safe.
 *
 * <p>If a parameter has one value in all baseline rows and another value in all candidate rows, the benchmark has no
 * matching rows. This may be intended or a mistake, so such rows are compared only when forced.
 */
final class RowMatcher {
    private static final String RATE = "rate";

    private final boolean isForced;
    private final String baseLabel;
    private final String candidateLabel;
    private final List<RowPairing> pairings = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    RowMatcher(
            final ComparisonSide base,
            final ComparisonSide candidate,
            final Map<String, Set<String>> conditions,
            final IdentityHashMap<Run, RunEvaluation> evaluations,
            final boolean isForced) {
        this.isForced = isForced;
        baseLabel = base.label();
        candidateLabel = candidate.label();
        match(byKey(base, conditions, evaluations), byKey(candidate, conditions, evaluations));
    }

    /**
     * Returns the names of the conditions that occur in the keys of any run, by benchmark. A JMH file adds a condition such as the
     * mode or JDK to its keys only if the condition has several values.
     */
    static Map<String, Set<String>> conditions(final List<Run> runs) {
        final Map<String, Set<String>> conditions = new HashMap<>();
        runs.stream()
                .flatMap(run -> run.rows().stream())
                .map(Row::key)
                .forEach(key -> key.params().keySet().stream()
                        .filter(JmhResult::isCondition)
                        .forEach(name -> conditions
                                .computeIfAbsent(key.benchmark(), benchmark -> new TreeSet<>())
                                .add(name)));
        // An average time and a single shot have one metric, but are not comparable.
        final Map<List<Object>, String> modes = new HashMap<>();
        runs.stream()
                .flatMap(run -> run.rows().stream())
                .filter(row -> row.suite().isEmpty() && !row.successfulForks().isEmpty())
                .forEach(row -> {
                    final String benchmark = row.key().benchmark();
                    final String metric = RowMetrics.primaryMetrics(row).get(0).id();
                    if (!modes.computeIfAbsent(List.of(benchmark, metric), key -> row.mode())
                            .equals(row.mode())) {
                        conditions
                                .computeIfAbsent(benchmark, key -> new TreeSet<>())
                                .add(JmhResult.MODE);
                    }
                });
        return conditions;
    }

    /** Returns the key of a row with the {@link #conditions} of all runs, so that the keys match. */
    static RowKey key(final Row row, final Map<String, Set<String>> conditions) {
        final RowKey key =
                row.keyWithConditions(conditions.getOrDefault(row.key().benchmark(), Set.of()));
        final double rate = key.number(RATE);
        if (row.suite().isEmpty() || !Double.isFinite(rate)) {
            return key;
        }
        // A run keeps the spelling that its user typed.
        final Map<String, String> params = new HashMap<>(key.params());
        params.put(RATE, rate % 1_000 == 0 ? Csv.number(rate / 1_000) + 'k' : Csv.number(rate));
        return new RowKey(key.benchmark(), params);
    }

    List<RowPairing> pairings() {
        return List.copyOf(pairings);
    }

    /** Returns a sentence for each benchmark that is compared only if forced. */
    List<String> refusals() {
        return List.copyOf(refusals);
    }

    private static Map<RowKey, List<RunRow>> byKey(
            final ComparisonSide side,
            final Map<String, Set<String>> conditions,
            final IdentityHashMap<Run, RunEvaluation> evaluations) {
        final Map<RowKey, List<RunRow>> byKey = new LinkedHashMap<>();
        for (final Run run : side.runs()) {
            final RunEvaluation evaluation = Objects.requireNonNull(evaluations.get(run));
            for (final Row row : run.rows()) {
                final RowKey qualifiedKey = key(row, conditions);
                byKey.computeIfAbsent(qualifiedKey, key -> new ArrayList<>())
                        .add(new RunRow(
                                qualifiedKey,
                                run,
                                row,
                                evaluation.runRow(row.key()).validity()));
            }
        }
        return byKey;
    }

    private void match(final Map<RowKey, List<RunRow>> base, final Map<RowKey, List<RunRow>> candidate) {
        final Map<String, List<RowKey>> baseKeys = byBenchmark(base);
        final Map<String, List<RowKey>> candidateKeys = byBenchmark(candidate);
        final Set<String> benchmarks = new LinkedHashSet<>(baseKeys.keySet());
        benchmarks.addAll(candidateKeys.keySet());
        for (final String benchmark : benchmarks) {
            final List<RowKey> baseRowKeys = baseKeys.getOrDefault(benchmark, List.of());
            final List<RowKey> candidateRowKeys = candidateKeys.getOrDefault(benchmark, List.of());
            final Map<String, String> differingParams = differingParameters(baseRowKeys, candidateRowKeys);
            if (differingParams.isEmpty()) {
                matchBy(Function.identity(), base, baseRowKeys, candidate, candidateRowKeys, "");
                continue;
            }
            final String description = differingParams.entrySet().stream()
                    .map(e -> e.getKey() + '=' + e.getValue())
                    .collect(Collectors.joining(", "));
            if (isForced) {
                matchBy(
                        key -> withoutParams(key, differingParams.keySet()),
                        base,
                        baseRowKeys,
                        candidate,
                        candidateRowKeys,
                        "forced: " + description);
            } else {
                refusals.add(new RowKey(benchmark, Map.of()).simpleName() + ": a parameter differs in all rows: "
                        + description + "; not compared (--force compares them anyway)");
            }
        }
    }

    private static Map<String, List<RowKey>> byBenchmark(final Map<RowKey, List<RunRow>> side) {
        return side.keySet().stream()
                .collect(Collectors.groupingBy(RowKey::benchmark, LinkedHashMap::new, Collectors.toList()));
    }

    private void matchBy(
            final Function<RowKey, RowKey> matchKey,
            final Map<RowKey, List<RunRow>> base,
            final List<RowKey> baseRowKeys,
            final Map<RowKey, List<RunRow>> candidate,
            final List<RowKey> candidateRowKeys,
            final String note) {
        final Map<RowKey, RowKey> unmatched = new LinkedHashMap<>();
        candidateRowKeys.forEach(key -> unmatched.put(matchKey.apply(key), key));
        for (final RowKey key : baseRowKeys) {
            final RowKey matchingKey = unmatched.remove(matchKey.apply(key));
            pairings.add(
                    matchingKey == null
                            ? new RowPairing(base.getOrDefault(key, List.of()), List.of(), "")
                            : new RowPairing(
                                    base.getOrDefault(key, List.of()),
                                    candidate.getOrDefault(matchingKey, List.of()),
                                    note));
        }
        unmatched
                .values()
                .forEach(key -> pairings.add(new RowPairing(List.of(), candidate.getOrDefault(key, List.of()), "")));
    }

    /** Returns the parameters that are constant within each side but differ between the sides. */
    private Map<String, String> differingParameters(final List<RowKey> base, final List<RowKey> candidate) {
        final Map<String, String> differingParams = new TreeMap<>();
        if (base.isEmpty() || candidate.isEmpty()) {
            return differingParams;
        }
        final Set<String> names = new TreeSet<>();
        Stream.concat(base.stream(), candidate.stream())
                .forEach(key -> names.addAll(key.params().keySet()));
        for (final String name : names) {
            final Set<String> baseValues = values(base, name);
            final Set<String> candidateValues = values(candidate, name);
            if (baseValues.size() == 1 && candidateValues.size() == 1 && !baseValues.equals(candidateValues)) {
                differingParams.put(
                        name,
                        displayValue(baseValues) + " in " + baseLabel + " and " + displayValue(candidateValues) + " in "
                                + candidateLabel);
            }
        }
        return differingParams;
    }

    private static Set<String> values(final Collection<RowKey> keys, final String name) {
        return keys.stream().map(key -> key.param(name)).collect(Collectors.toSet());
    }

    private static String displayValue(final Set<String> singleValue) {
        final String value = singleValue.iterator().next();
        return value.isEmpty() ? "(none)" : value;
    }

    private static RowKey withoutParams(final RowKey key, final Set<String> names) {
        final Map<String, String> params = new HashMap<>(key.params());
        params.keySet().removeAll(names);
        return new RowKey(key.benchmark(), params);
    }
}
