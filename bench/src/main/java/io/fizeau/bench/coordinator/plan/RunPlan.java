package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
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
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The forks of a run. Immutable.
 *
 * @param seed determines the order within each round.
 * @param transports the transports of all rows.
 * @param skipped maps a transport's spec to the reason why some or all of its rows are not measured.
 * @param forkTime the estimated mean duration of a fork, including its start.
 * @param variants the compared variants, or a single one without a name.
 * @param baseline the selected baseline; empty for the first variant or value.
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
        SlicePlan slices) {
    /** The increment of SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014). */
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    /** Copies the collections. */
    public RunPlan {
        rows = List.copyOf(rows);
        transports = List.copyOf(transports);
        skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        variants = List.copyOf(variants);
    }

    /** Creates a plan without variants and slices. */
    public RunPlan(
            final List<PlannedRow> rows,
            final int rounds,
            final long seed,
            final List<ConfiguredTransport> transports,
            final Duration forkTime) {
        this(rows, rounds, seed, transports, Map.of(), forkTime, List.of(PlannedVariant.DEFAULT), "", SlicePlan.NONE);
    }

    /** Returns a copy with other rows and rounds. */
    public RunPlan with(final List<PlannedRow> newRows, final int newRounds) {
        return new RunPlan(newRows, newRounds, seed, transports, skipped, forkTime, variants, baseline, slices);
    }

    /** Returns a copy with other slices and the duration that follows from them. */
    public RunPlan with(final SlicePlan newSlices, final Duration newForkTime) {
        return new RunPlan(rows, rounds, seed, transports, skipped, newForkTime, variants, baseline, newSlices);
    }

    /** Returns the rows of a variant. */
    public List<PlannedRow> rows(final PlannedVariant variant) {
        return rows.stream().filter(row -> row.variant().equals(variant.name())).toList();
    }

    /**
     * Returns the scenarios of a round in execution order, which depends only on the seed and the round. Scenarios are shuffled.
     * The rows of a scenario rotate, so that each has every position once in as many rounds as there are rows.
     *
     * @param round from 0; may exceed {@link #rounds()} in a sequential run.
     */
    public List<List<PlannedRow>> order(final int round) {
        final List<List<PlannedRow>> blocks = new ArrayList<>();
        long blockSeed = SplitMix64.mix(seed);
        for (final List<PlannedRow> block : scenarios()) {
            final int blockRounds = block.get(0).rounds();
            blockSeed = SplitMix64.mix(blockSeed + GOLDEN_GAMMA);
            if (forksBefore(blockRounds, round + 1) > forksBefore(blockRounds, round)) {
                final int forkIndex = forksBefore(blockRounds, round);
                final List<PlannedRow> rotated = new ArrayList<>(block);
                Collections.shuffle(rotated, new Random(SplitMix64.mix(blockSeed + forkIndex / block.size())));
                Collections.rotate(rotated, forkIndex);
                blocks.add(rotated);
            }
        }
        // Collections.shuffle and Random are fully specified, so every JDK gives the same order.
        Collections.shuffle(blocks, new Random(seed + (round + 1) * GOLDEN_GAMMA));
        return blocks;
    }

    /** Returns the groups of rows that are compared with each other. */
    List<List<PlannedRow>> scenarios() {
        return List.copyOf(rows.stream()
                .collect(Collectors.groupingBy(this::scenario, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private Object scenario(final PlannedRow row) {
        final Map<String, String> shared = new HashMap<>(row.params());
        shared.remove(Params.VARIANT);
        if (!variants.get(0).isNamed()) {
            shared.remove(Suites.forPlanning(row.benchmark()).comparedParameter());
        } else if (!variants.get(0).transport().isEmpty()) {
            shared.remove(Params.TRANSPORT);
        }
        return List.of(row.benchmark(), shared, row.rounds());
    }

    /** Returns the number of forks that a row has before a round. They are spread evenly, and start in round 0. */
    private int forksBefore(final int rowRounds, final int round) {
        return (int) -Math.floorDiv(-(long) round * rowRounds, Math.max(1, rounds));
    }

    /** Returns the planned values of each parameter that has several, in order. */
    public Map<String, List<String>> valueOrder() {
        final Map<String, Set<String>> values = new TreeMap<>();
        rows.forEach(row -> row.params()
                .forEach((name, value) -> values.computeIfAbsent(name, any -> new LinkedHashSet<>())
                        .add(value)));
        final Map<String, List<String>> order = new TreeMap<>();
        values.forEach((name, distinctValues) -> {
            if (distinctValues.size() > 1) {
                order.put(name, List.copyOf(distinctValues));
            }
        });
        return order;
    }

    /** Returns whether a benchmark has rows for two variants, or for two values of its compared parameter. */
    public boolean hasComparison() {
        final Set<String> noiseFloors = transports.stream()
                .filter(transport -> !transport.guarantees().has(Guarantee.CROSSES_PROCESSES))
                .map(transport -> transport.spec().text())
                .collect(Collectors.toSet());
        final Map<String, Set<String>> values = new HashMap<>();
        for (final PlannedRow row : rows) {
            final String param = variants.get(0).isNamed()
                    ? Params.VARIANT
                    : Suites.forPlanning(row.benchmark()).comparedParameter();
            if (!param.equals(Params.TRANSPORT) || !noiseFloors.contains(row.transport())) {
                values.computeIfAbsent(row.benchmark(), any -> new HashSet<>())
                        .add(row.params().getOrDefault(param, ""));
            }
        }
        return values.values().stream().anyMatch(compared -> compared.size() > 1);
    }

    /** Returns the number of forks in all rounds. */
    public int forkCount() {
        return rows.stream().mapToInt(row -> Math.min(row.rounds(), rounds)).sum();
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimate() {
        return forkTime.multipliedBy(forkCount());
    }
}
