package io.fizeau.results.compare;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.ShortNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two runs, or several runs per side. Validates the inputs, determines the design and matches the rows.
 * Stateless.
 */
public final class RunComparisons {
    private static final String JMH_PREFIX = "jmh.";

    private RunComparisons() {}

    /**
     * Compares the candidate with the baseline.
     *
     * @param options the metrics and the equivalence margin.
     * @param isForced whether to compare despite different topologies, machines or parameter values.
     * @return the comparisons of all rows of either side, and an error for each row that could not be compared.
     * @throws ResultsException if a run is given twice, the topologies or machines differ and the comparison is not
     *     forced, or there is nothing to compare.
     */
    public static RunComparison of(
            final ComparisonSide base,
            final ComparisonSide candidate,
            final RunChecks options,
            final boolean isForced) {
        if (base.label().equals(candidate.label())) {
            final Path basePath = base.runs().get(0).location();
            final Path candidatePath = candidate.runs().get(0).location();
            final Map<Path, String> names = ShortNames.ofFiles(List.of(basePath, candidatePath));
            return compare(
                    new ComparisonSide(names.getOrDefault(basePath, base.label()), base.runs()),
                    new ComparisonSide(names.getOrDefault(candidatePath, candidate.label()), candidate.runs()),
                    options,
                    isForced);
        }
        return compare(base, candidate, options, isForced);
    }

    private static RunComparison compare(
            final ComparisonSide base,
            final ComparisonSide candidate,
            final RunChecks options,
            final boolean isForced) {
        final List<Run> runs =
                Stream.concat(base.runs().stream(), candidate.runs().stream()).toList();
        DuplicateRunDetector.check(runs);
        checkTopology(base, candidate, isForced);
        final List<String> errors = new ArrayList<>();
        runs.forEach(run -> run.problems().forEach(error -> errors.add(run.location() + ": " + error)));
        final ComparisonDesign design = design(base, candidate);
        if (design == ComparisonDesign.RUNS && !isForced) {
            checkMachine(base, candidate);
        }
        final RowMatcher matcher = new RowMatcher(base, candidate, isForced);
        errors.addAll(matcher.errors());
        final ComparisonMetricSelector metricSelector = new ComparisonMetricSelector(matcher.pairings(), options, true);
        final List<MetricComparison> comparisons = ComparisonEngine.compare(
                matcher.pairings(), design, ComparisonEngine.SIGNIFICANCE, metricSelector, true);
        errors.addAll(metricSelector.errors());
        if (comparisons.isEmpty()) {
            throw new ResultsException(
                    errors.isEmpty()
                            ? base.label() + " and " + candidate.label() + ": contain nothing that can be compared"
                            : errors.get(0));
        }
        // A user may have interrupted a run because of what it showed.
        final List<MetricComparison> reported =
                runs.stream().anyMatch(run -> run.manifest().lacksRounds())
                        ? comparisons.stream()
                                .map(comparison -> comparison.withVerdictOf(Optional.empty()))
                                .toList()
                        : comparisons;
        final List<ManifestDifference> differences = new ArrayList<>(JvmDifferences.of(matcher.pairings()));
        differences.addAll(differences(base, candidate));
        return new RunComparison(base, candidate, design, reported, differences, errors);
    }

    private static ComparisonDesign design(final ComparisonSide base, final ComparisonSide candidate) {
        return Math.min(base.runs().size(), candidate.runs().size()) >= Verdict.MIN_RUNS
                ? ComparisonDesign.RUNS
                : ComparisonDesign.RUN_CONFOUNDED;
    }

    private static void checkTopology(
            final ComparisonSide base, final ComparisonSide candidate, final boolean isForced) {
        final Set<String> baseTopologies = topologies(base);
        final Set<String> candidateTopologies = topologies(candidate);
        if (!isForced
                && !baseTopologies.isEmpty()
                && !candidateTopologies.isEmpty()
                && !baseTopologies.equals(candidateTopologies)) {
            throw new ResultsException("topology " + String.join(", ", baseTopologies) + " in " + base.label() + " and "
                    + String.join(", ", candidateTopologies) + " in " + candidate.label()
                    + ": the results are not comparable; --force compares them anyway");
        }
    }

    /** Rejects sides from different machines. With runs as samples, the machine would confound the comparison. */
    private static void checkMachine(final ComparisonSide base, final ComparisonSide candidate) {
        final Set<String> baseMachines = machines(base);
        final Set<String> candidateMachines = machines(candidate);
        if (!baseMachines.isEmpty() && !candidateMachines.isEmpty() && !baseMachines.equals(candidateMachines)) {
            throw new ResultsException("machine " + String.join(" | ", baseMachines) + " in " + base.label() + " and "
                    + String.join(" | ", candidateMachines) + " in " + candidate.label()
                    + ": the machines may cause the difference; --force compares them anyway");
        }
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
