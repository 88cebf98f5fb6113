package io.fizeau.results.choose;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.validity.FindingCategory;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row, assessed as if its scenario were the required scenario.
 *
 * @param runName the name of the run.
 * @param qualifiers the settings that distinguish candidates with the same transport, such as TCP's congestion control.
 * @param linkDifficulty the difficulty of the emulated link, compared with the required network.
 * @param difficulty the combined difficulty of link, rate and message size.
 * @param checks one check for each limit; empty if the row is invalid or did not reach its rate.
 * @param warnings the warnings about lost messages and the warm-up.
 */
record RowEvidence(
        String runName,
        RowKey key,
        String qualifiers,
        RelativeDifficulty linkDifficulty,
        RelativeDifficulty difficulty,
        int forkCount,
        List<LimitCheck> checks,
        CandidateAssessment assessment,
        List<String> warnings) {
    private static final int MIN_FORKS = 3;
    private static final double RATE_TOLERANCE = 0.005;

    /**
     * The default workload parameters. Rows with other values measure a workload that the requirements cannot describe.
     */
    private static final Map<String, String> DEFAULT_WORKLOAD = Map.of(
            "service", "none", "connections", "1", "arrivals", "constant", "workload", "none", "payload", "random");

    private static final Set<String> DEFAULT_QUALIFIERS = Set.of("", "host", "process");

    /** Returns empty unless the row measures message latency with the required load model. */
    static Optional<RowEvidence> of(final Run run, final Row row, final Requirements requirements) {
        final RowKey key = row.key();
        if (!isRelevant(row, requirements)) {
            return Optional.empty();
        }
        final RelativeDifficulty linkDifficulty = RelativeDifficulty.ofLink(key.param("impair"), requirements);
        final RelativeDifficulty rateDifficulty = requirements.ratePerSecond().isPresent()
                ? RelativeDifficulty.of(
                        key.number("rate"), requirements.ratePerSecond().getAsDouble(), RATE_TOLERANCE)
                : RelativeDifficulty.SAME;
        final int forkCount = row.successfulForks().size();
        final long forkCountAtRate = row.successfulForks().stream()
                .filter(RowEvidence::isRateReached)
                .count();
        // If no fork reached the rate, overload is the result and does not invalidate the row.
        final Validity validity = Validity.of(run, row)
                .filter(kind -> forkCountAtRate > 0 || kind.category() != FindingCategory.DELIVERY);
        final Optional<CandidateAssessment> unusableAssessment = checkUsable(run, validity, forkCount);
        final List<LimitCheck> checks = unusableAssessment.isPresent() || forkCountAtRate == 0
                ? List.of()
                : requirements.limits().stream()
                        .map(limit -> LimitCheck.of(row, limit))
                        .toList();
        final Validity relevantFindings = validity.filter(
                kind -> kind == FindingKind.WARM_UP_UNSETTLED || kind.category() == FindingCategory.DELIVERY);
        return Optional.of(new RowEvidence(
                run.name(),
                key,
                qualifiers(row),
                linkDifficulty,
                linkDifficulty
                        .combine(rateDifficulty)
                        .combine(RelativeDifficulty.of(key.number("messageBytes"), requirements.sizeBytes(), 0)),
                forkCount,
                checks,
                unusableAssessment.orElseGet(() -> assess(checks, forkCount, forkCountAtRate)),
                relevantFindings.warnings()));
    }

    AssessmentVerdict verdict() {
        return assessment.verdict();
    }

    boolean isUsable() {
        return assessment.reason() != AssessmentReason.INVALID && assessment.reason() != AssessmentReason.TOO_FEW_FORKS;
    }

    /** Returns the offered rate, or 0 for a closed loop. */
    double ratePerSecond() {
        return key.param("rate").isEmpty() ? 0 : key.number("rate");
    }

    /** Returns the check with the smallest margin. */
    Optional<LimitCheck> tightestCheck() {
        return checks.stream().min(Comparator.comparingDouble(LimitCheck::margin));
    }

    /** Returns the rate, the message size and the impairment. */
    String scenario() {
        final String impairment = key.param("impair");
        return Document.joinNonEmpty(
                ", ",
                ratePerSecond() > 0 ? NumberFormats.count(ratePerSecond()) + "/s" : "",
                key.param("messageBytes") + " B",
                impairment.equals("none") ? "" : impairment);
    }

    private static boolean isRelevant(final Row row, final Requirements requirements) {
        return row.suite().filter(Suite::messageLatency).isPresent()
                && OpenLoopMetrics.isOpenLoop(row)
                        == requirements.ratePerSecond().isPresent()
                && DEFAULT_WORKLOAD.entrySet().stream()
                        .allMatch(entry -> row.key()
                                .params()
                                .getOrDefault(entry.getKey(), entry.getValue())
                                .equals(entry.getValue()));
    }

    private static String qualifiers(final Row row) {
        return Stream.concat(row.suite().stream().flatMap(suite -> suite.qualifiers().stream()), Stream.of("server"))
                .map(row.key()::param)
                .filter(value -> !DEFAULT_QUALIFIERS.contains(value))
                .collect(Collectors.joining(" "));
    }

    private static boolean isRateReached(final ForkResult fork) {
        return !fork.note("sweepRateAchieved").equals("false") && OpenLoopMetrics.isRateSustained(fork);
    }

    private static Optional<CandidateAssessment> checkUsable(
            final Run run, final Validity validity, final int forkCount) {
        if (!run.manifest().complete() && run.manifest().sweep().isPresent()) {
            return Optional.of(new CandidateAssessment(
                    AssessmentReason.INVALID, "the sweep was stopped, so forks may be missing"));
        }
        return validity.firstReason()
                .map(finding -> new CandidateAssessment(AssessmentReason.INVALID, finding.text()))
                .or(() -> forkCount < MIN_FORKS
                        ? Optional.of(new CandidateAssessment(
                                AssessmentReason.TOO_FEW_FORKS, forkCount + " of the required " + MIN_FORKS))
                        : Optional.empty());
    }

    private static CandidateAssessment assess(
            final List<LimitCheck> checks, final int forkCount, final long forkCountAtRate) {
        if (forkCountAtRate == 0) {
            return new CandidateAssessment(AssessmentReason.RATE_NOT_REACHED, "");
        }
        for (final LimitCheck check : checks) {
            if (check.failedForkCount() == forkCount) {
                return new CandidateAssessment(
                        AssessmentReason.LIMIT_EXCEEDED, check.limit().metric().id());
            }
        }
        if (forkCountAtRate < forkCount) {
            return new CandidateAssessment(
                    AssessmentReason.FORKS_DISAGREE, forkCountAtRate + " of " + forkCount + " reached the rate");
        }
        for (final LimitCheck check : checks) {
            if (check.passedForkCount() < forkCount) {
                return new CandidateAssessment(
                        check.failedForkCount() > 0 ? AssessmentReason.FORKS_DISAGREE : AssessmentReason.UNCERTAIN,
                        check.limit() + " is confirmed by " + check.passedForkCount() + " of " + forkCount + " forks");
            }
        }
        return new CandidateAssessment(AssessmentReason.MET, "");
    }
}
