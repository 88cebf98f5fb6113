package io.fizeau.results.compare;

import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pairs the rows of two sides by benchmark and parameters. Not thread-safe.
 *
 * <p>If a parameter has one value in all baseline rows and another in all candidate rows, the benchmark has no matching
 * rows. This may be intended or a mistake, so such rows are compared only when forced.
 */
final class RowMatcher {
    private final boolean forced;
    private final List<RowPairing> pairings = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    RowMatcher(final ComparisonSide base, final ComparisonSide candidate, final boolean forced) {
        this.forced = forced;
        final Map<String, Set<String>> conditions = new HashMap<>();
        Stream.concat(base.sessions().stream(), candidate.sessions().stream())
                .flatMap(run -> run.rows().stream())
                .map(Row::key)
                .forEach(key -> key.params().keySet().stream()
                        .filter(JmhResult::isCondition)
                        .forEach(name -> conditions
                                .computeIfAbsent(key.benchmark(), benchmark -> new TreeSet<>())
                                .add(name)));
        match(byKey(base, conditions), byKey(candidate, conditions));
    }

    List<RowPairing> pairings() {
        return List.copyOf(pairings);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /**
     * Groups a side's rows by key. A JMH file adds a condition such as the mode or JDK to its keys only if it has
     * several values. Conditions that any file adds are added to all keys here, so that the keys match.
     *
     * @param conditions the condition names that occur in any file, by benchmark.
     */
    private static Map<RowKey, List<SessionRow>> byKey(
            final ComparisonSide side, final Map<String, Set<String>> conditions) {
        final Map<RowKey, List<SessionRow>> byKey = new LinkedHashMap<>();
        for (final Run run : side.sessions()) {
            for (final Row row : run.rows()) {
                final RowKey qualifiedKey =
                        row.withConditions(conditions.getOrDefault(row.key().benchmark(), Set.of()));
                byKey.computeIfAbsent(qualifiedKey, key -> new ArrayList<>())
                        .add(new SessionRow(qualifiedKey, run, row, Validity.of(run, row)));
            }
        }
        return byKey;
    }

    private void match(final Map<RowKey, List<SessionRow>> base, final Map<RowKey, List<SessionRow>> candidate) {
        final Map<String, List<RowKey>> baseKeys = byBenchmark(base);
        final Map<String, List<RowKey>> candidateKeys = byBenchmark(candidate);
        final Set<String> benchmarks = new LinkedHashSet<>(baseKeys.keySet());
        benchmarks.addAll(candidateKeys.keySet());
        for (final String benchmark : benchmarks) {
            final List<RowKey> inBase = baseKeys.getOrDefault(benchmark, List.of());
            final List<RowKey> inCandidate = candidateKeys.getOrDefault(benchmark, List.of());
            final Map<String, String> differing = differingParameters(inBase, inCandidate);
            if (differing.isEmpty()) {
                matchBy(Function.identity(), base, inBase, candidate, inCandidate, "");
                continue;
            }
            final String description = differing.entrySet().stream()
                    .map(e -> e.getKey() + '=' + e.getValue())
                    .collect(Collectors.joining(", "));
            if (forced) {
                matchBy(
                        key -> without(key, differing.keySet()),
                        base,
                        inBase,
                        candidate,
                        inCandidate,
                        "forced: " + description);
            } else {
                problems.add(new RowKey(benchmark, Map.of()).simpleName() + ": a parameter differs in all rows: "
                        + description + "; not compared (--force compares them anyway)");
            }
        }
    }

    private static Map<String, List<RowKey>> byBenchmark(final Map<RowKey, List<SessionRow>> side) {
        return side.keySet().stream()
                .collect(Collectors.groupingBy(RowKey::benchmark, LinkedHashMap::new, Collectors.toList()));
    }

    private void matchBy(
            final Function<RowKey, RowKey> identity,
            final Map<RowKey, List<SessionRow>> base,
            final List<RowKey> inBase,
            final Map<RowKey, List<SessionRow>> candidate,
            final List<RowKey> inCandidate,
            final String note) {
        final Map<RowKey, RowKey> unmatched = new LinkedHashMap<>();
        inCandidate.forEach(key -> unmatched.put(identity.apply(key), key));
        for (final RowKey key : inBase) {
            final RowKey matchingKey = unmatched.remove(identity.apply(key));
            pairings.add(
                    matchingKey == null
                            ? new RowPairing(key, base.getOrDefault(key, List.of()), List.of(), "")
                            : new RowPairing(
                                    matchingKey,
                                    base.getOrDefault(key, List.of()),
                                    candidate.getOrDefault(matchingKey, List.of()),
                                    note));
        }
        unmatched
                .values()
                .forEach(key ->
                        pairings.add(new RowPairing(key, List.of(), candidate.getOrDefault(key, List.of()), "")));
    }

    /** Returns the parameters that are constant within each side but differ between the sides. */
    private static Map<String, String> differingParameters(final List<RowKey> base, final List<RowKey> candidate) {
        final Map<String, String> differing = new TreeMap<>();
        if (base.isEmpty() || candidate.isEmpty()) {
            return differing;
        }
        final Set<String> names = new TreeSet<>();
        Stream.concat(base.stream(), candidate.stream())
                .forEach(key -> names.addAll(key.params().keySet()));
        for (final String name : names) {
            final Set<String> baseValues = values(base, name);
            final Set<String> candidateValues = values(candidate, name);
            if (baseValues.size() == 1 && candidateValues.size() == 1 && !baseValues.equals(candidateValues)) {
                differing.put(
                        name,
                        displayValue(baseValues) + " in the base and " + displayValue(candidateValues)
                                + " in the candidate");
            }
        }
        return differing;
    }

    private static Set<String> values(final Collection<RowKey> keys, final String name) {
        return keys.stream().map(key -> key.param(name)).collect(Collectors.toSet());
    }

    private static String displayValue(final Set<String> single) {
        final String value = single.iterator().next();
        return value.isEmpty() ? "(none)" : value;
    }

    private static RowKey without(final RowKey key, final Set<String> names) {
        final Map<String, String> params = new HashMap<>(key.params());
        params.keySet().removeAll(names);
        return new RowKey(key.benchmark(), params);
    }
}
