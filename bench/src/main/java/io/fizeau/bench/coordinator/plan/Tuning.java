package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SpecOptions;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.suite.DefaultBaseline;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The two schedules of a run that tunes options. Only the screening shows which combinations the confirmation needs, so all of
 * them are planned. Immutable.
 *
 * @param all the rows of both, with each combination as a possible finalist.
 * @param baselines the spec with the defaults of the tuned options, for the spec of each other combination.
 */
public record Tuning(Schedule all, Map<String, String> baselines) {
    private static final List<ExperimentKey<?>> CONFLICTING_KEYS = List.of(
            ExperimentKeys.PRECISION,
            ExperimentKeys.TIME_LIMIT,
            ExperimentKeys.BASELINE,
            ExperimentKeys.FAIL_ON_REGRESSION,
            ExperimentKeys.WHY,
            ExperimentKeys.FLAMEGRAPH);

    /**
     * Divides the rows of each benchmark with combinations into the two stages. Returns the rows as they are if something else is
     * compared: variants, the rates of a sweep, the parts of a Slurm job, or what a suite adds to each transport.
     *
     * @throws ExperimentException if a key cannot be combined with a tuning.
     */
    static List<PlannedRow> stage(final Experiment experiment, final List<PlannedRow> rows, final OptionGrid grid) {
        final Set<String> benchmarks = rows.stream()
                .filter(grid::isCombination)
                .map(PlannedRow::benchmark)
                .filter(benchmark ->
                        comparesTransports(Suites.forPlanning(benchmark).descriptor()))
                .collect(Collectors.toSet());
        if (benchmarks.isEmpty()
                || experiment.kind() != ExperimentKind.SUITES
                || !experiment.declaredVariants().isEmpty()
                || experiment.isReplicated()) {
            return rows;
        }
        CONFLICTING_KEYS.forEach(
                key -> key.rejectIf(
                        !experiment.isDefault(key),
                        "cannot be combined with a list of a transport's option in -p: tune first, then use it with the best spec"));
        final List<PlannedRow> staged = new ArrayList<>();
        final List<PlannedRow> screening = new ArrayList<>();
        for (final PlannedRow row : rows) {
            // The screening has already taken its part of the preset's rounds.
            final int remainingRounds = experiment.has(ExperimentKeys.ROUNDS)
                    ? row.rounds()
                    : Math.min(row.rounds(), Math.max(Verdict.MIN_ROUNDS, 2 * row.rounds() / 3));
            staged.add(
                    benchmarks.contains(row.benchmark())
                            ? inStage(row, TuningStage.CONFIRMATION, remainingRounds)
                            : row);
            if (benchmarks.contains(row.benchmark()) && grid.isCombination(row)) {
                final int rounds = experiment.has(ExperimentKeys.ROUNDS) ? row.rounds() : 1;
                screening.add(inStage(row, TuningStage.SCREENING, rounds));
            }
        }
        staged.addAll(screening);
        return staged;
    }

    private static boolean comparesTransports(final SuiteDescriptor suite) {
        return suite.comparedParameter().equals(Params.TRANSPORT) && suite.defaultBaseline() == DefaultBaseline.FIRST;
    }

    private static PlannedRow inStage(final PlannedRow row, final TuningStage stage, final int rounds) {
        final String label = row.scenarioLabel() + ", " + stage.label();
        return new PlannedRow(row.benchmark(), stage.applyTo(row.params()), row.name(), label, rounds);
    }

    /** Returns the tuning of a schedule; empty if it has no screening. */
    static Optional<Tuning> of(final Schedule schedule, final OptionGrid grid) {
        return Optional.of(new Tuning(schedule, grid.baselines()))
                .filter(tuning -> schedule.rows().stream().anyMatch(Tuning::isScreened));
    }

    private static boolean isScreened(final PlannedRow row) {
        return TuningStage.SCREENING.includes(row.params());
    }

    private boolean isCandidate(final PlannedRow row) {
        return baselines.containsKey(TransportRows.transport(row));
    }

    private static RowKey asFinalist(final String benchmark, final Map<String, String> params) {
        return new RowKey(benchmark, TuningStage.CONFIRMATION.applyTo(params));
    }

    /** Returns the schedule of all combinations. */
    public Schedule screening() {
        return all.only(Tuning::isScreened);
    }

    /** Returns the rows that are measured whatever the screening shows. */
    Schedule certain() {
        return all.only(isCertainOr(Set.of()));
    }

    /** Returns the schedule of the finalists of a finished screening, and of all rows that were not screened. */
    public Schedule confirmation(final Run screened) {
        return confirmation(ParameterGrid.allOf(RunEvaluation.interim(screened)).stream()
                .flatMap(grid -> grid.finalists().stream()));
    }

    /** Returns a confirmation of the expected size, for estimates. */
    public Schedule typicalConfirmation() {
        return confirmation(screening().scenarios().stream()
                .flatMap(scenario -> scenario.rows().stream()
                        .filter(this::isCandidate)
                        .collect(Collectors.groupingBy(row ->
                                SpecOptions.parse(TransportRows.transport(row)).shape()))
                        .values()
                        .stream())
                .flatMap(rows -> rows.stream().limit(typicalFinalistCount(rows)))
                .map(row -> new RowKey(row.benchmark(), row.params())));
    }

    private static int typicalFinalistCount(final List<PlannedRow> combinations) {
        return ParameterGrid.typicalFinalistCount(combinations.stream()
                .flatMap(row -> SpecOptions.parse(TransportRows.transport(row)).values().entrySet().stream())
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())))
                .values()
                .stream()
                .mapToInt(Set::size));
    }

    private Schedule confirmation(final Stream<RowKey> best) {
        final Set<RowKey> finalists =
                best.map(key -> asFinalist(key.benchmark(), key.params())).collect(Collectors.toSet());
        return all.only(isCertainOr(finalists).and(row -> !isScreened(row))).inStages(_ -> 1);
    }

    private Predicate<PlannedRow> isCertainOr(final Set<RowKey> finalists) {
        final Set<RowKey> excluded = screening().rows().stream()
                .filter(this::isCandidate)
                .map(row -> asFinalist(row.benchmark(), row.params()))
                .filter(key -> !finalists.contains(key))
                .collect(Collectors.toSet());
        return row -> !excluded.contains(new RowKey(row.benchmark(), row.params()));
    }
}
