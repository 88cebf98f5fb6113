package io.fizeau.results.slo;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetric;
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
import java.util.function.Function;

/**
 * The verdict on one row. A percentile from p90 on meets or fails its limit only if its whole confidence interval does.
 * For anything else, all forks must agree. Immutable.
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
        final SloCheck check = ofRow(member.row(), limits);
        // A missed rate or lost messages invalidate a row's latencies, but they are a result of the transport.
        final Optional<Finding> invalidReason = validity.filter(
                        kind -> check.verdict != SloVerdict.FAILS || kind.category() != FindingCategory.DELIVERY)
                .firstReason();
        return invalidReason
                .map(finding -> undecided("invalid: " + finding.label()))
                .orElse(check);
    }

    private static SloCheck ofRow(final Row row, final List<SloLimit> limits) {
        if (row.forks().size() < 2) {
            return undecided("fewer than two forks");
        }
        final List<SloCheck> checks = new ArrayList<>(List.of(ofForks(row.forks(), SloCheck::ofDelivery)));
        for (final SloLimit limit : limits) {
            checks.add(ofPercentile(row, limit.name(), limit.limitNs()));
            // A lower percentile can show a failure where the limited one is uncertain.
            for (int i = Metrics.PERCENTILES.indexOf(limit.name()) - 1; i >= 0; i--) {
                Optional.of(ofPercentile(row, Metrics.PERCENTILES.get(i), limit.limitNs()))
                        .filter(check -> check.verdict == SloVerdict.FAILS)
                        .ifPresent(checks::add);
            }
        }
        return first(checks, SloVerdict.FAILS)
                .or(() -> first(checks, SloVerdict.UNDECIDED))
                .orElse(MET);
    }

    private static Optional<SloCheck> first(final List<SloCheck> checks, final SloVerdict verdict) {
        return checks.stream().filter(check -> check.verdict == verdict).findFirst();
    }

    private static SloCheck ofForks(final List<ForkResult> forks, final Function<ForkResult, SloCheck> ofFork) {
        final List<SloCheck> checks = forks.stream().map(ofFork).toList();
        final List<SloCheck> failures = checks.stream()
                .filter(check -> check.verdict == SloVerdict.FAILS)
                .toList();
        if (failures.isEmpty()) {
            return first(checks, SloVerdict.UNDECIDED).orElse(MET);
        }
        final String reasons = String.join(
                " or ", failures.stream().map(SloCheck::reason).distinct().toList());
        return failures.size() == checks.size()
                ? fails(reasons)
                : undecided(reasons + " in " + failures.size() + " of " + checks.size() + " forks");
    }

    private static SloCheck ofDelivery(final ForkResult fork) {
        if (Saturation.isSaturated(fork)) {
            return fails("saturated");
        }
        if (!fork.entry().ok()) {
            return undecided("a fork failed");
        }
        if (OpenLoopMetrics.missingCount(fork) > 0 || ForkMetrics.count(fork, ForkMetrics.LOST) > 0) {
            return fails("messages missing");
        }
        return MET;
    }

    private static SloCheck ofPercentile(final Row row, final String name, final long limitNs) {
        final RowMetric metric = RowMetrics.read(row, Metrics.percentile(name));
        final List<ForkResult> forks = row.successfulForks();
        final MetricValue value = MetricValue.of(metric, forks);
        // If every message was within the limit, neither stalls nor a small sample put that in doubt.
        if (RowMetrics.value(row, Metrics.MAX).value() <= limitNs && !value.isLowerBound()) {
            return MET;
        }
        final SloCheck uncertain = undecided(name + " is uncertain");
        if (!value.isPresent() || value.uncertainty().isBias()) {
            return uncertain;
        }
        final SloCheck within = value.isUncertain() || value.isLowerBound() ? uncertain : MET;
        final SloCheck beyond = fails(name + " over " + NumberFormats.duration((double) limitNs));
        final Optional<MergedPercentile> merged = metric.forkMetric().merge(forks);
        if (merged.isEmpty()) {
            return ofForks(forks, fork -> metric.valueIn(fork) > limitNs ? beyond : within);
        }
        final double lowNs = merged.get().lowNs();
        final double highNs = merged.get().highNs();
        if (lowNs > limitNs) {
            return beyond;
        }
        return highNs <= limitNs
                ? within
                : undecided(name + " is between " + NumberFormats.duration(lowNs) + " and "
                        + NumberFormats.duration(highNs));
    }

    private static SloCheck fails(final String reason) {
        return new SloCheck(SloVerdict.FAILS, reason);
    }

    private static SloCheck undecided(final String reason) {
        return new SloCheck(SloVerdict.UNDECIDED, reason);
    }
}
