package io.fizeau.bench.coordinator.sweep;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_FROM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_TIME;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.SuitePlanner;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.SweepStep;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The configuration of a rate sweep. A sweep searches for the maximum sustainable rate of each row by running steps. A
 * <i>step</i> is one measurement of an open loop at one offered rate. Immutable.
 *
 * @param rows one row per transport and message size, at the initial rate.
 * @param limits the response time SLOs; may be empty.
 * @param needs the labels of the required guarantees.
 * @param requiredRates the rates per second at which the user needs a decision.
 * @param precision the target relative width of the search interval.
 * @param rounds the number of forks per rate.
 * @param stepTime the measurement time of a fork, unless a percentile needs more samples.
 * @param confirmationTime the measurement time of each step that confirms a rate; zero without a limit on the tail or a required rate.
 * @param searchesWarm whether the steps of a row may share a client and a server.
 */
public record SweepPlan(
        SuitePlan rows,
        List<SloLimit> limits,
        double initialRatePerSecond,
        List<String> needs,
        List<Double> requiredRates,
        double precision,
        int rounds,
        Duration stepTime,
        Duration confirmationTime,
        boolean searchesWarm) {
    /** The number of forks that confirm a rate. */
    public static final int CONFIRMATION_FORKS = Verdict.MIN_ROUNDS;

    /** The backlog that builds while the congestion window opens must have time to drain. */
    private static final int STEP_ROUND_TRIPS = 50;

    /** The time of a warm step besides its lead-in and its measurement: its report, and the drain of an occasional overload. */
    private static final Duration WARM_STEP_OVERHEAD = Duration.ofMillis(750);

    /** Returns the configuration of a plan that {@link Plan#isSweep() is a sweep}. */
    public static SweepPlan of(final Plan plan) {
        final Experiment experiment = plan.experiment();
        final SuitePlan rows = (SuitePlan) plan.rows();
        final Duration linkTime = rows.rows().stream()
                .map(row -> experiment.path().ofRow(row.params()).roundTrip().multipliedBy(STEP_ROUND_TRIPS))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        final boolean followsLink =
                experiment.isDefault(SWEEP_TIME) && linkTime.compareTo(experiment.get(SWEEP_TIME)) > 0;
        final Duration stepTime = followsLink ? linkTime : experiment.get(SWEEP_TIME);
        final List<Double> requiredRates = experiment.get(ExperimentKeys.RATES).stream()
                .map(Arrivals::parseRate)
                .distinct()
                .sorted()
                .toList();
        final Duration confirmationTime =
                !requiredRates.isEmpty() || experiment.get(SLO).stream().anyMatch(SloLimit::isTail)
                        ? Collections.max(
                                List.of(stepTime, experiment.get(SWEEP_DURATION).dividedBy(CONFIRMATION_FORKS)))
                        : Duration.ZERO;
        return new SweepPlan(
                rows,
                experiment.get(SLO),
                Arrivals.parseRate(experiment.get(SWEEP_FROM)),
                experiment.get(ExperimentKeys.NEEDS),
                requiredRates,
                experiment.get(SWEEP_PRECISION),
                experiment.get(SWEEP_ROUNDS),
                stepTime,
                confirmationTime,
                searchesWarm(plan, rows));
    }

    /** A profiler or a packet capture covers a whole fork, and another build may not know the protocol. */
    private static boolean searchesWarm(final Plan plan, final SuitePlan rows) {
        final Experiment experiment = plan.experiment();
        return !experiment.get(ExperimentKeys.PCAP)
                && !rows.sendsRequests()
                && experiment.variants().stream()
                        .allMatch(variant -> variant.build().isEmpty())
                && rows.rows().stream()
                        .allMatch(row -> Suites.forPlanning(row.benchmark()).equals(TransportSuites.OPEN_LOOP)
                                && rows.fork(row).options().getProfilers().isEmpty());
    }

    /** Returns the unfinished rows in the order of their steps in a zero-based round. */
    List<PlannedRow> executionOrder(final List<PlannedRow> unfinished, final int round) {
        final Schedule remaining = rows.schedule().only(unfinished::contains).withRounds(1);
        return remaining.executionOrder(round).stream().flatMap(List::stream).toList();
    }

    /** Creates the rate search for one row. */
    RateSearch newSearch(final PlannedRow row) {
        final Duration maxTime = rows.timing(row)
                .atLeast(Collections.max(List.of(stepTime, confirmationTime)))
                .measuredTime();
        final RateSearch search = new RateSearch(
                initialRatePerSecond,
                SuitePlanner.maxRatePerSecond(maxTime),
                precision,
                rounds,
                isConfirmed() ? 0 : rounds);
        if (!requiredRates.isEmpty()) {
            search.expectLimitNear(requiredRates.getFirst());
        }
        return search;
    }

    /** Returns an a-priori estimate of the sweep's duration. */
    public Duration estimatedDuration() {
        return rows.rows().stream()
                .map(row -> new RowSweep(row, this).estimateRemainingTime())
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the expected duration of some of a row's forks and steps. Without a warm search, each step has a fork. */
    Duration estimate(
            final PlannedRow row,
            final int forks,
            final int steps,
            final Duration timeOfStep,
            final int confirmingSteps) {
        final ForkTiming timing = rows.timing(row);
        return rows.schedule()
                .forkTime(row)
                .minus(timing.measuredTime())
                .multipliedBy(searchesWarm ? forks : steps + confirmingSteps)
                .plus(stepEstimate(timing, timeOfStep).multipliedBy(steps))
                .plus(stepEstimate(timing, confirmationTime).multipliedBy(confirmingSteps));
    }

    private Duration stepEstimate(final ForkTiming timing, final Duration time) {
        final Duration measured = timing.atLeast(time).measuredTime();
        return searchesWarm ? measured.plus(SweepStep.leadIn(measured)).plus(WARM_STEP_OVERHEAD) : measured;
    }

    /** Returns the longest time that the rows measure if they are asked for the given one. */
    public Duration longest(final Duration time) {
        return rows.rows().stream()
                .map(row -> rows.timing(row).atLeast(time).measuredTime())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns whether longer forks confirm the result of each search. */
    public boolean isConfirmed() {
        return limits.stream().anyMatch(SloLimit::isTail);
    }
}
