package io.fizeau.results.validity;

import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.validity.Validity.Finding;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A reason why tail latency may be attributed to the wrong cause, host or transport. The row stays valid. */
public enum TailWarning {
    /** The independence check failed in at least one fork. */
    DEPENDENT_STALLS("stalls were not independent of the messages in some forks, which therefore exclude nothing"),
    /** The stalled fraction is consistently higher than that of the other transports in the same rounds. */
    STALLS_FOLLOW_TRANSPORT("stalled more than the other transports in the same rounds, so it may cause the stalls"),
    /** Other threads of the client or the server used a significant amount of CPU time. */
    OWN_THREADS("JIT, GC or transport threads used more than 1% of a CPU; their delays are not corrected"),
    /** The p99 is close to that of the in-process baseline with the same parameters. */
    NOISE_FLOOR("p99 is at the noise floor of this machine: the in-process baseline has a similar p99"),
    /** The fork removed stalls from its only distribution, so the raw values cannot be recovered. */
    LEGACY_CORRECTION("not raw: an earlier build removed host stalls from balancing, caching, failover and hit times");

    private static final double MAX_OWN_FRACTION = 0.01;
    private static final double MAX_FLOOR_RATIO = 1.5;
    private static final double MAX_STALL_RATIO = 1.5;
    private static final double MAX_STALL_EXCESS = 0.02;
    private static final int MIN_ROUNDS = 3;
    private static final double MIN_FRACTION_OF_ROUNDS = 0.8;
    private static final String P99 = "p99";

    private final String text;

    TailWarning(final String text) {
        this.text = text;
    }

    /** Returns the message, without the name of the row. */
    public String text() {
        return text;
    }

    /** Returns whether this warning applies to a row of the run; false if the row lacks the required metrics. */
    public boolean appliesTo(final Run run, final Row row) {
        return switch (this) {
            case DEPENDENT_STALLS ->
                row.okForks().stream().anyMatch(fork -> ForkMetrics.count(fork, StallMetrics.DEPENDENT) > 0);
            case STALLS_FOLLOW_TRANSPORT -> isStalledMoreThanPeers(run, row);
            case LEGACY_CORRECTION -> row.okForks().stream().anyMatch(StallMetrics::hasLegacyCorrection);
            case OWN_THREADS ->
                ForkMetrics.over(row, fork -> ForkMetrics.merged(fork, StallMetrics.OWN))
                                .median()
                        > MAX_OWN_FRACTION;
            case NOISE_FLOOR ->
                !isBaseline(run, row)
                        && run.rows().stream()
                                .anyMatch(
                                        other -> isBaseline(run, other) && isPeer(row, other) && isAtFloor(row, other));
        };
    }

    static Stream<Finding> findings(final Run run, final Row row) {
        return Stream.of(values())
                .filter(warning -> warning.appliesTo(run, row))
                .map(warning -> new Finding(false, warning.text));
    }

    private static boolean isStalledMoreThanPeers(final Run run, final Row row) {
        if (ForkMetrics.over(row, StallMetrics::fraction).count() < MIN_ROUNDS) {
            return false;
        }
        final List<ForkResult> peers = run.rows().stream()
                .filter(other -> isPeer(row, other))
                .flatMap(other -> other.okForks().stream())
                .toList();
        int higherRounds = 0;
        for (final ForkResult fork : row.okForks()) {
            final List<ForkResult> sameRound = peers.stream()
                    .filter(peer -> peer.entry().round() == fork.entry().round())
                    .toList();
            final double typical =
                    ForkMetrics.over(sameRound, StallMetrics::fraction).median();
            if (StallMetrics.fraction(fork) > Math.max(MAX_STALL_RATIO * typical, typical + MAX_STALL_EXCESS)) {
                higherRounds++;
            }
        }
        return higherRounds >= MIN_FRACTION_OF_ROUNDS * row.okForks().size();
    }

    private static boolean isAtFloor(final Row row, final Row baseline) {
        final Optional<CorrectedLatency> corrected = CorrectedLatency.of(row, P99);
        final Optional<CorrectedLatency> floor = CorrectedLatency.of(baseline, P99);
        if (corrected.isPresent() && floor.filter(CorrectedLatency::isPoint).isPresent()) {
            return isSimilar(corrected.get().highNs(), floor.orElseThrow().highNs());
        }
        final Percentile raw = Percentile.of(row, P99);
        return isSimilar(
                ForkMetrics.over(row, raw).median(),
                ForkMetrics.over(baseline, raw).median());
    }

    /** A row that is much faster than the baseline shows that the baseline is not the floor. */
    private static boolean isSimilar(final double p99Ns, final double baselineNs) {
        return Math.abs(Math.log(p99Ns / baselineNs)) <= Math.log(MAX_FLOOR_RATIO);
    }

    private static boolean isBaseline(final Run run, final Row row) {
        return !run.transport(row.key()).map(TransportEntry::competes).orElse(true);
    }

    /** Returns whether two rows differ only in their transport. */
    private static boolean isPeer(final Row row, final Row other) {
        if (!row.key().benchmark().equals(other.key().benchmark()) || row.key().equals(other.key())) {
            return false;
        }
        final Map<String, String> params = new HashMap<>(other.key().params());
        params.put("transport", row.key().transport());
        return params.equals(row.key().params());
    }
}
