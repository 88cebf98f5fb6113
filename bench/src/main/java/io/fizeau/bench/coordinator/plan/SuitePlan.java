package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.fork.fixture.ThreadSummary;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.transports.link.LinkKind;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rows of Fizeau's suites, and the settings of their forks. Immutable.
 *
 * @param rows the rows of the schedule, by variant and transport.
 * @param forks how the forks of each row run.
 * @param threads the CPUs and wait strategies of the rows that have a layout and will run on this host.
 * @param notes a sentence for each setting that applies to less than the user may expect.
 */
public record SuitePlan(
        List<PlannedRow> rows,
        Schedule schedule,
        String baseline,
        Map<String, String> skipped,
        Set<String> comparableMetrics,
        List<ConfiguredTransport> transports,
        Optional<LinkKind> link,
        PlannedWorkload workload,
        SlicePlan slices,
        Map<PlannedRow, ForkPlan> forks,
        Map<PlannedRow, ThreadSummary> threads,
        Optional<Tuning> tuning,
        List<String> notes)
        implements RowPlan {
    /** Copies the collections. */
    public SuitePlan {
        rows = List.copyOf(rows);
        skipped = Collections.unmodifiableMap(new LinkedHashMap<>(skipped));
        comparableMetrics = Collections.unmodifiableSet(new LinkedHashSet<>(comparableMetrics));
        transports = List.copyOf(transports);
        forks = Map.copyOf(forks);
        threads = Collections.unmodifiableMap(new LinkedHashMap<>(threads));
        notes = List.copyOf(notes);
    }

    /** Returns how a row's forks run. */
    public ForkPlan fork(final PlannedRow row) {
        return Objects.requireNonNull(forks.get(row), row.benchmark());
    }

    /** Returns the times of a row's forks. */
    public ForkTiming timing(final PlannedRow row) {
        return fork(row).timing();
    }

    @Override
    public int forkCount() {
        return ForkSharing.forks(rows, this::fork).stream()
                .mapToInt(fork -> fork.get(0).rounds())
                .sum();
    }

    @Override
    public boolean sendsRequests() {
        return WorkloadLabel.isRequest(rows.get(0).params());
    }

    /** Returns the transport of a row. */
    public ConfiguredTransport transport(final PlannedRow row) {
        return transports.stream()
                .filter(transport -> transport.spec().text().equals(TransportRows.transport(row)))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the plan that compares one row with a copy that has other parameters. Both have the row's times and link. */
    public SuitePlan paired(final PlannedRow row, final Map<String, String> changedParams, final int rounds) {
        final Map<String, String> params = new LinkedHashMap<>(row.params());
        params.putAll(changedParams);
        final DeclaredServerOptions serverOptions =
                ServerSpecs.declaredBy(Stream.of(transport(row).transport()));
        final List<PlannedRow> pair = Stream.of(row.params(), params)
                .map(values -> TransportRows.of(row.benchmark(), values, row.scenarioLabel(), rounds, serverOptions))
                .toList();
        final Map<PlannedRow, Slicing> slicings = new HashMap<>();
        Optional.ofNullable(slices.slicedRows().get(row))
                .ifPresent(slicing -> pair.forEach(member -> slicings.put(member, slicing)));
        return new SuitePlan(
                pair,
                Schedule.of(
                        List.of(
                                slicings.isEmpty()
                                        ? PlannedScenario.alone(pair, "")
                                        : PlannedScenario.sliced(
                                                pair,
                                                _ -> schedule.controlledRows().contains(row))),
                        schedule.seed(),
                        Map.of(pair.get(0), schedule.forkTime(row), pair.get(1), schedule.forkTime(row))),
                "",
                Map.of(),
                comparableMetrics,
                List.of(transport(row)),
                link.filter(kind -> new LinkRequirements(pair, false).needsLink()),
                workload,
                new SlicePlan(slicings, Map.of(), slices.description()),
                Map.of(pair.get(0), fork(row), pair.get(1), fork(row)),
                Map.of(),
                Optional.empty(),
                List.of());
    }

    /** Returns the rows of a variant. */
    public List<PlannedRow> rows(final PlannedVariant variant) {
        return rows.stream().filter(row -> row.variant().equals(variant.name())).toList();
    }

    /** Returns whether a benchmark has rows for two variants, or for two values of its compared parameter. */
    @Override
    public boolean hasComparison() {
        final Map<String, Set<String>> values = new HashMap<>();
        for (final PlannedRow row : rows) {
            final String param = hasVariants()
                    ? Params.VARIANT
                    : Suites.forPlanning(row.benchmark()).descriptor().comparedParameter();
            values.computeIfAbsent(row.benchmark(), any -> new HashSet<>())
                    .add(row.params().getOrDefault(param, ""));
        }
        return hasEffectComparison() || values.values().stream().anyMatch(comparedValues -> comparedValues.size() > 1);
    }

    /** Returns whether a row is compared with the same row without one of its parameters. */
    private boolean hasEffectComparison() {
        return !hasVariants()
                && rows.stream()
                        .anyMatch(row ->
                                Suites.forPlanning(row.benchmark()).descriptor().hasEffect(row.params()));
    }

    private boolean hasVariants() {
        return !rows.get(0).variant().isEmpty();
    }
}
