package io.fizeau.results.slo;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingCategory;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The verdict on one row. A row meets or fails the limits only if all its forks agree. Immutable.
 *
 * @param reason a few words; empty if the requirements are met.
 */
public record SloCheck(SloVerdict verdict, String reason) {
    private static final SloCheck MET = new SloCheck(SloVerdict.MEETS, "");

    /** Checks a row against latency limits, and its transport against the labels of the required guarantees. */
    public static SloCheck of(
            final RunEvaluation evaluation,
            final ScenarioMember member,
            final List<SloLimit> limits,
            final List<String> needs) {
        // A row whose transport is not in the manifest is invalid.
        final List<String> missingGuarantees = new ArrayList<>(needs);
        missingGuarantees.removeAll(evaluation
                .run()
                .transport(member.key())
                .map(ManifestTransport::guarantees)
                .orElse(needs));
        if (!missingGuarantees.isEmpty()) {
            return fails("does not guarantee " + String.join(", ", missingGuarantees));
        }
        if (evaluation.run().manifest().lacksRounds()) {
            return undecided("the run is incomplete");
        }
        final Validity validity = evaluation.validity(member);
        final SloCheck forks = ofForks(member.row(), limits);
        // A missed rate or lost messages invalidate a row's latencies, but they are a result of the transport.
        final Optional<Finding> invalidReason = validity.filter(
                        kind -> forks.verdict != SloVerdict.FAILS || kind.category() != FindingCategory.DELIVERY)
                .firstReason();
        return invalidReason
                .map(finding -> undecided("invalid: " + finding.label()))
                .orElse(forks);
    }

    private static SloCheck ofForks(final Row row, final List<SloLimit> limits) {
        final List<SloCheck> checks =
                row.forks().stream().map(fork -> ofFork(row, fork, limits)).toList();
        if (checks.size() < 2) {
            return undecided("fewer than two forks");
        }
        final List<SloCheck> failures = checks.stream()
                .filter(check -> check.verdict == SloVerdict.FAILS)
                .toList();
        if (failures.isEmpty()) {
            return checks.stream()
                    .filter(check -> check.verdict == SloVerdict.UNDECIDED)
                    .findFirst()
                    .orElse(MET);
        }
        final String reasons = String.join(
                " or ", failures.stream().map(SloCheck::reason).distinct().toList());
        return failures.size() == checks.size()
                ? fails(reasons)
                : undecided(reasons + " in " + failures.size() + " of " + checks.size() + " forks");
    }

    private static SloCheck ofFork(final Row row, final ForkResult fork, final List<SloLimit> limits) {
        if (Saturation.isSaturated(fork)) {
            return fails("saturated");
        }
        if (!fork.entry().ok()) {
            return undecided("a fork failed");
        }
        if (OpenLoopMetrics.missingCount(fork) > 0 || ForkMetrics.count(fork, ForkMetrics.LOST) > 0) {
            return fails("messages missing");
        }
        for (final SloLimit limit : limits) {
            final Optional<String> exceeding = exceedingPercentile(row, fork, limit);
            if (exceeding.isPresent()) {
                return fails(exceeding.get() + " over " + NumberFormats.duration((double) limit.limitNs()));
            }
        }
        final double maxNs = RowMetrics.read(row, Metrics.MAX).forkMetric().applyAsDouble(fork);
        for (final SloLimit limit : limits) {
            final ForkMetric latency = RowMetrics.read(row, limit.metric()).forkMetric();
            // If every message was within the limit, neither stalls nor a small sample put that in doubt.
            final boolean isCertain = maxNs <= limit.limitNs() || !latency.isUncertain(fork);
            if (Double.isNaN(latency.applyAsDouble(fork)) || !isCertain || latency.isCensored(fork)) {
                return undecided(limit.name() + " is uncertain");
            }
        }
        return MET;
    }

    /** Returns the highest percentile, up to the limited one, that is certain and exceeds the limit. */
    private static Optional<String> exceedingPercentile(final Row row, final ForkResult fork, final SloLimit limit) {
        for (int i = Metrics.PERCENTILES.indexOf(limit.name()); i >= 0; i--) {
            final String name = Metrics.PERCENTILES.get(i);
            final ForkMetric latency =
                    RowMetrics.read(row, Metrics.percentile(name)).forkMetric();
            if (latency.applyAsDouble(fork) > limit.limitNs() && !latency.isUncertain(fork)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private static SloCheck fails(final String reason) {
        return new SloCheck(SloVerdict.FAILS, reason);
    }

    private static SloCheck undecided(final String reason) {
        return new SloCheck(SloVerdict.UNDECIDED, reason);
    }
}
