package io.fizeau.results.metric;

import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SizeClass;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the metrics of a row and the functions that read them. A metric is declared by the row's suite or by
 * {@link Metrics}. JMH's primary result is interpreted according to its mode and unit. An undeclared secondary result
 * is descriptive: neither lower nor higher values are better. Stateless.
 */
public final class RowMetrics {
    /** A percentile jumps between messages with and without a loss, unless this many times its tail are hit. */
    private static final double LOSS_MARGIN = 2;

    private RowMetrics() {}

    /** Returns the metrics that at least one fork has a value for, starting with the primary metrics. */
    public static List<RowMetric> of(final Row row) {
        final Map<String, Metric> metrics = new LinkedHashMap<>();
        Stream.concat(primaryMetrics(row).stream(), ofJmhMode(row).stream())
                .forEach(metric -> metrics.putIfAbsent(metric.id(), metric));
        final Set<String> labels = new TreeSet<>();
        results(row).forEach(result -> labels.addAll(result.secondary().keySet()));
        JarMetrics.of(row).forEach(metric -> labels.remove(metric.label()));
        labels.forEach(label -> findDeclaration(row, label).ifPresent(metric -> metrics.putIfAbsent(label, metric)));
        // A column can be derived from a histogram, and then has no secondary result of its own.
        row.suite().ifPresent(suite -> suite.metrics().forEach(metric -> metrics.putIfAbsent(metric.id(), metric)));
        metrics.putIfAbsent(Metrics.CPU.id(), Metrics.CPU);
        return filterWithValues(row, metrics.values().stream()).toList();
    }

    /** Returns the results of JMH's profilers in a row that has no suite. */
    public static Stream<Metric> ofProfilers(final Row row) {
        return results(row)
                .filter(result -> row.suite().isEmpty())
                .limit(1)
                .flatMap(result -> result.secondary().keySet().stream().sorted())
                .filter(label -> JmhScores.lacksRawData(row, label) || !label.contains(":"))
                .filter(label -> JarMetrics.of(row).stream()
                        .noneMatch(metric -> metric.label().equals(label)))
                .flatMap(label -> findDeclaration(row, label).stream());
    }

    /**
     * Returns the secondary results that a benchmark without a suite declares: the methods of its group, and its counters. A JMH file
     * does not mark them. They are named like a field there, and have the unit of the score or of events.
     */
    public static Stream<Metric> ofBenchmark(final Row row) {
        return Stream.concat(
                JarMetrics.of(row).stream(),
                ofProfilers(row)
                        .filter(metric -> metric.id().chars().allMatch(Character::isJavaIdentifierPart))
                        .filter(metric -> List.of(row.unit(), "#").contains(metric.unit())));
    }

    /**
     * Returns the metric that a value of {@code --metric} names, if the row has it.
     *
     * @param selection an ID, or a counter with its direction, such as {@code delivered=higher}.
     */
    public static Optional<Metric> selected(final Row row, final String selection) {
        final String[] parts = selection.split("=", 2);
        if (parts.length == 1) {
            return JarMetrics.of(row).stream()
                    .filter(metric -> metric.label().equals(selection))
                    .findFirst()
                    .or(() -> find(row, selection).map(RowMetric::metric))
                    .map(metric ->
                            metric.better() == MetricDirection.NEITHER ? metric.withKind(MetricKind.COUNTER) : metric);
        }
        return ofBenchmark(row)
                .filter(metric -> metric.label().equals(parts[0]) && metric.better() == MetricDirection.NEITHER)
                .filter(_ -> RunChecks.COUNTER_DIRECTIONS.contains(parts[1]))
                .map(metric -> metric.withKind(MetricKind.COUNTER)
                        .withDirection(parts[1].equals("higher") ? MetricDirection.HIGHER : MetricDirection.LOWER))
                .findFirst();
    }

    /** Returns the metric with the given id, or empty if no fork of the row has a value for it. */
    public static Optional<RowMetric> find(final Row row, final String id) {
        return filterWithValues(row, findDeclaration(row, id).stream()).findFirst();
    }

    /** Returns the primary metrics that the row has values for, in the order of their declaration. */
    public static List<RowMetric> primary(final Row row) {
        return filterWithValues(row, primaryMetrics(row).stream()).toList();
    }

    /** Returns the first of {@link #primary}, or empty if every fork failed. */
    public static Optional<RowMetric> firstPrimary(final Row row) {
        return filterWithValues(row, primaryMetrics(row).stream()).findFirst();
    }

    /**
     * Returns the primary metrics of a suite on a path. Random loss moves a percentile only if it hits enough messages, but any
     * loss moves the mean. So the mean then joins a leading percentile, and leads unless the loss is certain to reach that.
     */
    public static List<Metric> primaryMetrics(final SuiteDescriptor suite, final LinkParameter link) {
        final List<Metric> declared = suite.primaryMetrics();
        final double percentBeyond = 100 - Metrics.percentOf(declared.get(0).id());
        if (Double.isNaN(percentBeyond) || !link.hasRandomLoss()) {
            return declared;
        }
        // In a closed loop, a whole burst can hit the retransmissions of one message.
        final boolean isReached =
                suite.loop() == LoadModel.OPEN && link.summedLossPercent() >= LOSS_MARGIN * percentBeyond;
        final List<Metric> metrics = new ArrayList<>(declared);
        metrics.remove(Metrics.MEAN);
        metrics.add(isReached ? 1 : 0, Metrics.MEAN);
        return List.copyOf(metrics);
    }

    /** Returns the primary metrics of the row's suite on its path. Without a suite, they follow from JMH's mode and unit. */
    public static List<Metric> primaryMetrics(final Row row) {
        if (row.suite().isPresent()) {
            return primaryMetrics(row.suite().get(), row.link());
        }
        final List<Metric> ofScore =
                row.mode().equals("sample") ? List.of(Metrics.SAMPLE_MEAN, Metrics.P50, Metrics.P99) : ofJmhMode(row);
        return Stream.concat(ofScore.stream(), JarMetrics.of(row).stream()).toList();
    }

    /** Returns the reader of a metric for a row. It yields NaN for a fork without a value. */
    public static RowMetric read(final Row row, final Metric metric) {
        return new RowMetric(metric, StateMetric.of(row, metric, MetricReaders.of(row, metric)));
    }

    /** Returns the value that tables report for a row: the metric, aggregated over all its successful forks. */
    public static MetricValue value(final Row row, final Metric metric) {
        return MetricValue.of(read(row, metric), row.successfulForks());
    }

    /** Returns the median latency of a row's largest size class, or else of all its messages. */
    public static double largeMessageLatencyNs(final Row row) {
        return List.of(SizeClass.values()).reversed().stream()
                .filter(sizeClass -> results(row)
                        .anyMatch(result -> result.secondary(sizeClass.id()).isPresent()))
                .findFirst()
                .map(sizeClass -> value(row, sizeClass.percentile("p50")))
                .orElseGet(() -> value(row, Metrics.P50))
                .value();
    }

    private static Stream<RowMetric> filterWithValues(final Row row, final Stream<Metric> metrics) {
        return metrics.map(metric -> read(row, metric))
                .filter(rowMetric ->
                        row.successfulForks().stream().anyMatch(fork -> !Double.isNaN(rowMetric.valueIn(fork))));
    }

    /** Returns the metrics that are derived from JMH's primary result. */
    private static List<Metric> ofJmhMode(final Row row) {
        final Stream<Metric> percentiles = Metrics.PERCENTILES.stream().map(Metrics::percentile);
        if (OpenLoopMetrics.isOpenLoop(row)) {
            return Stream.concat(percentiles, Stream.of(Metrics.SEND_RATE)).toList();
        }
        if (row.mode().equals("sample")
                || (row.mode().equals("avgt")
                        && row.suite().filter(SuiteDescriptor::messageLatency).isPresent())) {
            // A suite records every message, so JMH's mean adds nothing.
            return Stream.concat(
                            percentiles,
                            Stream.of(Metrics.SAMPLE_MEAN)
                                    .filter(mean -> row.suite().isEmpty()))
                    .toList();
        }
        if (row.successfulForks().isEmpty() && !row.mode().isEmpty()) {
            return List.of(row.mode().equals("thrpt") ? Metrics.THROUGHPUT : Metrics.TIME);
        }
        if (!Double.isNaN(ForkMetrics.nsPerOp(row.unit()))) {
            return List.of(Metrics.TIME);
        }
        if (!Double.isNaN(ForkMetrics.opsPerSecond(row.unit()))) {
            // For a suite, JMH's throughput mode only drives the load, so the score is the send rate.
            return List.of(row.suite().isEmpty() ? Metrics.THROUGHPUT : Metrics.SEND_RATE);
        }
        return List.of(
                row.mode().equals("thrpt")
                        ? Metric.higherIsBetter(MetricReaders.SCORE, MetricReaders.SCORE, row.unit())
                        : Metric.lowerIsBetter(MetricReaders.SCORE, MetricReaders.SCORE, row.unit()));
    }

    private static Optional<Metric> findDeclaration(final Row row, final String id) {
        // JMH repeats the percentiles of its samples as secondary results named p0.50 and so on.
        if (id.matches("p\\d\\.\\d+")) {
            return Optional.empty();
        }
        // If a fork has a load generator, the generator's histograms account for most of the JVM's allocation.
        final boolean isHarnessAllocation = id.equals(Metrics.JVM_ALLOCATION.id())
                && row.successfulForks().stream().anyMatch(ForkMetrics::hasLoadGenerator);
        return Stream.of(
                        row.suite().stream().flatMap(suite -> suite.metrics().stream()),
                        ofJmhMode(row).stream(),
                        JarMetrics.of(row).stream(),
                        row.suite().map(suite -> Metrics.MEAN).stream(),
                        Metrics.PERCENTILES.stream().map(Metrics::percentile),
                        Metrics.common(id).filter(metric -> !isHarnessAllocation).stream())
                .flatMap(stream -> stream)
                .filter(metric -> metric.id().equals(id))
                .findFirst()
                .or(() -> results(row)
                        .filter(result -> result.secondary(id).isPresent())
                        .findFirst()
                        .map(result -> OwnResults.contains(row, id)
                                ? Metric.descriptive(
                                        id, result.secondary(id).orElseThrow().unit())
                                : JmhScores.declare(result, id)));
    }

    private static Stream<JmhResult> results(final Row row) {
        return row.successfulForks().stream().flatMap(fork -> fork.result().stream());
    }
}
