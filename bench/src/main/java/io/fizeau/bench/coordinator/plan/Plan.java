package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.ROUNDS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TIME_LIMIT;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.engine.SequentialStop;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.SkippedTransport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A validated experiment, with everything that is decided before its first fork. Immutable.
 *
 * @param experiment the experiment, with the decisions that a repetition of it must not make differently.
 * @param checks the metrics and gates that decide the verdicts and the exit status.
 */
public record Plan(Experiment experiment, HostCapabilities host, RoundPolicy policy, RowPlan rows, RunChecks checks) {
    /** Returns whether a rate search chooses the forks, instead of the schedule. */
    public boolean isSweep() {
        return experiment.kind() == ExperimentKind.SWEEP;
    }

    /**
     * Returns the rows and their order. A sweep has no planned rounds, because their number depends on its results. The suites of a
     * preset's own table are separate answers, so the default run and a sequential one finish each before the next starts.
     */
    public Schedule schedule() {
        final Schedule schedule = rows.schedule();
        if (isSweep()) {
            return schedule.withRounds(0);
        }
        final Schedule stopping = policy.timeLimit().isPresent() ? schedule.sequential() : schedule;
        if (experiment.jar().isPresent()
                || seeksChangeOrPrecision()
                || rows.tuning().isPresent()
                || (policy.timeLimit().isEmpty() && !experiment.preset().name().equals(Presets.OVERVIEW))) {
            return stopping;
        }
        final List<String> suites =
                schedule.scenarios().stream().map(Plan::suite).distinct().toList();
        return stopping.inStages(scenario -> suites.indexOf(suite(scenario)));
    }

    /** Returns whether sliced medians and rates describe one state of the host. The model of a tuning counts the states as noise. */
    public boolean isByHostState() {
        return experiment.kind() == ExperimentKind.SUITES && rows.tuning().isEmpty() && !rows.sendsRequests();
    }

    /** Returns the rows that get another round for that. None does if the user has fixed the rounds, or they are too few for a verdict. */
    public Set<RowKey> rowsWithoutHostState(final Run run) {
        final boolean isFixed =
                experiment.has(ROUNDS) || experiment.perSuite().stream().anyMatch(suite -> suite.rounds() > 0);
        return isFixed || rows.schedule().rounds() < Verdict.MIN_ROUNDS ? Set.of() : HostStates.rowsWithoutState(run);
    }

    private static String suite(final PlannedScenario scenario) {
        return Suites.forPlanning(scenario.rows().getFirst().benchmark()).label();
    }

    /** Returns the names of the parameters that the user set with {@code -p} or {@code --arrivals}, as the rows spell them. */
    public List<String> selectedParams() {
        if (experiment.jar().isPresent()) {
            return Stream.concat(
                            experiment.jarArguments().paramNames().stream().map(JarRows::paramName),
                            rows.distinguishingParams().stream())
                    .distinct()
                    .sorted()
                    .toList();
        }
        final Set<String> names =
                new TreeSet<>(JmhArguments.params(experiment.jmh()).keySet());
        experiment
                .perSuite()
                .forEach(settings ->
                        names.addAll(JmhArguments.params(settings.jmh()).keySet()));
        names.addAll(JmhArguments.params(experiment.parametersAsJmh()).keySet());
        return List.copyOf(names);
    }

    /** Returns the benchmarks and transports that have no rows, as the manifest lists them. */
    public List<SkippedTransport> skipped() {
        return Stream.concat(
                        rows.skipped().entrySet().stream()
                                .map(entry -> new SkippedTransport(entry.getKey(), entry.getValue())),
                        rows.uncompared().entrySet().stream()
                                .map(entry -> new SkippedTransport(entry.getKey(), entry.getValue(), true)))
                .toList();
    }

    /** Returns the traffic with which the path to the server's host is probed; empty if the user has stated it, or there is no such host. */
    public Set<ProbeTraffic> probeTraffic() {
        return experiment.isRemote() && !experiment.has(PATH) ? ProbeTraffic.of(rows.transports()) : Set.of();
    }

    /** Returns where the server runs. */
    public ServerLocation server() {
        return new ServerLocation(experiment.get(SERVER), host.hostManifests());
    }

    /** Returns {@link #server()}, and the running servers that the specs name. */
    public Stream<ServerLocation> servers() {
        return Stream.concat(
                Stream.of(server()),
                rows.transports().stream()
                        .flatMap(transport -> transport.runningServer().stream())
                        .map(address -> new ServerLocation(address.text())));
    }

    /** Returns whether the time limit grows with the work. That of a preset's own table does not, because it promises a quick result. */
    public boolean hasGrowingTimeLimit() {
        return !experiment.has(TIME_LIMIT) && seeksChangeOrPrecision();
    }

    /** Returns the time up to which the run adds rounds, given that of its first rounds; zero if the rounds are fixed. */
    public Duration timeLimit(final Duration firstRounds) {
        return policy.timeLimit()
                .map(limit -> hasGrowingTimeLimit() ? SequentialStop.grownLimit(limit, firstRounds) : limit)
                .orElse(Duration.ZERO);
    }

    /** Creates the stopping state for one execution; empty if the rounds are fixed. */
    public Optional<SequentialStop> newSequentialStop() {
        return policy.timeLimit()
                .map(limit -> new SequentialStop(
                        new SequentialStoppingRule(experiment.get(PRECISION), checks), limit, hasGrowingTimeLimit()));
    }

    /** Returns whether the run looks for a change or a precision, and is not just a set of tables. */
    public boolean seeksChangeOrPrecision() {
        return !experiment.declaredVariants().isEmpty() || checks.failOnRegression() || experiment.has(PRECISION);
    }
}
