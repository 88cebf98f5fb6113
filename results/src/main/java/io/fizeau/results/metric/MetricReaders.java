package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the functions that read a metric's value from a fork, including the derived metrics of {@link Metrics}.
 * Stateless.
 */
public final class MetricReaders {
    /** The id of a JMH primary result that is neither a time nor a rate. */
    static final String SCORE = "score";

    private static final double BYTES_PER_MB = 1e6;
    private static final String MODEL_PREFIX = "model:";

    private MetricReaders() {}

    static ForkMetric of(final Row row, final Metric metric) {
        final String id = metric.id();
        if (Metrics.PERCENTILES.contains(id)) {
            return Percentile.of(row, id);
        }
        // The subject of a fixed request is the server.
        if (WorkloadLabel.isRequest(row.key().params())
                && List.of(Metrics.CLIENT_CPU.id(), Metrics.CLIENT_ALLOCATION.id())
                        .contains(id)) {
            return fork -> Double.NaN;
        }
        if (JarMetrics.isSecondary(id)) {
            return JarMetrics.reader(metric);
        }
        return switch (id) {
            case "mean" ->
                row.suite().isPresent()
                        ? new MeanLatency(
                                OpenLoopMetrics.isOpenLoop(row), row.link().hasRandomLoss())
                        : ForkMetrics::sampledMeanNs;
            case "pooled.median" -> MetricReaders::pooledMedianNs;
            case "cpu.norm" -> sum(of(row, Metrics.CLIENT_CPU), of(row, Metrics.SERVER_CPU));
            case "time" -> ForkMetrics::timeNs;
            case "throughput" -> fork -> ratePerSecond(row, fork);
            case SCORE -> ForkMetrics::score;
            case "bandwidth" -> fork -> ratePerSecond(row, fork) * row.key().messageBytes() / BYTES_PER_MB;
            case "goodput" -> ForkMetrics::goodputMbit;
            case "batchBytes" -> MetricReaders::batchBytes;
            case "measured" -> OpenLoopMetrics::measuredMs;
            case "missing" -> OpenLoopMetrics::missingCount;
            case "model:goodput" -> modelValue(row);
            case "model:ratio" -> modelRatio(row);
            default -> secondary(row, id, metric.unit());
        };
    }

    private static ForkMetric sum(final ForkMetric first, final ForkMetric second) {
        return fork -> first.applyAsDouble(fork) + second.applyAsDouble(fork);
    }

    /** With {@code -bm}, the score of a suite that measures a rate can be its mean time per operation. */
    private static double ratePerSecond(final Row row, final ForkResult fork) {
        final double rate = ForkMetrics.throughputPerSecond(fork);
        return Double.isNaN(rate)
                        && row.suite()
                                .filter(suite -> suite.primaryMetrics().contains(Metrics.THROUGHPUT))
                                .isPresent()
                ? 1e9 / ForkMetrics.sampledMeanNs(fork)
                : rate;
    }

    private static ForkMetric secondary(final Row row, final String label, final String unit) {
        if (label.matches(".*:(p\\d{1,2}(\\.\\d+)?|max)")) {
            final int colon = label.lastIndexOf(':');
            return new Percentile(label.substring(0, colon), label.substring(colon + 1));
        }
        if (!OwnResults.contains(row, label)) {
            return JmhScores.reader(label);
        }
        if (unit.equals("#")) {
            return fork -> fork.secondary(label).isPresent() ? ForkMetrics.count(fork, label) : Double.NaN;
        }
        return new ForkMetric() {
            @Override
            public double applyAsDouble(final ForkResult fork) {
                return unit.equals("ns") && Responses.hasOnlyPlaceholders(fork)
                        ? Double.NaN
                        : ForkMetrics.secondary(fork, label);
            }

            @Override
            public boolean isCensored(final ForkResult fork) {
                return label.endsWith(":mean") && unit.equals("ns") && Saturation.isLatencyUnbounded(fork);
            }
        };
    }

    private static double pooledMedianNs(final ForkResult fork) {
        return fork.result()
                .filter(result ->
                        result.mode().equals("sample") && fork.samples().count() == 0)
                .map(result -> result.primary().percentile(50) * ForkMetrics.nsPerUnit(fork))
                .orElse(Double.NaN);
    }

    private static double batchBytes(final ForkResult fork) {
        final String bytes = fork.note(Notes.BATCH_BYTES.client());
        return bytes.matches("\\d{1,18}") ? Long.parseLong(bytes) : Double.NaN;
    }

    /** Returns the name of the goodput model that applies to a row, such as {@code pftk}; empty if none does. */
    public static String modelName(final Row row) {
        final Stream<String> models = switch (row.key().param("congestion")) {
            case "reno" -> Stream.of("pftk", "mathis");
            case "cubic" -> Stream.of("cubic");
            default -> Stream.of();
        };
        return models.filter(model -> row.successfulForks().stream()
                        .anyMatch(fork -> fork.secondary(MODEL_PREFIX + model).isPresent()))
                .findFirst()
                .orElse("");
    }

    private static ForkMetric modelValue(final Row row) {
        final String label = MODEL_PREFIX + modelName(row);
        return fork -> ForkMetrics.secondary(fork, label);
    }

    private static ForkMetric modelRatio(final Row row) {
        final ForkMetric predictedValue = modelValue(row);
        final ForkMetric measuredValue = of(row, Metrics.GOODPUT);
        return fork -> measuredValue.applyAsDouble(fork) / predictedValue.applyAsDouble(fork);
    }
}
