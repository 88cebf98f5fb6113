package io.fizeau.results.run;

import io.fizeau.results.stats.Summary;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Decides which {@link HostState} the medians and rates of each scenario describe. The choice depends only on the probes of the
 * core-to-core latency, and never on a result. Each benchmark has its own, so that a finished table stays as it is. Stateless.
 */
public final class HostStates {
    /** The factor from which two latencies are different states of the host. */
    public static final double MIN_RATIO = 2;

    /** A rarer state hardly affects a result, and may be an error of the probe. */
    private static final double MIN_FRACTION_OF_SAMPLES = 0.05;

    /** A fork has a value in a state that lasted for this fraction of its slices. */
    private static final double MIN_FRACTION_OF_FORK = 0.25;

    /** A scenario that has no state after so many rounds keeps its mixed values. */
    private static final int MAX_ROUNDS = 7;

    private HostStates() {}

    /** Returns the rows with the states of their scenarios. A gate pools all rounds, so its rows describe none of them. */
    static List<Row> assign(final List<Row> rows, final Manifest manifest) {
        final Map<RowKey, Row> assigned = new HashMap<>();
        for (final List<List<Row>> scenarios : probedScenarios(rows, manifest).stream()
                .collect(Collectors.groupingBy(
                        scenario -> List.of(scenario.getFirst().key().benchmark(), cpus(scenario.getFirst()))))
                .values()) {
            final List<HostState> candidates = candidates(scenarios.stream()
                    .flatMap(List::stream)
                    .flatMapToDouble(HostStates::latenciesNs)
                    .sorted()
                    .toArray());
            for (final List<Row> scenario : scenarios) {
                final List<HostState> states = candidates.stream()
                        .flatMap(state -> inScenario(state, scenario).stream())
                        .toList();
                final Optional<HostState> described =
                        states.stream().findFirst().filter(_ -> !isGate(manifest));
                scenario.forEach(row -> assigned.put(
                        row.key(), new Row(row.key(), row.forks(), row.suite(), row.path(), states, described)));
            }
        }
        return rows.stream().map(row -> assigned.getOrDefault(row.key(), row)).toList();
    }

    /** Returns the rows whose scenario needs another round, because no state has enough yet. */
    public static Set<RowKey> rowsWithoutState(final Run run) {
        return probedScenarios(run.rows(), run.manifest()).stream()
                .filter(_ -> !isGate(run.manifest()))
                .filter(scenario -> scenario.stream()
                        .allMatch(row -> row.states().isEmpty() && row.forks().size() < MAX_ROUNDS))
                .flatMap(List::stream)
                .map(Row::key)
                .collect(Collectors.toSet());
    }

    /** Returns the state of most slices of one fork, without rounds; empty if it has no probes. */
    public static Optional<HostState> usualState(final ForkResult fork) {
        return Optional.of(latenciesNs(fork).sorted().toArray())
                .filter(sortedNs -> sortedNs.length > 0)
                .map(sortedNs -> candidates(sortedNs).getFirst());
    }

    private static boolean isGate(final Manifest manifest) {
        return manifest.comparison().checks().failOnRegression();
    }

    /** Returns the rows with a result of each scenario whose slices all have probes. */
    private static List<List<Row>> probedScenarios(final List<Row> rows, final Manifest manifest) {
        if (!manifest.comparison().byHostState()) {
            return List.of();
        }
        final Map<RowKey, Row> rowsByKey = rows.stream()
                .filter(row -> !row.successfulForks().isEmpty())
                .collect(Collectors.toMap(Row::key, row -> row));
        return manifest.scenarios().stream()
                .map(scenario -> scenario.rows().stream()
                        .map(rowsByKey::get)
                        .filter(Objects::nonNull)
                        .toList())
                .filter(scenario -> !scenario.isEmpty()
                        && scenario.stream()
                                .allMatch(row -> latenciesNs(row).findAny().isPresent())
                        && scenario.stream().map(HostStates::cpus).distinct().count() == 1)
                .toList();
    }

    /** Returns the CPUs of client and server. Another pair is the user's choice, and no other state. */
    public static List<String> cpus(final Row row) {
        return Stream.of(Notes.CPU.client(), Notes.CPU.server())
                .map(row.successfulForks().getFirst()::note)
                .toList();
    }

    private static DoubleStream latenciesNs(final Row row) {
        return row.successfulForks().stream().flatMapToDouble(HostStates::latenciesNs);
    }

    private static DoubleStream latenciesNs(final ForkResult fork) {
        return Arrays.stream(Slices.values(fork, Slices.CORE_TO_CORE)).filter(latencyNs -> latencyNs > 0);
    }

    /** Returns the states without their rounds, the more frequent one first. */
    private static List<HostState> candidates(final double[] sortedNs) {
        final OptionalDouble boundary = boundaryNs(sortedNs);
        if (boundary.isEmpty()) {
            return List.of(state(sortedNs, 0, Double.POSITIVE_INFINITY));
        }
        return Stream.of(
                        state(sortedNs, boundary.getAsDouble(), Double.POSITIVE_INFINITY),
                        state(sortedNs, 0, boundary.getAsDouble()))
                .sorted(Comparator.comparingInt(state -> -within(sortedNs, state.minNs(), state.maxNs()).length))
                .toList();
    }

    /** Returns the latency that separates two states; empty if there was only one. It needs at least one sample. */
    public static OptionalDouble boundaryNs(final double[] sortedNs) {
        final int rareCount = (int) (MIN_FRACTION_OF_SAMPLES * sortedNs.length);
        final double lowNs = sortedNs[rareCount];
        final double highNs = sortedNs[sortedNs.length - 1 - rareCount];
        final double boundaryNs = Math.sqrt(lowNs * highNs);
        return highNs >= MIN_RATIO * lowNs
                        && state(sortedNs, boundaryNs, Double.POSITIVE_INFINITY).latencyNs()
                                >= MIN_RATIO * state(sortedNs, 0, boundaryNs).latencyNs()
                ? OptionalDouble.of(boundaryNs)
                : OptionalDouble.empty();
    }

    private static HostState state(final double[] samplesNs, final double minNs, final double maxNs) {
        return new HostState(
                minNs, maxNs, Summary.of(within(samplesNs, minNs, maxNs)).median(), Set.of());
    }

    private static double[] within(final double[] samplesNs, final double minNs, final double maxNs) {
        return Arrays.stream(samplesNs).filter(ns -> ns > minNs && ns <= maxNs).toArray();
    }

    /** Returns a state with its rounds; empty if they are too few, or a row has none of them. */
    private static Optional<HostState> inScenario(final HostState state, final List<Row> scenario) {
        final Map<Integer, Boolean> isShared = scenario.stream()
                .flatMap(row -> row.successfulForks().stream())
                .collect(Collectors.toMap(
                        fork -> fork.entry().round(),
                        fork -> state.isOnlyState()
                                || state.slices(fork).length >= MIN_FRACTION_OF_FORK * fork.iterationCount(),
                        Boolean::logicalAnd));
        final Set<Integer> rounds = isShared.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        final boolean hasEveryRow = scenario.stream()
                .allMatch(row -> row.successfulForks().stream()
                        .anyMatch(fork -> rounds.contains(fork.entry().round())));
        return hasEveryRow && rounds.size() >= HostState.MIN_ROUNDS
                ? Optional.of(new HostState(state.minNs(), state.maxNs(), state.latencyNs(), rounds))
                : Optional.empty();
    }
}
