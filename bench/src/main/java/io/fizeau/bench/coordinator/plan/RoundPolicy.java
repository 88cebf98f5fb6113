package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TIME_LIMIT;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.Preset;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How many rounds a run has, and how their forks share the machine. Immutable.
 *
 * @param rounds the number of rounds before the first interim analysis, or in total; 0 if the preset decides for each suite.
 * @param timeLimit the time for which a sequential run adds rounds; empty if their number is fixed.
 * @param isSliced whether the compared forks alternate in time slices where possible.
 */
public record RoundPolicy(int rounds, Optional<Duration> timeLimit, boolean isSliced) {
    /** Decides between fixed rounds and sequential stopping, and rejects the keys of the other. */
    static RoundPolicy of(final Experiment experiment, final RowCatalog catalog, final HostCapabilities host) {
        if (experiment.kind() == ExperimentKind.SWEEP) {
            return new RoundPolicy(1, Optional.empty(), false);
        }
        final PerLinkResolver links = new PerLinkResolver(experiment, host);
        final Preset preset = experiment.preset();
        final boolean hasRounds = experiment.has(ROUNDS)
                || experiment.perSuite().stream().map(links::resolve).anyMatch(settings -> settings.rounds() > 0);
        PRECISION.rejectIf(
                experiment.has(PRECISION) && hasRounds, "cannot be combined with --rounds: it chooses the rounds");

        final boolean isOpenEnded = !hasRounds
                && (experiment.has(PRECISION)
                        || experiment.has(TIME_LIMIT)
                        || !experiment.declaredVariants().isEmpty()
                        || preset.isSequential());
        final boolean isSliced = !experiment.get(NO_SLICES)
                && !needsUnslicedTail(experiment, catalog)
                && host.canStopProcesses().getAsBoolean();
        final boolean isLoneJar =
                experiment.kind() == ExperimentKind.JAR && experiment.variants().size() == 1;
        if (isOpenEnded && isLoneJar && !experiment.has(PRECISION) && !experiment.has(TIME_LIMIT)) {
            return new RoundPolicy(Verdict.MIN_ROUNDS, Optional.empty(), isSliced);
        }
        if (isOpenEnded && !experiment.isReplicated()) {
            final Duration timeLimit = experiment.has(TIME_LIMIT) ? experiment.get(TIME_LIMIT) : preset.timeLimit();
            return new RoundPolicy(Verdict.MIN_ROUNDS, Optional.of(timeLimit), isSliced);
        }
        TIME_LIMIT.rejectIf(experiment.has(TIME_LIMIT), "cannot be combined with --rounds or --slurm");
        return new RoundPolicy(isOpenEnded ? preset.rounds() : experiment.get(ROUNDS), Optional.empty(), isSliced);
    }

    /** Returns whether a selected percentile would get no verdict in time slices. */
    private static boolean needsUnslicedTail(final Experiment experiment, final RowCatalog catalog) {
        final List<PlannedVariant> variants = experiment.variants();
        final boolean isOneTransport = variants.get(0).isNamed()
                && variants.stream().map(catalog::client).distinct().count() == 1;
        return experiment.get(SLO).stream().anyMatch(limit -> limit.percentile() > Percentile.MAX_SLICED_PERCENT)
                || experiment.get(METRIC).stream()
                        .mapToDouble(Metrics::percentOf)
                        .anyMatch(percent -> isOneTransport
                                ? percent > Percentile.MAX_SLICED_PERCENT
                                : percent >= Percentile.MAX_SLICED_PERCENT);
    }
}
