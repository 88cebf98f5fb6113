package io.fizeau.results.validity;

import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Suite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns if tail latency may be attributed to the wrong cause, host or transport. */
final class TailRules {
    private static final double MAX_BACKGROUND_CPU_FRACTION = 0.01;
    private static final double MAX_NOISE_FLOOR_RATIO = 1.5;
    private static final double MAX_STALL_RATIO = 1.5;
    private static final double MAX_STALL_EXCESS = 0.02;
    private static final int MIN_ROUNDS = 3;
    private static final double MIN_FRACTION_OF_ROUNDS = 0.8;
    private static final String P99 = "p99";

    private TailRules() {}

    static Stream<Finding> findings(final Run run, final Row row) {
        final Stream.Builder<FindingKind> kinds = Stream.builder();
        if (row.successfulForks().stream().anyMatch(fork -> ForkMetrics.count(fork, StallMetrics.DEPENDENT) > 0)) {
            kinds.add(FindingKind.DEPENDENT_STALLS);
        }
        if (isStalledMoreThanPeers(run, row)) {
            kinds.add(FindingKind.STALLS_FOLLOW_TRANSPORT);
        }
        if (ForkMetrics.summarize(row, fork -> ForkMetrics.mergedSecondary(fork, StallMetrics.BACKGROUND_THREADS))
                        .median()
                > MAX_BACKGROUND_CPU_FRACTION) {
            kinds.add(FindingKind.BACKGROUND_THREADS);
        }
        if (!isBaseline(run, row)
                && run.rows().stream()
                        .anyMatch(
                                other -> isBaseline(run, other) && isPeer(row, other) && isAtNoiseFloor(row, other))) {
            kinds.add(FindingKind.NOISE_FLOOR);
        }
        if (row.successfulForks().stream().anyMatch(StallMetrics::hasLegacyCorrection)) {
            kinds.add(FindingKind.LEGACY_CORRECTION);
        }
        return kinds.build().map(Finding::warning);
    }

    private static boolean isStalledMoreThanPeers(final Run run, final Row row) {
        if (ForkMetrics.summarize(row, StallMetrics::fraction).count() < MIN_ROUNDS) {
            return false;
        }
        final List<ForkResult> peers = run.rows().stream()
                .filter(other -> isPeer(row, other))
                .flatMap(other -> other.successfulForks().stream())
                .toList();
        int higherRoundCount = 0;
        for (final ForkResult fork : row.successfulForks()) {
            final List<ForkResult> sameRoundPeers = peers.stream()
                    .filter(peer -> peer.entry().round() == fork.entry().round())
                    .toList();
            final double peerMedian = ForkMetrics.summarize(sameRoundPeers, StallMetrics::fraction)
                    .median();
            if (StallMetrics.fraction(fork) > Math.max(MAX_STALL_RATIO * peerMedian, peerMedian + MAX_STALL_EXCESS)) {
                higherRoundCount++;
            }
        }
        return higherRoundCount
                >= MIN_FRACTION_OF_ROUNDS * row.successfulForks().size();
    }

    private static boolean isAtNoiseFloor(final Row row, final Row baseline) {
        final Optional<CorrectedLatency> corrected = CorrectedLatency.of(row, P99);
        final Optional<CorrectedLatency> floor = CorrectedLatency.of(baseline, P99);
        if (corrected.isPresent()
                && floor.filter(CorrectedLatency::isPointEstimate).isPresent()) {
            return isSimilar(corrected.get().highNs(), floor.orElseThrow().highNs());
        }
        final Percentile raw = Percentile.of(row, P99);
        return isSimilar(
                ForkMetrics.summarize(row, raw).median(),
                ForkMetrics.summarize(baseline, raw).median());
    }

    /**
     * Returns whether two values are similar in either direction. If a row is much faster than the baseline, the
     * baseline is not the noise floor.
     */
    private static boolean isSimilar(final double p99Ns, final double baselineNs) {
        return Math.abs(Math.log(p99Ns / baselineNs)) <= Math.log(MAX_NOISE_FLOOR_RATIO);
    }

    private static boolean isBaseline(final Run run, final Row row) {
        return !run.transport(row.key()).map(ManifestTransport::isRanked).orElse(true);
    }

    /** Returns whether two rows differ only in their transport and their variant. */
    private static boolean isPeer(final Row row, final Row other) {
        return row.key().benchmark().equals(other.key().benchmark())
                && !row.key().equals(other.key())
                && scenario(row).equals(scenario(other));
    }

    private static Map<String, String> scenario(final Row row) {
        final Map<String, String> params = new HashMap<>(row.key().params());
        params.remove(Suite.TRANSPORT);
        params.remove(Variant.PARAMETER);
        return params;
    }
}
