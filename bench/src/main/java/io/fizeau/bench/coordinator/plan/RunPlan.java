package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The forks of a run. Immutable.
 *
 * @param seed the random seed for the fork order within each round.
 * @param transports the transports of all rows.
 * @param skipped maps a transport's spec to the reason why some or all of its rows are not measured.
 * @param forkTime the estimated mean duration of a fork, including its start-up.
 * @param variants the compared variants, or a single unnamed variant.
 * @param baseline the selected baseline; empty to use the first variant or value.
 * @param jmhByBenchmark the JMH options of the forks of each benchmark.
 */
public record RunPlan(
        List<PlannedRow> rows,
        int rounds,
        long seed,
        List<ConfiguredTransport> transports,
        Map<String, String> skipped,
        Duration forkTime,
        List<PlannedVariant> variants,
        String baseline,
        SlicePlan slices,
        Map<String, JmhArguments> jmhByBenchmark) {
    /** The increment of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** Copies the collections. */
    public RunPlan {
        rows = List.copyOf(rows);
        transports = List.copyOf(transports);
        skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        variants = List.copyOf(variants);
        jmhByBenchmark = Map.copyOf(jmhByBenchmark);
    }

    /** Creates a plan without variants and slices, whose forks all have the same JMH options. */
    public RunPlan(
            final List<PlannedRow> rows,
            final int rounds,
            final long seed,
            final List<ConfiguredTransport> transports,
            final Duration forkTime,
            final JmhArguments jmh) {
        this(
                rows,
                rounds,
                seed,
                transports,
                Map.of(),
                forkTime,
                List.of(PlannedVariant.DEFAULT),
                "",
                SlicePlan.NONE,
                rows.stream()
                        .map(PlannedRow::benchmark)
                        .distinct()
                        .collect(Collectors.toMap(name -> name, name -> jmh)));
    }

    /** Returns the JMH options of a row's forks. */
    public JmhArguments jmh(final PlannedRow row) {
        return Objects.requireNonNull(jmhByBenchmark.get(row.benchmark()), row.benchmark());
    }

    /** Returns a copy with the given rows and number of rounds. */
    public RunPlan withRows(final List<PlannedRow> newRows, final int newRounds) {
        return new RunPlan(
                newRows, newRounds, seed, transports, skipped, forkTime, variants, baseline, slices, jmhByBenchmark);
    }

    /** Returns a copy with the given slice plan and estimated fork duration. */
    public RunPlan withSlices(final SlicePlan newSlices, final Duration newForkTime) {
        return new RunPlan(
                rows, rounds, seed, transports, skipped, newForkTime, variants, baseline, newSlices, jmhByBenchmark);
    }

    /** Returns the rows of a variant. */
    public List<PlannedRow> rows(final PlannedVariant variant) {
        return rows.stream().filter(row -> row.variant().equals(variant.name())).toList();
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
        for (final List<PlannedRow> scenarioRows : scenarios()) {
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

    /** Returns the groups of rows that are compared with each other. */
    List<List<PlannedRow>> scenarios() {
        return List.copyOf(rows.stream()
                .collect(Collectors.groupingBy(this::scenarioKey, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private Object scenarioKey(final PlannedRow row) {
        final Map<String, String> sharedParams = new HashMap<>(row.params());
        sharedParams.remove(Params.VARIANT);
        if (!variants.get(0).isNamed()) {
            final Suite suite = Suites.forPlanning(row.benchmark());
            sharedParams.remove(suite.comparedParameter());
            suite.effectParameters().forEach(sharedParams::remove);
        } else if (!variants.get(0).transport().isEmpty()) {
            sharedParams.remove(Params.TRANSPORT);
        }
        return List.of(row.benchmark(), sharedParams, row.rounds());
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
        rows.forEach(row -> row.params()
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

    /** Returns whether a benchmark has rows for two variants, or for two values of its compared parameter. */
    public boolean hasComparison() {
        final Map<String, Set<String>> values = new HashMap<>();
        for (final PlannedRow row : rows) {
            final String param = variants.get(0).isNamed()
                    ? Params.VARIANT
                    : Suites.forPlanning(row.benchmark()).comparedParameter();
            values.computeIfAbsent(row.benchmark(), any -> new HashSet<>())
                    .add(row.params().getOrDefault(param, ""));
        }
        return hasEffectComparison() || values.values().stream().anyMatch(comparedValues -> comparedValues.size() > 1);
    }

    /** Returns whether a row is compared with the same row without one of its parameters. */
    private boolean hasEffectComparison() {
        return !variants.get(0).isNamed()
                && rows.stream()
                        .anyMatch(row -> Suites.forPlanning(row.benchmark()).hasEffect(row.params()));
    }

    /** Returns the number of forks in all rounds. */
    public int forkCount() {
        return rows.stream().mapToInt(row -> Math.min(row.rounds(), rounds)).sum();
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimatedDuration() {
        return forkTime.multipliedBy(forkCount());
    }
}
