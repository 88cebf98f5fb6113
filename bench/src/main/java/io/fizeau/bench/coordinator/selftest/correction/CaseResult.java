package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.StallMetrics;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.results.IterationResult;

/**
 * The known and the measured p99 of a case. Immutable.
 *
 * @param validationCase the case.
 * @param knownMinNs the min of the known p99 over the baseline iterations.
 * @param knownMaxNs the max. It differs because the host's speed changes between iterations.
 * @param rawNs the raw p99.
 * @param corrected the stall-corrected p99 as tables show it; empty if the fork offered none.
 * @param scalars the iteration's secondary results by label.
 */
public record CaseResult(
        ValidationCase validationCase,
        double knownMinNs,
        double knownMaxNs,
        double rawNs,
        Optional<CorrectedLatency> corrected,
        Map<String, Double> scalars) {
    private static final double POINT_TOLERANCE = 0.25;

    /** How the corrected p99 relates to the known one. */
    public enum Agreement {
        /** A point value within 25% of the known p99. */
        POINT,
        /** A range that contains the known p99. */
        RANGE,
        /** A value below a baseline that host stalls may have inflated; neither a pass nor a failure. */
        UNDETERMINED,
        /** The fork offered no correction. */
        UNCORRECTED,
        /** Any other point value or range. */
        FAILED
    }

    /**
     * Evaluates iterations of one fork that ran with the {@link ContentionProfiler}.
     *
     * @param baselines iterations without busy processes; only their raw latencies and logged pauses are used.
     * @param measured the iteration of the case.
     */
    public static CaseResult of(
            final ValidationCase validationCase,
            final List<IterationResult> baselines,
            final IterationResult measured) {
        final Workload workload = validationCase.workload();
        final String rawLabel = workload.isOpenLoop() ? LatencyFigures.RESPONSE : LatencyFigures.SERVICE;
        // A case without busy processes is itself a baseline, and the only one with the same host speed.
        final boolean isBaseline = validationCase.busyProcesses() == 0;
        final DoubleSummaryStatistics knownNs = Stream.concat(
                        baselines.stream(), isBaseline ? Stream.of(measured) : Stream.empty())
                .mapToDouble(iteration -> workload.knownP99Ns(
                        latency(iteration, rawLabel).orElseThrow(),
                        latency(iteration, ContentionProfiler.PAUSES).orElseThrow()))
                .summaryStatistics();
        final double rawNs = p99Ns(measured, rawLabel).orElseThrow();
        final Optional<CorrectedLatency> corrected = latency(measured, StallMetrics.CORRECTED_LOW)
                .flatMap(low -> p99Ns(measured, StallMetrics.CORRECTED)
                        .map(highNs -> CorrectedLatency.of(
                                (double) low.percentileNs(99), highNs, rawNs, (double) low.percentileNs(50))));
        final Map<String, Double> scalars = new LinkedHashMap<>();
        measured.getSecondaryResults().forEach((label, result) -> scalars.put(label, result.getScore()));
        return new CaseResult(
                validationCase, knownNs.getMin(), knownNs.getMax(), rawNs, corrected, Map.copyOf(scalars));
    }

    /** Compares the corrected p99 with the known one. */
    public Agreement agreement() {
        if (corrected.isEmpty()) {
            return Agreement.UNCORRECTED;
        }
        final CorrectedLatency shown = corrected.get();
        final double tolerance = shown.isPoint() ? POINT_TOLERANCE : 0;
        if (shown.lowNs() <= knownMaxNs * (1 + tolerance) && shown.highNs() >= knownMinNs * (1 - tolerance)) {
            return shown.isPoint() ? Agreement.POINT : Agreement.RANGE;
        }
        return validationCase.workload().isP99AtNoiseFloor() && shown.highNs() < knownMinNs
                ? Agreement.UNDETERMINED
                : Agreement.FAILED;
    }

    /** Formats the known p99 with its unit. */
    public String knownText() {
        return text(knownMinNs, knownMaxNs);
    }

    /** Formats the corrected p99 with its unit. */
    public String correctedText() {
        return corrected.map(shown -> text(shown.lowNs(), shown.highNs())).orElse(Figures.NONE);
    }

    private static String text(final double lowNs, final double highNs) {
        final String low = Figures.duration(lowNs);
        final String high = Figures.duration(highNs);
        return low.equals(high) ? high : low + " to " + high;
    }

    double scalar(final String label) {
        return scalars.getOrDefault(label, Double.NaN);
    }

    private static Optional<Double> p99Ns(final IterationResult iteration, final String label) {
        return latency(iteration, label).filter(latency -> latency.count() > 0).map(latency ->
                (double) latency.percentileNs(99));
    }

    private static Optional<LatencyDistribution> latency(final IterationResult iteration, final String label) {
        return iteration.getSecondaryResults().get(label) instanceof LatencyResult result
                ? Optional.of(result.distribution())
                : Optional.empty();
    }
}
