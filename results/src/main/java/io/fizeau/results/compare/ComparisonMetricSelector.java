package io.fizeau.results.compare;

import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the metrics to compare for each pairing, and records those that cannot be compared. Not thread-safe. */
final class ComparisonMetricSelector {
    private static final List<String> ALLOCATION = List.of(Metrics.CLIENT_ALLOCATION.id(), Metrics.JVM_ALLOCATION.id());

    private final List<RowPairing> pairings;
    private final ComparisonOptions options;
    private final boolean includesAllocation;
    private final Set<RowKey> rawOnlyScenarios;
    private final List<String> problems = new ArrayList<>();

    /**
     * Creates the selection.
     *
     * @param includesAllocation whether the client's allocation is compared in addition to the primary metrics.
     */
    ComparisonMetricSelector(
            final List<RowPairing> pairings, final ComparisonOptions options, final boolean includesAllocation) {
        this.pairings = pairings;
        this.options = options;
        this.includesAllocation = includesAllocation;
        rawOnlyScenarios = pairings.stream()
                .filter(pairing -> pairing.sessions()
                        .filter(session -> session.validity().isValid())
                        .anyMatch(session ->
                                find(session, Metrics.CORRECTED_P99_ID).isEmpty()))
                .map(RowPairing::scenario)
                .collect(Collectors.toSet());
    }

    static boolean isAllocation(final Metric metric) {
        return metric.unit().equals(Metrics.CLIENT_ALLOCATION.unit());
    }

    /** Returns the metrics of a pairing with their thresholds. A row without any value still gets one, to be reported. */
    List<Metric> of(final RowPairing pairing) {
        final List<Metric> selected = new ArrayList<>();
        for (final String id :
                withCommonBasis(pairing, options.metrics().isEmpty() ? defaults(pairing) : options.metrics())) {
            final List<Metric> found = pairing.sessions()
                    .flatMap(session -> find(session, id).stream())
                    .toList();
            final Set<String> units =
                    found.stream().map(Metric::unit).collect(Collectors.toCollection(LinkedHashSet::new));
            if (units.size() > 1) {
                problems.add(pairing.key() + ": " + id + " has the units " + String.join(" and ", units)
                        + ", which cannot be converted; not compared");
            } else if (!found.isEmpty()) {
                selected.add(found.get(0)
                        .withThreshold(options.threshold().orElse(found.get(0).threshold())));
            }
        }
        if (pairing.sessions()
                        .allMatch(session -> RowMetrics.headline(session.row()).isEmpty())
                && selected.isEmpty()) {
            selected.add(RowMetrics.primaryMetrics(
                            pairing.sessions().findFirst().orElseThrow().row())
                    .get(0));
        }
        checkMode(pairing);
        return selected;
    }

    private List<String> defaults(final RowPairing pairing) {
        final Stream<String> allocation = ALLOCATION.stream()
                .filter(id -> includesAllocation
                        && pairing.sessions()
                                .allMatch(session -> find(session, id)
                                        .filter(metric -> metric.better() == MetricDirection.LOWER)
                                        .isPresent()))
                .limit(1);
        return Stream.concat(
                        pairing.sessions()
                                .flatMap(session -> RowMetrics.primaryMetrics(session.row()).stream())
                                .map(Metric::id),
                        allocation)
                .toList();
    }

    /**
     * Puts the stall-corrected p99 before the raw p99 if every valid row of the scenario has it. By default this applies
     * only to open loops, because the corrected point value of a closed loop equals the raw one.
     */
    private Set<String> withCommonBasis(final RowPairing pairing, final List<String> ids) {
        final boolean isWanted = options.metrics().isEmpty()
                ? pairing.sessions().allMatch(session -> OpenLoopMetrics.isOpenLoop(session.row()))
                : ids.contains(Metrics.CORRECTED_P99_ID);
        final Set<String> result = new LinkedHashSet<>();
        for (final String id : ids) {
            if (isWanted && rawId(id).equals(Metrics.P99.id()) && !rawOnlyScenarios.contains(pairing.scenario())) {
                result.add(Metrics.CORRECTED_P99_ID);
            }
            result.add(rawId(id));
        }
        return result;
    }

    private static String rawId(final String id) {
        return id.equals(Metrics.CORRECTED_P99_ID) ? Metrics.P99.id() : id;
    }

    private static Optional<Metric> find(final SessionRow session, final String id) {
        return RowMetrics.find(session.row(), id).map(RowMetric::metric);
    }

    /** Reports a benchmark that ran in different JMH modes, such as average time and throughput. */
    private void checkMode(final RowPairing pairing) {
        final Optional<RowMetric> baseline = headline(pairing.baseline());
        final Optional<RowMetric> candidate = headline(pairing.candidate());
        if (baseline.isPresent()
                && candidate.isPresent()
                && pairing.sessions().allMatch(session -> session.row().suite().isEmpty())
                && find(pairing.baseline().get(0), candidate.get().name()).isEmpty()
                && find(pairing.candidate().get(0), baseline.get().name()).isEmpty()) {
            problems.add(pairing.key() + ": the baseline has " + baseline.get().name() + " in "
                    + baseline.get().unit() + ", the candidate has "
                    + candidate.get().name() + " in "
                    + candidate.get().unit() + ": it was measured in another mode; not compared");
        }
    }

    private static Optional<RowMetric> headline(final List<SessionRow> sessions) {
        return sessions.stream()
                .flatMap(session -> RowMetrics.headline(session.row()).stream())
                .findFirst();
    }

    /** Returns one line for each metric that {@link #of} could not compare, and for each requested id that no row has. */
    List<String> problems() {
        final List<String> all = new ArrayList<>(problems);
        for (final String id : options.metrics()) {
            if (sessions().allMatch(session -> find(session, rawId(id)).isEmpty())) {
                all.add("metric " + id + ": no compared row has it; known metrics: "
                        + sessions()
                                .flatMap(session -> RowMetrics.of(session.row()).stream())
                                .map(RowMetric::name)
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
        }
        return all;
    }

    private Stream<SessionRow> sessions() {
        return pairings.stream().flatMap(RowPairing::sessions);
    }
}
