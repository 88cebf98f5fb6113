package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.PlannedScenario;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The rows of a run that are time-sliced. Immutable.
 *
 * @param slicedRows the rows of the scenarios that are sliced.
 * @param exclusionReasons the reason for each row that is not sliced only because a transport of its scenario cannot be suspended.
 * @param description a sentence that states which suites are time-sliced, and why the others are not.
 */
public record SlicePlan(
        Map<PlannedRow, Slicing> slicedRows, Map<PlannedRow, String> exclusionReasons, String description) {
    /** The plan in which every fork runs alone. */
    public static final SlicePlan NONE = new SlicePlan(Map.of(), Map.of(), "not time-sliced");

    private static final String SLICED = "time-sliced";

    /** Copies the maps. */
    public SlicePlan {
        slicedRows = Map.copyOf(slicedRows);
        exclusionReasons = Map.copyOf(exclusionReasons);
    }

    /**
     * Creates a plan that slices every scenario of several rows, if all of them can be sliced.
     *
     * @param registries returns the transports of a row's variant.
     */
    static SlicePlan of(
            final SuiteRequest request,
            final List<List<PlannedRow>> scenarios,
            final Function<PlannedRow, ForkPlan> forks,
            final Function<PlannedRow, Transports> registries) {
        if (!request.isSliced()) {
            return NONE;
        }
        final Map<PlannedRow, Slicing> slicedRows = new HashMap<>();
        final Map<PlannedRow, String> exclusionReasons = new HashMap<>();
        final Map<String, List<String>> suitesByStatus = new LinkedHashMap<>();
        for (final List<PlannedRow> rows : scenarios) {
            Optional<String> exclusionReason = Slicing.exclusionReason(
                            request, rows.get(0), forks.apply(rows.get(0)).options())
                    .or(() -> Optional.of("nothing to compare").filter(reason -> rows.size() == 1));
            if (exclusionReason.isEmpty()) {
                final Optional<String> obstacle = rows.stream()
                        .flatMap(row -> exclusionReason(row, registries.apply(row)).stream())
                        .findFirst();
                if (obstacle.isEmpty()) {
                    rows.forEach(row ->
                            slicedRows.put(row, Slicing.of(forks.apply(row).timing())));
                } else {
                    rows.forEach(row -> exclusionReasons.put(row, obstacle.get()));
                    exclusionReason = Optional.of("a transport cannot be suspended");
                }
            }
            suitesByStatus
                    .computeIfAbsent(
                            exclusionReason
                                    .map(reason -> "not sliced (" + reason + ')')
                                    .orElse(SLICED),
                            status -> new ArrayList<>())
                    .add(Suites.forPlanning(rows.get(0).benchmark()).label());
        }
        final List<String> slicedSuites = suitesByStatus.getOrDefault(SLICED, List.of());
        suitesByStatus.forEach((status, suites) -> {
            if (!status.equals(SLICED)) {
                suites.replaceAll(suite -> slicedSuites.contains(suite) ? "part of " + suite : suite);
            }
        });
        return new SlicePlan(
                slicedRows,
                exclusionReasons,
                suitesByStatus.entrySet().stream()
                        .map(entry -> entry.getKey() + ": "
                                + entry.getValue().stream().distinct().collect(Collectors.joining(", ")))
                        .collect(Collectors.joining("; ")));
    }

    /** Returns the scenario of some rows. Those with a foreign process need a control, because its timers and resources are unknown. */
    PlannedScenario scenario(final List<PlannedRow> rows, final Function<PlannedRow, Transports> registries) {
        if (!slicedRows.containsKey(rows.getFirst())) {
            return PlannedScenario.alone(rows, exclusionReasons.getOrDefault(rows.getFirst(), ""));
        }
        return PlannedScenario.sliced(
                rows,
                row -> transport(row, registries)
                        .filter(transport -> transport.hasFixedRequest()
                                || transport.managedProcess().isPresent())
                        .isPresent());
    }

    private static Optional<String> exclusionReason(final PlannedRow row, final Transports registry) {
        if (!row.params().containsKey(Params.TRANSPORT)) {
            return Optional.empty();
        }
        final ConfiguredTransport transport = registry.resolve(TransportRows.transport(row));
        final long livenessNs = transport.guarantees().livenessNs();
        return livenessNs > 0 && livenessNs < Slicing.MAX_SUSPEND_TIME.toNanos()
                ? Optional.of("the liveness timeout of " + row.name() + " is shorter than "
                        + Slicing.MAX_SUSPEND_TIME.toSeconds() + " s")
                : Optional.empty();
    }

    /** Returns the transport of a row, if it has one. */
    static Optional<ConfiguredTransport> transport(
            final PlannedRow row, final Function<PlannedRow, Transports> registries) {
        return Optional.ofNullable(row.params().get(Params.TRANSPORT)).map(registries.apply(row)::resolve);
    }
}
