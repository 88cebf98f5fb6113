package io.fizeau.bench.selftest.correction;

import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.StallMetrics;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.results.IterationResult;

/**
 * The known and the measured p99 of a case. Immutable.
 *
 * @param validationCase the case.
 * @param knownNs the p99 that the workload has without host stalls.
 * @param rawNs the raw p99.
 * @param corrected the stall-corrected p99 as tables show it; empty if the fork offered none.
 * @param scalars the iteration's secondary results by label.
 */
public record CaseResult(
        ValidationCase validationCase,
        double knownNs,
        double rawNs,
        Optional<CorrectedLatency> corrected,
        Map<String, Double> scalars) {
    private static final double POINT_TOLERANCE = 0.25;

    /** The uncertainty of a known p99, which includes a measured round trip. A lower bound can be tighter than that. */
    private static final double KNOWN_UNCERTAINTY = 0.05;

    /** How the corrected p99 relates to the known one. */
    public enum Agreement {
        /** A point value within 25% of the known p99. */
        POINT,
        /** A range that contains the known p99. */
        RANGE,
        /** A range that misses the known p99 by no more than that value's own uncertainty. */
        NEAR_RANGE,
        /** A value below a reference that host stalls may have inflated; neither a pass nor a failure. */
        UNDETERMINED,
        /** The fork offered no correction. */
        UNCORRECTED,
        /** Any other point value or range. */
        FAILED
    }

    /**
     * Evaluates two iterations of one fork that ran with the {@link ContentionProfiler}.
     *
     * @param reference an iteration without busy processes; only its raw latencies and logged pauses are used.
     * @param measured the iteration of the case.
     */
    public static CaseResult of(
            final ValidationCase validationCase, final IterationResult reference, final IterationResult measured) {
        final Workload workload = validationCase.workload();
        final String rawLabel = workload.isOpenLoop() ? LatencyFigures.RESPONSE : LatencyFigures.SERVICE;
        final double knownNs = workload.knownP99Ns(
                latency(reference, rawLabel).orElseThrow(),
                latency(reference, ContentionProfiler.PAUSES).orElseThrow());
        final double rawNs = p99Ns(measured, rawLabel).orElseThrow();
        final Optional<CorrectedLatency> corrected = p99Ns(measured, StallMetrics.CORRECTED_LOW)
                .flatMap(lowNs -> p99Ns(measured, StallMetrics.CORRECTED)
                        .map(highNs -> CorrectedLatency.of(lowNs, highNs, rawNs)));
        final Map<String, Double> scalars = new LinkedHashMap<>();
        measured.getSecondaryResults().forEach((label, result) -> scalars.put(label, result.getScore()));
        return new CaseResult(validationCase, knownNs, rawNs, corrected, Map.copyOf(scalars));
    }

    /** Compares the corrected p99 with the known one. */
    public Agreement agreement() {
        if (corrected.isEmpty()) {
            return Agreement.UNCORRECTED;
        }
        final CorrectedLatency shown = corrected.get();
        final double error = Math.max(shown.lowNs() - knownNs, knownNs - shown.highNs()) / knownNs;
        if (shown.isPoint() && error <= POINT_TOLERANCE) {
            return Agreement.POINT;
        }
        if (error <= KNOWN_UNCERTAINTY) {
            return error <= 0 ? Agreement.RANGE : Agreement.NEAR_RANGE;
        }
        return validationCase.workload().isP99AtNoiseFloor() && shown.highNs() < knownNs
                ? Agreement.UNDETERMINED
                : Agreement.FAILED;
    }

    /** Formats the corrected p99 with its unit. */
    public String correctedText() {
        return corrected
                .map(shown -> (shown.isPoint() ? "" : Figures.duration(shown.lowNs()) + " to ")
                        + Figures.duration(shown.highNs()))
                .orElse(Figures.NONE);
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
