package io.fizeau.results.compare;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.RunName;
import io.fizeau.results.run.RunNames;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.run.Thresholds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The two kinds of comparison that several runs allow: the paired ratios within each run, which are those of {@link
 * RunEvaluation}, and the absolute values of each further side against those of the first. Bonferroni's correction divides the
 * significance level among the sides that get a test. Immutable.
 */
public final class MultiRunEvaluation {
    private final RunChecks checks;
    private final List<NamedRun> runs = new ArrayList<>();
    private final List<ComparisonSide> sides = new ArrayList<>();
    private final List<RunComparison> sideComparisons;
    private final Map<String, Set<String>> conditions;
    /** For each side, the key that each compared row has in the first side. */
    private final Map<String, Map<RowKey, RowKey>> baseKeys = new HashMap<>();

    private final List<String> runsWithoutBaseline = new ArrayList<>();

    private MultiRunEvaluation(
            final List<Run> allRuns,
            final List<RunName> names,
            final String baseline,
            final RunChecks checks,
            final boolean isForced) {
        this.checks = checks;
        conditions = RowMatcher.conditions(allRuns);
        final List<String> metrics = checks.metrics().isEmpty() ? sharedMetrics(allRuns) : checks.metrics();
        final Map<String, List<Integer>> indexesBySide = IntStream.range(0, allRuns.size())
                .boxed()
                .collect(Collectors.groupingBy(i -> names.get(i).side(), LinkedHashMap::new, Collectors.toList()));
        indexesBySide.forEach((side, indexes) -> {
            sides.add(
                    new ComparisonSide(side, indexes.stream().map(allRuns::get).toList()));
            for (final int index : indexes) {
                final Run run = allRuns.get(index);
                final String name = names.get(index).run();
                runs.add(ResultsException.isolate(
                        run.location(), () -> new NamedRun(name, side, evaluate(run, name, baseline, metrics))));
            }
        });
        if (runsWithoutBaseline.size() == runs.size()) {
            ScenarioGrouper.group(allRuns.get(0), baseline); // throws, and lists the known names
        }
        final ComparisonSide base = sides.get(0);
        final List<ComparisonSide> candidates = sides.subList(1, sides.size());
        final long testedCount = candidates.stream()
                .filter(candidate -> RunComparisons.design(base, candidate) == ComparisonDesign.RUNS)
                .count();
        final double significance = ComparisonEngine.SIGNIFICANCE / Math.max(1, testedCount);
        final IdentityHashMap<Run, RunEvaluation> evaluations = new IdentityHashMap<>();
        runs.forEach(named -> evaluations.put(named.evaluation().run(), named.evaluation()));
        sideComparisons = candidates.stream()
                .map(candidate ->
                        RunComparisons.of(base, candidate, conditions, evaluations, checks, isForced, significance))
                .toList();
        for (final RunComparison comparison : sideComparisons) {
            baseKeys.put(
                    comparison.candidate().label(),
                    comparison.comparisons().stream()
                            .collect(Collectors.toMap(
                                    MetricComparison::row, MetricComparison::baseline, (first, other) -> first)));
        }
    }

    /**
     * Compares runs.
     *
     * @param runs each run with the name that the user gave it, or an empty one. Runs of one name form a side.
     * @param baseline the row with which the others are compared within each run that has it; empty for each run's own.
     * @param checks the metrics and the threshold. The gate applies only between the sides.
     * @param isForced whether to compare sides despite different topologies, machines or parameter values.
     * @throws ResultsException if a run is given twice, no run has the baseline, or the gate cannot apply.
     */
    public static MultiRunEvaluation of(
            final List<Map.Entry<String, Run>> runs,
            final String baseline,
            final RunChecks checks,
            final boolean isForced) {
        final List<Run> allRuns = runs.stream().map(Map.Entry::getValue).toList();
        DuplicateRunDetector.check(allRuns);
        final List<RunName> names = RunNames.of(
                runs.stream()
                        .map(run -> new RunArgument(run.getKey(), run.getValue().location()))
                        .toList(),
                allRuns.stream().map(Run::manifest).toList());
        RunEvaluation.requireMatchingThresholds(checks, allRuns);
        if (checks.failOnRegression()) {
            if (allRuns.stream().anyMatch(run -> run.manifest().sweep().isPresent())) {
                throw new ResultsException(
                        "--fail-on-regression does not apply to a sweep, whose sustainable rate has no confidence interval: gate on 'fizeau run --suites openloop,throughput'");
            }
            if (names.stream().map(RunName::side).distinct().count() < 2) {
                throw new ResultsException("--fail-on-regression needs two sides, but all runs have the name "
                        + names.get(0).side());
            }
        }
        return new MultiRunEvaluation(allRuns, names, baseline, checks, isForced);
    }

    /** Returns the metrics that all runs selected. If they disagree, the primary metrics are the common ground. */
    private static List<String> sharedMetrics(final List<Run> runs) {
        final List<List<String>> selections = runs.stream()
                .map(run -> run.manifest().comparison().checks().metrics())
                .distinct()
                .toList();
        return selections.size() == 1 ? selections.get(0) : List.of();
    }

    private RunEvaluation evaluate(
            final Run run, final String name, final String baseline, final List<String> metrics) {
        final RunChecks own = run.manifest().comparison().checks();
        final boolean hasMargin = !checks.thresholds().equals(Thresholds.DEFAULT) && !checks.failOnRegression();
        final boolean hasBaseline = baseline.isEmpty() || ScenarioGrouper.hasBaseline(run, baseline);
        if (!hasBaseline) {
            runsWithoutBaseline.add(name);
        }
        return RunEvaluation.withAvailableMetrics(
                run,
                hasBaseline ? baseline : "",
                new RunChecks(
                        metrics, hasMargin ? checks.thresholds() : own.thresholds(), own.failOnRegression(), false));
    }

    /** Returns the runs, side by side in the order of {@link #sides}. */
    public List<NamedRun> runs() {
        return List.copyOf(runs);
    }

    /** Returns the runs of one side. */
    public List<NamedRun> runs(final ComparisonSide side) {
        return runs.stream().filter(run -> run.side().equals(side.label())).toList();
    }

    /** Returns the sides. The first is the baseline of the others. */
    public List<ComparisonSide> sides() {
        return List.copyOf(sides);
    }

    /** Returns the comparison of each further side with the first. */
    public List<RunComparison> sideComparisons() {
        return sideComparisons;
    }

    /** Returns the options of the comparisons between sides. */
    public RunChecks checks() {
        return checks;
    }

    /** Returns the names of the runs that keep their own baseline, because they lack the selected one. */
    public List<String> runsWithoutBaseline() {
        return List.copyOf(runsWithoutBaseline);
    }

    /** Returns a key that is equal for the rows that match across runs. It is also their {@link MetricComparison#baseline}. */
    public RowKey key(final NamedRun run, final Row row) {
        final RowKey key = RowMatcher.key(row, conditions);
        return baseKeys.getOrDefault(run.side(), Map.of()).getOrDefault(key, key);
    }

    /** Returns the reasons why values of the sides were not compared, unless they are {@linkplain #errors errors}. */
    public List<String> refusals() {
        return checks.failOnRegression() ? List.of() : allRefusals().toList();
    }

    private Stream<String> allRefusals() {
        return sideComparisons.stream()
                .flatMap(comparison -> comparison.refusals().stream())
                .distinct();
    }

    /** Returns one error for each input that could not be read or compared. A gate needs all rows to be compared. */
    public List<String> errors() {
        final List<String> errors = new ArrayList<>();
        for (final NamedRun run : runs) {
            run.run().problems().forEach(problem -> errors.add(run.run().location() + ": " + problem));
        }
        if (checks.failOnRegression()) {
            allRefusals().forEach(errors::add);
        }
        sideComparisons.forEach(comparison -> errors.addAll(comparison.errors()));
        final boolean comparesSides = sideComparisons.stream()
                .anyMatch(comparison -> !comparison.comparisons().isEmpty());
        if (errors.isEmpty()
                && !comparesSides
                && runs.stream()
                        .noneMatch(run -> run.evaluation().metricErrors().isEmpty())) {
            errors.addAll(runs.get(0).evaluation().metricErrors());
        }
        return errors.stream().distinct().toList();
    }

    /** Returns the regression gate, which checks each further side against the first. */
    public RegressionGate gate() {
        final RegressionGate gate = new RegressionGate();
        for (final RunComparison comparison : sideComparisons) {
            final String prefix = sides.size() > 2 ? comparison.candidate().label() + ": " : "";
            final RowNames names = new RowNames(
                    comparison.comparisons().stream()
                            .map(MetricComparison::row)
                            .distinct()
                            .toList(),
                    SpecLabels.of(runs.get(0).run().manifest()));
            if (comparison.design() == ComparisonDesign.RUN_CONFOUNDED) {
                gate.addDoubt("a verdict needs at least " + Verdict.MIN_RUNS + " runs per side");
            } else {
                comparison.comparisons().forEach(each -> gate.add(prefix + names.shortName(each.row()), each));
            }
        }
        Stream.concat(errors().stream(), allRefusals()).forEach(gate::addDoubt);
        for (final NamedRun run : runs) {
            if (run.run().manifest().lacksRounds()) {
                gate.addDoubt(run.name() + " is incomplete");
            }
            final boolean isCandidate = !run.side().equals(sides.get(0).label());
            for (final Row row : run.run().rows()) {
                gate.addRow(
                        row.key() + " in " + run.name(),
                        row,
                        isCandidate && run.run().isIntact());
            }
        }
        return gate;
    }
}
