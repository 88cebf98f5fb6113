package io.fizeau.results.compare;

import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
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
    private static final List<String> ALLOCATION_METRIC_IDS =
            List.of(Metrics.CLIENT_ALLOCATION.id(), Metrics.JVM_ALLOCATION.id());

    private final List<RowPairing> pairings;
    private final ComparisonOptions options;
    private final boolean shouldIncludeAllocation;
    private final List<String> errors = new ArrayList<>();

    /**
     * Creates the selection.
     *
     * @param shouldIncludeAllocation whether the client's allocation is compared in addition to the primary metrics.
     */
    ComparisonMetricSelector(
            final List<RowPairing> pairings, final ComparisonOptions options, final boolean shouldIncludeAllocation) {
        this.pairings = pairings;
        this.options = options;
        this.shouldIncludeAllocation = shouldIncludeAllocation;
    }

    static boolean isAllocation(final Metric metric) {
        return metric.unit().equals(Metrics.CLIENT_ALLOCATION.unit());
    }

    /**
     * Returns the metrics of a pairing with their thresholds. A row without any value still gets one metric, so that
     * the row is reported.
     */
    List<Metric> select(final RowPairing pairing) {
        final List<Metric> selected = new ArrayList<>();
        for (final String id :
                new LinkedHashSet<>(options.metrics().isEmpty() ? defaultMetricIds(pairing) : options.metrics())) {
            final List<Metric> foundMetrics = pairing.sessions()
                    .flatMap(session -> find(session, id).stream())
                    .toList();
            final Set<String> units =
                    foundMetrics.stream().map(Metric::unit).collect(Collectors.toCollection(LinkedHashSet::new));
            if (units.size() > 1) {
                errors.add(pairing.key() + ": " + id + " has the units " + String.join(" and ", units)
                        + ", which cannot be converted; not compared");
            } else if (!foundMetrics.isEmpty()) {
                selected.add(foundMetrics
                        .get(0)
                        .withThreshold(
                                options.threshold().orElse(foundMetrics.get(0).threshold())));
            }
        }
        if (pairing.sessions()
                        .allMatch(session ->
                                RowMetrics.firstPrimary(session.row()).isEmpty())
                && selected.isEmpty()) {
            selected.add(RowMetrics.primaryMetrics(
                            pairing.sessions().findFirst().orElseThrow().row())
                    .get(0));
        }
        checkMode(pairing);
        return selected;
    }

    private List<String> defaultMetricIds(final RowPairing pairing) {
        final Stream<String> allocation = ALLOCATION_METRIC_IDS.stream()
                .filter(id -> shouldIncludeAllocation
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
                && find(pairing.baseline().get(0), candidate.get().id()).isEmpty()
                && find(pairing.candidate().get(0), baseline.get().id()).isEmpty()) {
            errors.add(pairing.key() + ": the baseline has " + baseline.get().id() + " in "
                    + baseline.get().unit() + ", the candidate has "
                    + candidate.get().id() + " in "
                    + candidate.get().unit() + ": it was measured in another mode; not compared");
        }
    }

    private static Optional<RowMetric> headline(final List<SessionRow> sessions) {
        return sessions.stream()
                .flatMap(session -> RowMetrics.firstPrimary(session.row()).stream())
                .findFirst();
    }

    /**
     * Returns one error for each metric that {@link #select} could not compare, and for each requested ID that no row has.
     */
    List<String> errors() {
        final List<String> allErrors = new ArrayList<>(errors);
        for (final String id : options.metrics()) {
            if (sessions().allMatch(session -> find(session, id).isEmpty())) {
                allErrors.add("metric " + id + ": no compared row has it; known metrics: "
                        + sessions()
                                .flatMap(session -> RowMetrics.of(session.row()).stream())
                                .map(RowMetric::id)
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
        }
        return allErrors;
    }

    private Stream<SessionRow> sessions() {
        return pairings.stream().flatMap(RowPairing::sessions);
    }
}
