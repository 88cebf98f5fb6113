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

/**
 * The forks that the engine runs, and their order. Immutable.
 *
 * @param scenarios the groups of rows that are compared with each other; none is empty.
 * @param rounds the number of rounds, which sequential stopping may raise.
 * @param seed determines the order of the forks and of their slices.
 * @param forkTime the estimated mean duration of a fork, including its start-up.
 * @param slicedRows the rows that alternate in time slices with the other such rows of their scenario.
 * @param controlledRows the sliced rows whose code is not known to tolerate slices, so that lone forks must confirm their results.
 * @param unslicedReasons for other rows, the reason that the result should state.
 */
public record Schedule(
        List<List<PlannedRow>> scenarios,
        int rounds,
        long seed,
        Duration forkTime,
        Set<PlannedRow> slicedRows,
        Set<PlannedRow> controlledRows,
        Map<PlannedRow, String> unslicedReasons) {
    /** The increment of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** The typical cost of a row's control on a shared host, in forks: one lone fork, and one repetition of both kinds. */
    private static final long CONTROL_FORKS = 3;

    /** Copies the collections. */
    public Schedule {
        scenarios = scenarios.stream().map(List::copyOf).toList();
        slicedRows = Set.copyOf(slicedRows);
        controlledRows = Set.copyOf(controlledRows);
        unslicedReasons = Map.copyOf(unslicedReasons);
    }

    /** Returns the rows of all scenarios. */
    public List<PlannedRow> rows() {
        return scenarios.stream().flatMap(List::stream).toList();
    }

    /** Returns the number of forks in all rounds. */
    public int forkCount() {
        return rows().stream().mapToInt(row -> Math.min(row.rounds(), rounds)).sum();
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimatedDuration() {
        return forkTime.multipliedBy(forkCount() + CONTROL_FORKS * controlledRows.size());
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
