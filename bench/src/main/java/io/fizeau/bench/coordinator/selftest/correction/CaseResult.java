package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.results.document.NumberFormats;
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
 * The expected and the measured p99 of a validation case. Immutable.
 *
 * @param validationCase the case.
 * @param expectedMinNs the minimum of the expected p99 over the baseline iterations.
 * @param expectedMaxNs the maximum of the expected p99; it differs from the minimum because the host's speed varies between
 *     iterations.
 * @param rawNs the raw p99.
 * @param corrected the stall-corrected p99 as shown in tables; empty if the fork reported none.
 * @param scoresByLabel the iteration's secondary results by label.
 */
public record CaseResult(
        ValidationCase validationCase,
        double expectedMinNs,
        double expectedMaxNs,
        double rawNs,
        Optional<CorrectedLatency> corrected,
        Map<String, Double> scoresByLabel) {
    private static final double POINT_ESTIMATE_TOLERANCE = 0.25;

    /**
     * Evaluates iterations of one fork that ran with the {@link ContentionProfiler}.
     *
     * @param baselines iterations without busy processes; only their raw latencies and logged pauses are used.
     * @param caseIteration the iteration of the case.
     */
    public static CaseResult of(
            final ValidationCase validationCase,
            final List<IterationResult> baselines,
            final IterationResult caseIteration) {
        final FaultWorkload workload = validationCase.workload();
        final String rawLabel = workload.isOpenLoop() ? IterationMetrics.RESPONSE : IterationMetrics.SERVICE;
        // A case without busy processes is itself a baseline, and the only one with the same host speed.
        final boolean isBaseline = validationCase.busyProcessCount() == 0;
        final DoubleSummaryStatistics expectedNs = Stream.concat(
                        baselines.stream(), isBaseline ? Stream.of(caseIteration) : Stream.empty())
                .mapToDouble(iteration -> workload.expectedP99Ns(
                        latency(iteration, rawLabel).orElseThrow(),
                        latency(iteration, ContentionProfiler.PAUSES_LABEL).orElseThrow()))
                .summaryStatistics();
        final double rawNs = p99Ns(caseIteration, rawLabel).orElseThrow();
        final Optional<CorrectedLatency> corrected = latency(caseIteration, StallMetrics.CORRECTED_LOW)
                .flatMap(low -> p99Ns(caseIteration, StallMetrics.CORRECTED)
                        .map(highNs -> CorrectedLatency.of(
                                (double) low.percentileNs(99), highNs, rawNs, (double) low.percentileNs(50))));
        final Map<String, Double> scoresByLabel = new LinkedHashMap<>();
        caseIteration.getSecondaryResults().forEach((label, result) -> scoresByLabel.put(label, result.getScore()));
        return new CaseResult(
                validationCase, expectedNs.getMin(), expectedNs.getMax(), rawNs, corrected, Map.copyOf(scoresByLabel));
    }

    /** Compares the corrected p99 with the expected p99. */
    public ValidationOutcome outcome() {
        if (corrected.isEmpty()) {
            return ValidationOutcome.UNCORRECTED;
        }
        final CorrectedLatency value = corrected.get();
        final double tolerance = value.isPointEstimate() ? POINT_ESTIMATE_TOLERANCE : 0;
        if (value.lowNs() <= expectedMaxNs * (1 + tolerance) && value.highNs() >= expectedMinNs * (1 - tolerance)) {
            return value.isPointEstimate() ? ValidationOutcome.POINT : ValidationOutcome.RANGE;
        }
        return validationCase.workload().isP99AtNoiseFloor() && value.highNs() < expectedMinNs
                ? ValidationOutcome.UNDETERMINED
                : ValidationOutcome.FAILED;
    }

    /** Formats the expected p99 with its unit. */
    public String expectedText() {
        return formatRange(expectedMinNs, expectedMaxNs);
    }

    /** Formats the corrected p99 with its unit. */
    public String correctedText() {
        return corrected
                .map(value -> formatRange(value.lowNs(), value.highNs()))
                .orElse(NumberFormats.NONE);
    }

    private static String formatRange(final double lowNs, final double highNs) {
        final String low = NumberFormats.duration(lowNs);
        final String high = NumberFormats.duration(highNs);
        return low.equals(high) ? high : low + " to " + high;
    }

    double score(final String label) {
        return scoresByLabel.getOrDefault(label, Double.NaN);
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
