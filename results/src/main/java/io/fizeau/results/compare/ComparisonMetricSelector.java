package io.fizeau.results.compare;

import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the metrics to compare for each pairing, and records those that cannot be compared. Not thread-safe. */
final class ComparisonMetricSelector {
    private static final int MAX_LISTED_METRICS = 16;
    private static final List<String> CPU_METRIC_IDS =
            List.of(Metrics.CLIENT_CPU.id(), Metrics.SERVER_CPU.id(), Metrics.PROCESS_CPU.id());
    private static final List<String> ALLOCATION_METRIC_IDS =
            List.of(Metrics.CLIENT_ALLOCATION.id(), Metrics.JVM_ALLOCATION.id());

    private final List<RowPairing> pairings;
    private final RunChecks options;
    private final boolean shouldIncludeCosts;
    private final List<String> errors = new ArrayList<>();

    /**
     * Creates the selection.
     *
     * @param shouldIncludeCosts whether CPU time, the client's allocation and the suite's own costs are compared in addition to the primary metrics.
     */
    ComparisonMetricSelector(
            final List<RowPairing> pairings, final RunChecks options, final boolean shouldIncludeCosts) {
        this.pairings = pairings;
        this.options = options;
        this.shouldIncludeCosts = shouldIncludeCosts;
    }

    RunChecks checks(final RowPairing pairing) {
        return options.of(pairing.key());
    }

    /**
     * Returns the metrics of a pairing with their thresholds. A row without any value still gets one metric, so that
     * the row is reported.
     */
    List<Metric> select(final RowPairing pairing) {
        final List<Metric> selected = new ArrayList<>();
        for (final String id : metricIds(pairing)) {
            final List<Metric> foundMetrics =
                    pairing.rows().flatMap(run -> find(run, id).stream()).toList();
            final Set<String> units =
                    foundMetrics.stream().map(Metric::unit).collect(Collectors.toCollection(LinkedHashSet::new));
            if (units.size() > 1) {
                errors.add(pairing.key() + ": " + id + " has the units " + String.join(" and ", units)
                        + ", which cannot be converted; not compared");
            } else if (!foundMetrics.isEmpty()) {
                configure(foundMetrics, pairing).ifPresent(selected::add);
            }
        }
        if (pairing.rows().allMatch(run -> RowMetrics.firstPrimary(run.row()).isEmpty()) && selected.isEmpty()) {
            selected.add(RowMetrics.primaryMetrics(
                            pairing.rows().findFirst().orElseThrow().row())
                    .get(0));
        }
        checkMode(pairing);
        return selected;
    }

    /**
     * A selection replaces the default metrics, except what JMH itself reports for a jar, unanswered requests, and
     * percentiles below a selected one. Outside a gate, a row without any selected metric keeps its defaults.
     */
    private Set<String> metricIds(final RowPairing pairing) {
        final Set<String> ids = new LinkedHashSet<>();
        final boolean hasSelected = options.selectedMetrics().stream()
                .anyMatch(id -> options.failOnRegression()
                        || pairing.rows().anyMatch(side -> find(side, id).isPresent()));
        if (!hasSelected || isJar(pairing)) {
            ids.addAll(defaultMetricIds(pairing));
        }
        ids.addAll(options.selectedMetrics());
        if (!options.failOnRegression()) {
            // A far tail often has no verdict, where a lower percentile has a clear one.
            defaultMetricIds(pairing).stream()
                    .filter(id -> options.selectedMetrics().stream()
                            .anyMatch(selected -> Metrics.percentOf(id) < Metrics.percentOf(selected)))
                    .forEach(ids::add);
        }
        if (pairing.rows()
                .anyMatch(side ->
                        RowMetrics.value(side.row(), Metrics.UNANSWERED).forks().max() > 0)) {
            ids.add(Metrics.UNANSWERED.id());
        }
        return ids;
    }

    private static boolean isJar(final RowPairing pairing) {
        return pairing.rows().anyMatch(side -> side.run().manifest().isJarRun());
    }

    /** Applies the user's options to the sides' declarations of a metric. Returns nothing for an ignored counter. */
    private Optional<Metric> configure(final List<Metric> declarations, final RowPairing pairing) {
        final Metric declared = Collections.min(declarations, Comparator.comparingDouble(Metric::floor));
        final Metric metric = declared.withThreshold(checks(pairing).margin(declared.threshold()));
        if (metric.kind() != MetricKind.COUNTER) {
            return Optional.of(isOptionalPercentile(metric, pairing) ? metric.withKind(MetricKind.TAIL) : metric);
        }
        return switch (options.counterDirection(metric.label())) {
            case "higher" -> Optional.of(metric.withDirection(MetricDirection.HIGHER));
            case "lower" -> Optional.of(metric.withDirection(MetricDirection.LOWER));
            case "ignore" -> Optional.empty();
            default -> Optional.of(metric);
        };
    }

    /** The score of a jar is more precise than its percentiles, and a sliced closed loop than the p50 of an open one. */
    private boolean isOptionalPercentile(final Metric metric, final RowPairing pairing) {
        if (isJar(pairing)) {
            return Metrics.PERCENTILES.contains(metric.id());
        }
        if (!options.selectedMetrics().isEmpty() && !options.selectedMetrics().contains(metric.id())) {
            return Metrics.PERCENTILES.contains(metric.id());
        }
        return metric.id().equals(Metrics.P50.id())
                && pairing.rows().map(RunRow::row).anyMatch(OpenLoopMetrics::isOpenLoop)
                && runs().flatMap(run -> run.row().suite().stream())
                        .anyMatch(suite -> suite.loop() == LoadModel.CLOSED && suite.messageLatency());
    }

    /** Returns what {@code --metric} takes for a metric. */
    private static Stream<String> spellings(final Metric metric) {
        return metric.kind() == MetricKind.COUNTER
                ? RunChecks.COUNTER_DIRECTIONS.stream().map(word -> metric.label() + '=' + word)
                : Stream.of(metric.id());
    }

    private List<String> defaultMetricIds(final RowPairing pairing) {
        final List<String> ids = new ArrayList<>();
        pairing.rows().forEach(run -> RowMetrics.primaryMetrics(run.row()).forEach(metric -> ids.add(metric.id())));
        if (shouldIncludeCosts) {
            costsOfAllRuns(pairing, CPU_METRIC_IDS).forEach(ids::add);
            costsOfAllRuns(pairing, abridgedColumnIds(pairing)).forEach(ids::add);
            costsOfAllRuns(pairing, ALLOCATION_METRIC_IDS).limit(1).forEach(ids::add);
        }
        return ids;
    }

    private static List<String> abridgedColumnIds(final RowPairing pairing) {
        return pairing.rows()
                .flatMap(run -> run.row().suite().stream())
                .flatMap(suite -> suite.columns().stream())
                .filter(SuiteColumn::abridged)
                .flatMap(column -> column.metrics().stream())
                .map(Metric::id)
                .toList();
    }

    private static Stream<String> costsOfAllRuns(final RowPairing pairing, final List<String> ids) {
        return ids.stream()
                .filter(id -> pairing.rows()
                        .allMatch(run -> find(run, id)
                                .filter(metric -> metric.kind() == MetricKind.COST)
                                .isPresent()));
    }

    private static Optional<Metric> find(final RunRow run, final String id) {
        return RowMetrics.find(run.row(), id).map(RowMetric::metric);
    }

    /** Reports a benchmark that ran in different JMH modes, such as average time and throughput. */
    private void checkMode(final RowPairing pairing) {
        final Optional<RowMetric> baseline = headline(pairing.baseline());
        final Optional<RowMetric> candidate = headline(pairing.candidate());
        if (baseline.isPresent()
                && candidate.isPresent()
                && pairing.rows().allMatch(runRow -> runRow.row().suite().isEmpty())
                && find(pairing.baseline().get(0), candidate.get().id()).isEmpty()
                && find(pairing.candidate().get(0), baseline.get().id()).isEmpty()) {
            errors.add(pairing.key() + ": the baseline has " + baseline.get().id() + " in "
                    + baseline.get().unit() + ", the candidate has "
                    + candidate.get().id() + " in "
                    + candidate.get().unit() + ": it was measured in another mode; not compared");
        }
    }

    private static Optional<RowMetric> headline(final List<RunRow> runs) {
        return runs.stream()
                .flatMap(run -> RowMetrics.firstPrimary(run.row()).stream())
                .findFirst();
    }

    /**
     * Returns one error for each metric that {@link #select} could not compare, and for each requested ID that no row has.
     */
    List<String> errors() {
        final List<String> allErrors = new ArrayList<>(errors);
        for (final String id : options.metrics()) {
            final List<Metric> counters = runs().flatMap(run -> RowMetrics.primaryMetrics(run.row()).stream())
                    .filter(metric -> metric.kind() == MetricKind.COUNTER)
                    .toList();
            if (counters.stream().anyMatch(counter -> id.equals(counter.id()) || id.equals(counter.label()))) {
                allErrors.add("metric " + id + ": a counter needs a direction, as in " + id.replace(":", "") + '='
                        + String.join("|", RunChecks.COUNTER_DIRECTIONS));
            } else if (runs().allMatch(run -> find(run, id).isEmpty())
                    && counters.stream()
                            .flatMap(ComparisonMetricSelector::spellings)
                            .noneMatch(id::equals)) {
                allErrors.add("metric " + id
                        + (pairings.isEmpty()
                                ? ": no row has it; 'show --format csv' lists the metrics"
                                : ": no compared row has it; known metrics: " + knownMetrics()));
            }
        }
        return allErrors;
    }

    private String knownMetrics() {
        final List<String> names = runs().flatMap(run -> RowMetrics.of(run.row()).stream())
                .flatMap(metric -> spellings(metric.metric()))
                .distinct()
                .sorted(Comparator.comparing(name -> name.contains(":"))) // the general metrics first
                .toList();
        return names.size() <= MAX_LISTED_METRICS
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, MAX_LISTED_METRICS)) + " and "
                        + (names.size() - MAX_LISTED_METRICS) + " more, which 'show --format csv' lists";
    }

    private Stream<RunRow> runs() {
        return pairings.stream().flatMap(RowPairing::rows);
    }
}
