package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the absolute values of two sides: determines the design and matches the rows. Stateless. */
final class RunComparisons {
    private static final String JMH_PREFIX = "jmh.";

    private RunComparisons() {}

    /**
     * Compares the candidate with the baseline.
     *
     * @param conditions see {@link RowMatcher#conditions}.
     * @param evaluations the evaluation of each run, which has judged its rows.
     * @param options the metrics and the equivalence margin.
     * @param isForced whether to compare despite different topologies, machines or parameter values.
     * @param significance the level for the family of all comparisons of these sides.
     */
    static RunComparison of(
            final ComparisonSide base,
            final ComparisonSide candidate,
            final Map<String, Set<String>> conditions,
            final IdentityHashMap<Run, RunEvaluation> evaluations,
            final RunChecks options,
            final boolean isForced,
            final double significance) {
        final ComparisonDesign design = design(base, candidate);
        final List<ManifestDifference> differences = differences(base, candidate);
        final Optional<String> refusal = isForced ? Optional.empty() : refusal(base, candidate);
        if (refusal.isPresent()) {
            return new RunComparison(
                    base, candidate, design, List.of(), differences, List.of(), List.of(refusal.get()));
        }
        final RowMatcher matcher = new RowMatcher(base, candidate, conditions, evaluations, isForced);
        final ComparisonMetricSelector metricSelector = new ComparisonMetricSelector(matcher.pairings(), options, true);
        final List<MetricComparison> comparisons =
                ComparisonEngine.compare(matcher.pairings(), design, significance, metricSelector, true);
        // A user may have interrupted a run because of what it showed.
        final List<MetricComparison> reported = Stream.concat(base.runs().stream(), candidate.runs().stream())
                        .anyMatch(run -> run.manifest().lacksRounds())
                ? comparisons.stream()
                        .map(comparison -> comparison.withVerdictOf(Optional.empty()))
                        .toList()
                : comparisons;
        final List<ManifestDifference> allDifferences = new ArrayList<>(JvmDifferences.of(matcher.pairings()));
        allDifferences.addAll(differences);
        allDifferences.sort(ManifestDifference.SETUP_FIRST);
        final List<String> errors = matcher.pairings().isEmpty() ? List.of() : metricSelector.errors();
        return new RunComparison(base, candidate, design, reported, allDifferences, errors, matcher.refusals());
    }

    static ComparisonDesign design(final ComparisonSide base, final ComparisonSide candidate) {
        return Math.min(base.runs().size(), candidate.runs().size()) >= Verdict.MIN_RUNS
                ? ComparisonDesign.RUNS
                : ComparisonDesign.RUN_CONFOUNDED;
    }

    /** Returns why the sides are not comparable. With runs as samples, different machines would confound the test. */
    private static Optional<String> refusal(final ComparisonSide base, final ComparisonSide candidate) {
        return mismatch("topology", RunComparisons::topologies, base, candidate)
                .map(text -> text + ": the values are not comparable")
                .or(() -> mismatch("machine", RunComparisons::machines, base, candidate)
                        .filter(text -> design(base, candidate) == ComparisonDesign.RUNS)
                        .map(text -> text + ": the machines may cause a difference in the values"))
                .map(text -> text + "; --force compares them anyway");
    }

    private static Optional<String> mismatch(
            final String subject,
            final Function<ComparisonSide, Set<String>> property,
            final ComparisonSide base,
            final ComparisonSide candidate) {
        final Set<String> baseValues = property.apply(base);
        final Set<String> candidateValues = property.apply(candidate);
        return baseValues.isEmpty() || candidateValues.isEmpty() || baseValues.equals(candidateValues)
                ? Optional.empty()
                : Optional.of(subject + ' ' + String.join(" | ", baseValues) + " in " + base.label() + " and "
                        + String.join(" | ", candidateValues) + " in " + candidate.label());
    }

    private static Set<String> machines(final ComparisonSide side) {
        return side.runs().stream()
                .map(run -> run.manifest().host())
                .filter(host -> host.containsKey("cpuModel") && host.containsKey("availableProcessors"))
                .map(host -> host.get("cpuModel") + ", " + host.get("availableProcessors") + " CPUs")
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> topologies(final ComparisonSide side) {
        return side.runs().stream()
                .map(run -> run.manifest().topology())
                .filter(topology -> !topology.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<ManifestDifference> differences(final ComparisonSide base, final ComparisonSide candidate) {
        final Map<String, Set<String>> baseFields = fields(base);
        final Map<String, Set<String>> candidateFields = fields(candidate);
        if (baseFields.isEmpty() || candidateFields.isEmpty()) {
            return List.of();
        }
        final Set<String> names = new TreeSet<>(baseFields.keySet());
        names.addAll(candidateFields.keySet());
        final List<ManifestDifference> differences = new ArrayList<>();
        for (final String name : names) {
            final String baseValue = String.join(" | ", baseFields.getOrDefault(name, Set.of()));
            final String candidateValue = String.join(" | ", candidateFields.getOrDefault(name, Set.of()));
            // Transports and benchmarks that only one side measured are already reported through their rows.
            final boolean isComparable = (!baseValue.isEmpty() && !candidateValue.isEmpty())
                    || !(name.startsWith(ManifestFields.TRANSPORTS_PREFIX) || name.startsWith(JMH_PREFIX));
            if (isComparable && !baseValue.equals(candidateValue)) {
                differences.add(new ManifestDifference(name, baseValue, candidateValue));
            }
        }
        differences.sort(ManifestDifference.SETUP_FIRST);
        return differences;
    }

    private static Map<String, Set<String>> fields(final ComparisonSide side) {
        final Map<String, Set<String>> fields = new TreeMap<>();
        side.runs().stream()
                .filter(Run::hasManifest)
                .forEach(run -> ManifestFields.of(run.manifest())
                        .forEach((name, value) -> fields.computeIfAbsent(name, key -> new LinkedHashSet<>())
                                .add(value)));
        side.runs().stream()
                .filter(Run::hasManifest)
                .flatMap(run -> run.rows().stream())
                .forEach(row -> addIterationSettings(fields, row));
        return fields;
    }

    private static void addIterationSettings(final Map<String, Set<String>> fields, final Row row) {
        final String prefix = JMH_PREFIX + row.key().simpleName() + '.';
        row.successfulForks().stream()
                .flatMap(fork -> fork.result().stream())
                .forEach(result -> result.iterationSettings()
                        .forEach((name, value) -> fields.computeIfAbsent(prefix + name, key -> new TreeSet<>())
                                .add(value)));
    }
}
