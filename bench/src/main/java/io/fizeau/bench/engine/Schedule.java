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
import java.util.stream.Collectors;

/**
 * The forks that the engine runs, and their order. Immutable.
 *
 * @param scenarios the groups of rows that are compared with each other; none is empty.
 * @param rounds the number of rounds, which sequential stopping may raise.
 * @param seed determines the order of the forks and of their slices.
 * @param forkTimes the estimated duration of a fork of each row, including its start-up.
 * @param slicedRows the rows that alternate in time slices with the other such rows of their scenario.
 * @param controlledRows the sliced rows whose code is not known to tolerate slices, so that lone forks must confirm their results.
 * @param unslicedReasons for other rows, the reason that the result should state.
 */
public record Schedule(
        List<List<PlannedRow>> scenarios,
        int rounds,
        long seed,
        Map<PlannedRow, Duration> forkTimes,
        Set<PlannedRow> slicedRows,
        Set<PlannedRow> controlledRows,
        Map<PlannedRow, String> unslicedReasons) {
    /** The increment of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** The typical cost of a row's control on a shared host, in forks: one lone fork, and one repetition of both kinds. */
    public static final int CONTROL_FORKS = 3;

    /** Copies the collections. */
    public Schedule {
        scenarios = scenarios.stream().map(List::copyOf).toList();
        forkTimes = Map.copyOf(forkTimes);
        slicedRows = Set.copyOf(slicedRows);
        controlledRows = Set.copyOf(controlledRows);
        unslicedReasons = Map.copyOf(unslicedReasons);
    }

    /** Returns the rows of all scenarios. */
    public List<PlannedRow> rows() {
        return scenarios.stream().flatMap(List::stream).toList();
    }

    /** Returns the schedule of some rows, with as many rounds as they need. */
    public Schedule only(final Predicate<PlannedRow> isIncluded) {
        final List<List<PlannedRow>> kept = scenarios.stream()
                .map(scenario -> scenario.stream().filter(isIncluded).toList())
                .filter(scenario -> !scenario.isEmpty())
                .toList();
        return new Schedule(
                kept,
                kept.stream()
                        .mapToInt(scenario -> scenario.get(0).rounds())
                        .max()
                        .orElse(0),
                seed,
                forkTimes,
                slicedRows.stream().filter(isIncluded).collect(Collectors.toSet()),
                controlledRows.stream().filter(isIncluded).collect(Collectors.toSet()),
                unslicedReasons);
    }

    /** Returns the number of forks in all rounds. */
    public int forkCount() {
        return rows().stream().mapToInt(row -> Math.min(row.rounds(), rounds)).sum();
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimatedDuration() {
        return estimatedDuration(this::forkTime);
    }

    /** Returns the duration of all forks, given that of one fork of each row. */
    public Duration estimatedDuration(final Function<PlannedRow, Duration> forkTime) {
        return rows().stream()
                .map(row -> forkTime.apply(row)
                        .multipliedBy(
                                (long) forkCount(row, 0, rounds) + (controlledRows.contains(row) ? CONTROL_FORKS : 0)))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the estimated duration of a fork of a row; zero if it has no estimate. */
    public Duration forkTime(final PlannedRow row) {
        return forkTimes.getOrDefault(row, Duration.ZERO);
    }

    /** Returns the number of forks of a row from one zero-based round up to another, which is excluded. */
    public int forkCount(final PlannedRow row, final int fromRound, final int toRound) {
        final int rowRounds = Math.min(row.rounds(), rounds);
        return forksBefore(rowRounds, toRound) - forksBefore(rowRounds, fromRound);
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
        for (final List<PlannedRow> scenarioRows : scenarios) {
            final int scenarioRounds = scenarioRows.get(0).rounds();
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
     * Returns the number of forks of a row that precede a round. A row's forks are spread evenly over the rounds,
     * starting in round 0.
     */
    private int forksBefore(final int rowRounds, final int round) {
        return (int) -Math.floorDiv(-(long) round * rowRounds, Math.max(1, rounds));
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
