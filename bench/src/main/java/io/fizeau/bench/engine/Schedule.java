package io.fizeau.bench.engine;

import io.fizeau.core.random.SplitMix64;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The forks that the engine runs, and their order. Immutable.
 *
 * @param rounds the number of rounds, which sequential stopping may raise.
 * @param isSequential whether a scenario has a fork in every round until it stops. Otherwise its own rounds are spread over all.
 * @param seed determines the order of the forks and of their slices.
 * @param forkTimes the estimated duration of a fork of each row, including its start-up.
 */
public record Schedule(
        List<PlannedScenario> scenarios,
        int rounds,
        boolean isSequential,
        long seed,
        Map<PlannedRow, Duration> forkTimes) {
    /** The increment of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** The typical cost of a row's control on a shared host, in forks: one lone fork, and one repetition of both kinds. */
    public static final int CONTROL_FORKS = 3;

    /** Copies the collections. */
    public Schedule {
        scenarios = List.copyOf(scenarios);
        forkTimes = Map.copyOf(forkTimes);
    }

    /** Returns a schedule with as many fixed rounds as its scenarios need. */
    public static Schedule of(
            final List<PlannedScenario> scenarios, final long seed, final Map<PlannedRow, Duration> forkTimes) {
        return new Schedule(
                scenarios,
                scenarios.stream().mapToInt(PlannedScenario::rounds).max().orElse(0),
                false,
                seed,
                forkTimes);
    }

    /** Returns the rows of all scenarios. */
    public List<PlannedRow> rows() {
        return scenarios.stream().flatMap(scenario -> scenario.rows().stream()).toList();
    }

    /** Returns the scenario of a row. */
    public PlannedScenario scenario(final PlannedRow row) {
        return scenarios.stream()
                .filter(scenario -> scenario.rows().contains(row))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the rows whose slices need a control. */
    public Set<PlannedRow> controlledRows() {
        return scenarios.stream()
                .flatMap(scenario -> scenario.controlledRows().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the schedule of some rows, with as many fixed rounds as they need. */
    public Schedule only(final Predicate<PlannedRow> isIncluded) {
        return of(
                scenarios.stream()
                        .map(scenario -> scenario.only(isIncluded))
                        .filter(scenario -> !scenario.rows().isEmpty())
                        .toList(),
                seed,
                forkTimes);
    }

    /** Returns a copy with another number of rounds. */
    public Schedule withRounds(final int newRounds) {
        return new Schedule(scenarios, newRounds, isSequential, seed, forkTimes);
    }

    /** Returns a copy for sequential stopping. */
    public Schedule sequential() {
        return new Schedule(scenarios, rounds, true, seed, forkTimes);
    }

    /** Returns a copy in which each scenario has the given stage. */
    public Schedule inStages(final ToIntFunction<PlannedScenario> stage) {
        return new Schedule(
                scenarios.stream()
                        .map(scenario -> scenario.inStage(stage.applyAsInt(scenario)))
                        .toList(),
                rounds,
                isSequential,
                seed,
                forkTimes);
    }

    /** Returns the rows of each stage, in the order in which they run. */
    List<List<PlannedRow>> stages() {
        final Map<Integer, List<PlannedRow>> stages = new TreeMap<>();
        scenarios.forEach(scenario ->
                stages.computeIfAbsent(scenario.stage(), _ -> new ArrayList<>()).addAll(scenario.rows()));
        return List.copyOf(stages.values());
    }

    /** Returns the number of forks in all planned rounds. */
    public int forkCount() {
        return rows().stream().mapToInt(this::forkCount).sum();
    }

    /** Returns the number of forks of a row in its planned rounds. */
    public int forkCount(final PlannedRow row) {
        return Math.min(row.rounds(), rounds);
    }

    /** Returns the number of forks that a row can have from one zero-based round up to another, which is excluded. */
    int forkCount(final PlannedRow row, final int fromRound, final int toRound) {
        return forksBefore(forkCount(row), toRound) - forksBefore(forkCount(row), fromRound);
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimatedDuration() {
        return estimatedDuration(this::forkTime);
    }

    /** Returns the duration of all forks, given that of one fork of each row. */
    public Duration estimatedDuration(final Function<PlannedRow, Duration> forkTime) {
        final Set<PlannedRow> controlledRows = controlledRows();
        return rows().stream()
                .map(row -> forkTime.apply(row)
                        .multipliedBy((long) forkCount(row) + (controlledRows.contains(row) ? CONTROL_FORKS : 0)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the estimated duration of a fork of a row; zero if it has no estimate. */
    public Duration forkTime(final PlannedRow row) {
        return forkTimes.getOrDefault(row, Duration.ZERO);
    }

    /**
     * Returns the scenarios of a round in execution order, which depends only on the seed and the round. Scenarios are
     * shuffled. The rows of a scenario are rotated, so that each of its n rows occupies every position once in n
     * rounds.
     *
     * @param round the zero-based round index; may exceed {@link #rounds()} in a sequential run.
     */
    public List<List<PlannedRow>> executionOrder(final int round) {
        final List<List<PlannedRow>> orderedScenarios = new ArrayList<>();
        long scenarioSeed = SplitMix64.mix(seed);
        for (final PlannedScenario scenario : scenarios) {
            final List<PlannedRow> scenarioRows = scenario.rows();
            final int scenarioRounds = scenario.rounds();
            scenarioSeed = SplitMix64.mix(scenarioSeed + GOLDEN_GAMMA);
            if (forksBefore(scenarioRounds, round + 1) > forksBefore(scenarioRounds, round)) {
                final int forkIndex = forksBefore(scenarioRounds, round);
                final List<PlannedRow> rotated = new ArrayList<>(scenarioRows);
                Collections.shuffle(
                        rotated, new Random(SplitMix64.mix(scenarioSeed + forkIndex / scenarioRows.size())));
                Collections.rotate(rotated, forkIndex);
                orderedScenarios.add(rotated);
            }
        }
        // Collections.shuffle and Random are fully specified, so every JDK gives the same order.
        Collections.shuffle(orderedScenarios, new Random(seed + (round + 1) * GOLDEN_GAMMA));
        return orderedScenarios;
    }

    /**
     * Returns the number of forks of a row that precede a round. Its first is in round 0.
     */
    private int forksBefore(final int rowRounds, final int round) {
        if (isSequential) {
            return round;
        }
        return round >= rounds ? rowRounds + round - rounds : (int) Math.ceilDiv((long) round * rowRounds, rounds);
    }

    /** Returns the values of each parameter that has more than one value, in planning order. */
    public Map<String, List<String>> valueOrder() {
        final Map<String, Set<String>> values = new TreeMap<>();
        rows().forEach(row -> row.params()
                .forEach((name, value) -> values.computeIfAbsent(name, any -> new LinkedHashSet<>())
                        .add(value)));
        final Map<String, List<String>> valuesByParam = new TreeMap<>();
        values.forEach((name, distinctValues) -> {
            if (distinctValues.size() > 1) {
                valuesByParam.put(name, List.copyOf(distinctValues));
            }
        });
        return valuesByParam;
    }
}
