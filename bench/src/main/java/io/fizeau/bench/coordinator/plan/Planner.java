package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.BASELINE;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NEEDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRESET;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.STRICT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_TIME;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.THRESHOLD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plans every kind of experiment. Only the selection of the rows differs between them. Stateless. */
public final class Planner {
    private Planner() {}

    /**
     * Returns the plan, which depends only on the arguments.
     *
     * @param experiment passes {@link ExperimentValidation}, and has variants in place of {@code against}.
     * @throws ExperimentException or {@link TransportException} if it cannot be measured, or a key would have no effect.
     */
    public static Plan plan(final Experiment experiment, final RowCatalog catalog, final HostCapabilities host) {
        final RoundPolicy requested = RoundPolicy.of(experiment, catalog, host);
        final RowPlan rows = catalog.plan(experiment, requested, host);
        final RoundPolicy policy = rows.tuning().isPresent()
                ? new RoundPolicy(requested.rounds(), Optional.empty(), requested.isSliced())
                : requested;
        return new Plan(
                withDecisions(PerLinkResolver.resolveAll(experiment, host), policy, rows),
                host,
                policy,
                rows,
                checks(experiment, rows));
    }

    private static RunChecks checks(final Experiment experiment, final RowPlan rows) {
        // The rows of a single jar are compared with each other, as effects.
        for (final ExperimentKey<?> key : experiment.jar().isPresent()
                ? List.of(PRECISION, FAIL_ON_REGRESSION)
                : List.of(PRECISION, FAIL_ON_REGRESSION, BASELINE, METRIC, THRESHOLD)) {
            key.rejectIf(
                    !experiment.isDefault(key) && !rows.hasComparison(),
                    "needs something to compare: select two transports or URLs, or use --against or variants");
        }
        if (experiment.get(WHY)) {
            requireSuite(WHY, rows, SuiteDescriptor::diagnosed);
        }
        for (final ExperimentKey<?> key : List.of(SLO, NEEDS)) {
            if (experiment.kind() == ExperimentKind.SUITES && !experiment.isDefault(key)) {
                requireSuite(key, rows, SuiteDescriptor::messageLatency);
            }
        }
        checkNeeds(experiment, rows);
        for (final String id : experiment.get(METRIC)) {
            METRIC.rejectIf(
                    !rows.comparableMetrics().contains(id),
                    id + " is not one of " + String.join(", ", rows.comparableMetrics()));
        }
        final List<String> errors = experiment
                .get(THRESHOLD)
                .errors(rows.schedule().rows().stream()
                        .map(PlannedRow::benchmark)
                        .toList());
        if (!errors.isEmpty()) {
            throw new ExperimentException(THRESHOLD.name(), errors.get(0));
        }
        if (experiment.get(FAIL_ON_REGRESSION)) {
            if (rows.schedule().rows().stream().anyMatch(row -> row.rounds() < Verdict.MIN_ROUNDS)) {
                throw new ExperimentException(
                        ROUNDS.name(),
                        "--fail-on-regression needs at least " + Verdict.MIN_ROUNDS
                                + " rounds for a verdict: raise --rounds, or use --fail-on-regression=false");
            }
        }
        return new RunChecks(
                experiment.get(METRIC),
                experiment.get(THRESHOLD),
                experiment.get(FAIL_ON_REGRESSION),
                experiment.get(STRICT));
    }

    private static void checkNeeds(final Experiment experiment, final RowPlan rows) {
        final List<String> declared = Stream.of(Guarantee.values())
                .filter(guarantee -> rows.transports().stream()
                        .anyMatch(transport -> transport.guarantees().has(guarantee)))
                .map(Guarantee::label)
                .toList();
        for (final String need : experiment.get(NEEDS)) {
            NEEDS.rejectIf(
                    !declared.contains(need),
                    need + " is not a guarantee of any selected transport; they have: " + String.join(", ", declared));
        }
    }

    private static void requireSuite(
            final ExperimentKey<?> key, final RowPlan rows, final Predicate<SuiteDescriptor> supportsKey) {
        key.rejectIf(
                rows.schedule().rows().stream()
                        .map(row -> Suites.forPlanning(row.benchmark()).descriptor())
                        .noneMatch(supportsKey),
                "needs one of the suites "
                        + String.join(", ", Suites.labels(suite -> supportsKey.test(suite.descriptor()))));
    }

    private static Experiment withDecisions(final Experiment experiment, final RoundPolicy policy, final RowPlan rows) {
        // The rows may depend on the emulator.
        Experiment decided =
                rows.link().map(link -> experiment.with(LINK, link.name())).orElse(experiment);
        if (experiment.kind() == ExperimentKind.SUITES) {
            decided = decided.with(PRESET, Optional.of(experiment.selectedPreset()));
            // A Slurm part does not know of its job, and would stop sequentially unless its rounds are fixed.
            if (experiment.isReplicated() && policy.rounds() > 0) {
                decided = decided.with(ROUNDS, policy.rounds());
            }
        } else if (experiment.kind() == ExperimentKind.SWEEP) {
            decided = new SweepRequest(experiment).withSearchSettings(decided);
            for (final ExperimentKey<?> key : List.of(SWEEP_PRECISION, SWEEP_ROUNDS, SWEEP_TIME)) {
                decided = pinned(decided, key);
            }
        }
        return decided;
    }

    private static <T> Experiment pinned(final Experiment experiment, final ExperimentKey<T> key) {
        return experiment.with(key, experiment.get(key));
    }
}
