package io.fizeau.results.compare;

import io.fizeau.results.compare.Pairing.SessionRow;
import io.fizeau.results.compare.RunComparison.Side;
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
 * Finds for each row of one side the same row of the other: the same benchmark with the same parameters.
 *
 * <p>A benchmark of which a parameter has one value throughout the base and another throughout the candidate has no row in common.
 * That may be just what somebody wants to compare, or a mistake that would give a wrong answer; so it is refused unless forced. One
 * thread.
 */
final class RowMatching {
    private final boolean forced;
    private final List<Pairing> rows = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    RowMatching(final Side base, final Side candidate, final boolean forced) {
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

    List<Pairing> rows() {
        return List.copyOf(rows);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }

    /**
     * A file names the mode or the JDK of a benchmark only if it has several. If another file does, the row gets the name here.
     *
     * @param conditions by benchmark, those that a row of any file names.
     */
    private static Map<RowKey, List<SessionRow>> byKey(final Side side, final Map<String, Set<String>> conditions) {
        final Map<RowKey, List<SessionRow>> byKey = new LinkedHashMap<>();
        for (final Run run : side.sessions()) {
            for (final Row row : run.rows()) {
                final RowKey named =
                        row.withConditions(conditions.getOrDefault(row.key().benchmark(), Set.of()));
                byKey.computeIfAbsent(named, key -> new ArrayList<>())
                        .add(new SessionRow(named, run, row, Validity.of(run, row)));
            }
        }
        return byKey;
    }

    private void match(final Map<RowKey, List<SessionRow>> base, final Map<RowKey, List<SessionRow>> candidate) {
        final Map<String, List<RowKey>> ofBase = byBenchmark(base);
        final Map<String, List<RowKey>> ofCandidate = byBenchmark(candidate);
        final Set<String> benchmarks = new LinkedHashSet<>(ofBase.keySet());
        benchmarks.addAll(ofCandidate.keySet());
        for (final String benchmark : benchmarks) {
            final List<RowKey> inBase = ofBase.getOrDefault(benchmark, List.of());
            final List<RowKey> inCandidate = ofCandidate.getOrDefault(benchmark, List.of());
            final Map<String, String> differing = differing(inBase, inCandidate);
            if (differing.isEmpty()) {
                matchBy(Function.identity(), base, inBase, candidate, inCandidate, "");
                continue;
            }
            final String what = differing.entrySet().stream()
                    .map(e -> e.getKey() + '=' + e.getValue())
                    .collect(Collectors.joining(", "));
            if (forced) {
                matchBy(
                        key -> without(key, differing.keySet()),
                        base,
                        inBase,
                        candidate,
                        inCandidate,
                        "forced: " + what);
            } else {
                problems.add(new RowKey(benchmark, Map.of()).simpleName() + ": a parameter differs throughout: " + what
                        + "; not compared (--force compares all the same)");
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
        final Map<RowKey, RowKey> open = new LinkedHashMap<>();
        inCandidate.forEach(key -> open.put(identity.apply(key), key));
        for (final RowKey key : inBase) {
            final RowKey same = open.remove(identity.apply(key));
            rows.add(
                    same == null
                            ? new Pairing(key, base.getOrDefault(key, List.of()), List.of(), "")
                            : new Pairing(
                                    same,
                                    base.getOrDefault(key, List.of()),
                                    candidate.getOrDefault(same, List.of()),
                                    note));
        }
        open.values().forEach(key -> rows.add(new Pairing(key, List.of(), candidate.getOrDefault(key, List.of()), "")));
    }

    /** The parameters that have one value throughout the one side and another throughout the other. */
    private static Map<String, String> differing(final List<RowKey> base, final List<RowKey> candidate) {
        final Map<String, String> differing = new TreeMap<>();
        if (base.isEmpty() || candidate.isEmpty()) {
            return differing;
        }
        final Set<String> names = new TreeSet<>();
        Stream.concat(base.stream(), candidate.stream())
                .forEach(key -> names.addAll(key.params().keySet()));
        for (final String name : names) {
            final Set<String> before = values(base, name);
            final Set<String> after = values(candidate, name);
            if (before.size() == 1 && after.size() == 1 && !before.equals(after)) {
                differing.put(name, shown(before) + " in the base and " + shown(after) + " in the candidate");
            }
        }
        return differing;
    }

    private static Set<String> values(final Collection<RowKey> keys, final String name) {
        return keys.stream().map(key -> key.param(name)).collect(Collectors.toSet());
    }

    private static String shown(final Set<String> single) {
        final String value = single.iterator().next();
        return value.isEmpty() ? "(none)" : value;
    }

    private static RowKey without(final RowKey key, final Set<String> names) {
        final Map<String, String> params = new HashMap<>(key.params());
        params.keySet().removeAll(names);
        return new RowKey(key.benchmark(), params);
    }
}
