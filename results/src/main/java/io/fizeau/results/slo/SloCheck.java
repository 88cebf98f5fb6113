package io.fizeau.results.slo;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Responses;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Whether a row sustained its rate within latency limits: the one judge of {@code run --slo} and of a sweep. A percentile from
 * p90 on meets or fails its limit only if its whole confidence interval does. For anything else, all forks must agree. Immutable.
 *
 * @param reason a few words; empty if the requirements are met.
 */
public record SloCheck(SloVerdict verdict, String reason, SloCause cause) {
    private static final SloCheck MET = new SloCheck(SloVerdict.MEETS, "", SloCause.OTHER);

    /** A shorter measurement cannot tell a single pause from recurring ones whose backlog never drains. */
    private static final double MIN_MS_WITH_PAUSE = 4_000;

    /** The replayed part of a trace stands for its rate only if it offers this fraction of it. */
    private static final double MIN_OFFERED_FRACTION = 0.9;

    /** Checks a row against latency limits, and its transport against the labels of the required guarantees. */
    public static SloCheck of(
            final RunEvaluation evaluation,
            final ScenarioMember member,
            final List<SloLimit> limits,
            final List<String> needs) {
        return of(evaluation.run(), member.row(), evaluation.validity(member), limits, needs);
    }

    /** Checks the forks of a sweep at one rate in the same way. */
    public static SloCheck of(final Run run, final Row row, final List<SloLimit> limits, final List<String> needs) {
        return of(run, row, Validity.of(run, row), limits, needs);
    }

    private static SloCheck of(
            final Run run,
            final Row row,
            final Validity validity,
            final List<SloLimit> limits,
            final List<String> needs) {
        final Optional<SloCheck> lack = ofGuarantees(run, row.key(), needs);
        if (lack.isPresent()) {
            return lack.get();
        }
        if (run.manifest().lacksRounds()) {
            return incomplete();
        }
        final SloCheck check = row.forks().size() < 2
                ? undecided("fewer than two forks", SloCause.SHORT_MEASUREMENT)
                : provisional(run, row, limits);
        return validity.ofVerdict(check.hasFailure())
                .firstReason()
                .map(finding -> undecided("invalid: " + finding.label(), SloCause.OTHER))
                .orElse(check);
    }

    /** Returns the check of a rate whose forks have not all run. */
    public static SloCheck incomplete() {
        return undecided("the run is incomplete", SloCause.OTHER);
    }

    /** Returns the failure of a row whose transport lacks a required guarantee. One that is not in the manifest is invalid instead. */
    public static Optional<SloCheck> ofGuarantees(final Run run, final RowKey key, final List<String> needs) {
        final List<String> missing = new ArrayList<>(needs);
        missing.removeAll(run.transport(key).map(ManifestTransport::guarantees).orElse(needs));
        return Optional.of(new SloCheck(
                        SloVerdict.FAILS, "does not guarantee " + String.join(", ", missing), SloCause.GUARANTEE))
                .filter(_ -> !missing.isEmpty());
    }

    /**
     * Checks what the forks of a row have measured, even if it is a single one. The verdict holds only if the row is valid.
     *
     * @param limits without any, the row only has to sustain its rate.
     */
    public static SloCheck provisional(final Run run, final Row row, final List<SloLimit> limits) {
        final boolean mayLose = limits.isEmpty()
                && run.transport(row.key())
                        .filter(transport -> transport.guarantees().contains("reliable"))
                        .isEmpty();
        final List<SloCheck> checks =
                new ArrayList<>(List.of(ofForks(row.forks(), fork -> ofDelivery(row, fork, mayLose))));
        for (final SloLimit limit : limits) {
            checks.add(ofPercentile(row, limit.name(), limit.limitNs()));
            // A lower percentile can show a failure where the limited one is uncertain.
            for (int i = Metrics.PERCENTILES.indexOf(limit.name()) - 1; i >= 0; i--) {
                Optional.of(ofPercentile(row, Metrics.PERCENTILES.get(i), limit.limitNs()))
                        .filter(check -> check.verdict == SloVerdict.FAILS)
                        .ifPresent(checks::add);
            }
        }
        checks.add(ofCoverage(row));
        return first(checks, SloVerdict.FAILS)
                .or(() -> first(checks, SloVerdict.UNDECIDED))
                .orElse(MET);
    }

    /** Returns whether the row fails, or some of its forks did not deliver its messages. */
    public boolean hasFailure() {
        return verdict == SloVerdict.FAILS || cause == SloCause.SATURATION || cause == SloCause.LOSS;
    }

    /** Returns the reasons of some forks as one, which says how many they are; empty if there is none. */
    public static String countReasons(final List<String> reasons, final int forkCount) {
        final String text = String.join(" or ", reasons.stream().distinct().toList());
        return reasons.isEmpty() || forkCount == 1
                ? text
                : text + " in " + reasons.size() + " of " + forkCount + " forks";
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
        return new SloCheck(
                failures.size() == checks.size() ? SloVerdict.FAILS : SloVerdict.UNDECIDED,
                countReasons(failures.stream().map(SloCheck::reason).toList(), checks.size()),
                failures.get(0).cause);
    }

    private static SloCheck ofDelivery(final Row row, final ForkResult fork, final boolean mayLose) {
        if (fork.entry().findings().stream().anyMatch(ForkFinding::reportsFailedRequests)) {
            return new SloCheck(SloVerdict.FAILS, "requests failed", SloCause.SATURATION);
        }
        if (Saturation.isOverloaded(fork)) {
            return ForkMetrics.linkLoad(fork).isRelayLimited()
                    ? new SloCheck(SloVerdict.FAILS, "the link emulator was too slow", SloCause.EMULATOR)
                    : new SloCheck(
                            SloVerdict.FAILS,
                            Saturation.isLatencyUnbounded(fork) ? "saturated" : "requests unanswered",
                            SloCause.SATURATION);
        }
        if (!fork.entry().ok()) {
            return undecided("a fork failed", SloCause.FAILED_FORK);
        }
        final boolean hasLoss = OpenLoopMetrics.missingCount(fork) > 0 || ForkMetrics.count(fork, ForkMetrics.LOST) > 0;
        if (hasLoss && (!mayLose || Responses.areAllLost(fork))) {
            return new SloCheck(SloVerdict.FAILS, "messages missing", SloCause.LOSS);
        }
        return Responses.areMissing(row, fork) ? undecided("no responses", SloCause.SHORT_MEASUREMENT) : MET;
    }

    /** Checks that the measurement of an open loop stands for its rate. */
    private static SloCheck ofCoverage(final Row row) {
        if (RowMetrics.value(row, Metrics.REPLAY_FRACTION).isPresent()
                && RowMetrics.value(row, Metrics.SEND_RATE).value()
                        < MIN_OFFERED_FRACTION * row.key().number("rate")) {
            return undecided("the replayed start of the trace is below its mean rate", SloCause.SHORT_MEASUREMENT);
        }
        final List<ForkResult> forks = row.successfulForks();
        return forks.stream().mapToDouble(OpenLoopMetrics::measuredMs).sum() < MIN_MS_WITH_PAUSE
                        && forks.stream().anyMatch(Saturation::hasLongPause)
                ? undecided("a pause left a backlog", SloCause.SHORT_MEASUREMENT)
                : MET;
    }

    /** A bias only raises a latency, so it cannot put a met limit in doubt. Host stalls are part of the machine under test. */
    private static SloCheck ofPercentile(final Row row, final String name, final long limitNs) {
        final RowMetric metric = RowMetrics.read(row.pooled(), Metrics.percentile(name));
        final List<ForkResult> forks = row.successfulForks();
        final MetricValue value = MetricValue.of(metric, forks);
        // If every message was within the limit, a small sample does not put that in doubt.
        if (RowMetrics.value(row, Metrics.MAX).value() <= limitNs && !value.isLowerBound()) {
            return MET;
        }
        final SloCheck uncertain = undecided(name + " is uncertain", SloCause.SHORT_MEASUREMENT);
        if (!value.isPresent()) {
            return uncertain;
        }
        final Uncertainty uncertainty = value.uncertainty();
        final Optional<MergedPercentile> merged = metric.forkMetric().merge(forks);
        final boolean isSparse = value.isUncertain()
                && (!uncertainty.isBias() || metric.forkMetric().hasFewSamples(forks));
        final SloCheck within = isSparse || value.isLowerBound() ? uncertain : MET;
        final SloCheck beyond = beyond(name + " over " + NumberFormats.duration((double) limitNs), uncertainty);
        if (merged.isEmpty()) {
            return ofForks(forks, fork -> metric.valueIn(fork) > limitNs ? beyond : within);
        }
        if (forks.size() == 1) { // it has no interval
            return value.value() <= limitNs || isSparse ? within : beyond;
        }
        final double lowNs = merged.get().lowNs();
        final double highNs = merged.get().highNs();
        if (lowNs > limitNs) {
            final List<String> reasons = forks.stream()
                    .filter(fork -> metric.valueIn(fork) > limitNs)
                    .map(fork -> beyond.reason)
                    .toList();
            return new SloCheck(
                    beyond.verdict,
                    reasons.isEmpty() ? beyond.reason : countReasons(reasons, forks.size()),
                    beyond.cause);
        }
        return highNs <= limitNs
                ? within
                : undecided(
                        name + " is between " + NumberFormats.duration(lowNs) + " and "
                                + NumberFormats.duration(highNs),
                        SloCause.SHORT_MEASUREMENT);
    }

    private static SloCheck beyond(final String reason, final Uncertainty uncertainty) {
        return switch (uncertainty) {
            case NONE, FEW_EPISODES, FEW_LOSSES -> fails(reason);
            case HOST_STALLS -> fails(reason + " with host stalls");
            case SCHEDULE_LAG -> undecided(reason + ", but the load generator was late", SloCause.SCHEDULE_LAG);
            case UNUSABLE_LOG, TIME_SLICES -> undecided(reason + ", but " + uncertainty.explanation(), SloCause.OTHER);
        };
    }

    private static SloCheck fails(final String reason) {
        return new SloCheck(SloVerdict.FAILS, reason, SloCause.OTHER);
    }

    private static SloCheck undecided(final String reason, final SloCause cause) {
        return new SloCheck(SloVerdict.UNDECIDED, reason, cause);
    }
}
