package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.suite.SuiteDescriptor;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    /** Returns what the engine needs to know of this plan. */
    public Schedule schedule() {
        return new Schedule(
                scenarios(), rounds, seed, forkTime, slices.slicedRows().keySet(), slices.exclusionReasons());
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
            final SuiteDescriptor suite = Suites.forPlanning(row.benchmark()).descriptor();
            sharedParams.remove(suite.comparedParameter());
            suite.effectParameters().forEach(sharedParams::remove);
        } else if (!variants.get(0).transport().isEmpty()) {
            sharedParams.remove(Params.TRANSPORT);
        }
        return List.of(row.benchmark(), sharedParams, row.rounds());
    }

    /** Returns whether a benchmark has rows for two variants, or for two values of its compared parameter. */
    public boolean hasComparison() {
        final Map<String, Set<String>> values = new HashMap<>();
        for (final PlannedRow row : rows) {
            final String param = variants.get(0).isNamed()
                    ? Params.VARIANT
                    : Suites.forPlanning(row.benchmark()).descriptor().comparedParameter();
            values.computeIfAbsent(row.benchmark(), any -> new HashSet<>())
                    .add(row.params().getOrDefault(param, ""));
        }
        return hasEffectComparison() || values.values().stream().anyMatch(comparedValues -> comparedValues.size() > 1);
    }

    /** Returns whether a row is compared with the same row without one of its parameters. */
    private boolean hasEffectComparison() {
        return !variants.get(0).isNamed()
                && rows.stream()
                        .anyMatch(row ->
                                Suites.forPlanning(row.benchmark()).descriptor().hasEffect(row.params()));
    }

    /** Returns the number of forks in all rounds. */
    public int forkCount() {
        return schedule().forkCount();
    }

    /** Returns the estimated duration of all forks. */
    public Duration estimatedDuration() {
        return schedule().estimatedDuration();
    }
}
