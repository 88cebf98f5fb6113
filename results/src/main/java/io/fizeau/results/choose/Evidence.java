package io.fizeau.results.choose;

import io.fizeau.results.choose.Assessment.Reason;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Suite;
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
 * A row, assessed as if its scenario were the required one.
 *
 * @param run the name of the run.
 * @param qualifiers the settings that distinguish candidates with the same transport, such as TCP's congestion control.
 * @param link compares the emulated link with the required network.
 * @param demand compares link, rate and message size together.
 * @param checks one for each limit; none if the row is invalid or did not reach its rate.
 * @param warnings about lost messages and the warm-up.
 */
record Evidence(
        String run,
        RowKey key,
        String qualifiers,
        Demand link,
        Demand demand,
        int forks,
        List<LimitCheck> checks,
        Assessment assessment,
        List<String> warnings) {
    private static final int MIN_FORKS = 3;
    private static final double RATE_TOLERANCE = 0.005;

    /** Rows with other values measure a workload that the requirements cannot describe. */
    private static final Map<String, String> PLAIN_WORKLOAD =
            Map.of("service", "none", "connections", "1", "arrivals", "constant");

    private static final Set<String> DEFAULT_QUALIFIERS = Set.of("", "host", "process");

    /** Returns empty unless the row measures message latency with the required load model. */
    static Optional<Evidence> of(final Run run, final Row row, final Requirements needs) {
        final RowKey key = row.key();
        if (!isRelevant(row, needs)) {
            return Optional.empty();
        }
        final Demand link = Demand.ofLink(key.param("impair"), needs);
        final Demand rate = needs.ratePerSecond().isPresent()
                ? Demand.of(key.number("rate"), needs.ratePerSecond().getAsDouble(), RATE_TOLERANCE)
                : Demand.SAME;
        final int forks = row.okForks().size();
        final long reached =
                row.okForks().stream().filter(Evidence::isRateReached).count();
        // If no fork reached the rate, overload is the result and does not invalidate the row.
        final Validity validity =
                Validity.of(run, row).only(kind -> reached > 0 || kind.group() != FindingKind.Group.DELIVERY);
        final Optional<Assessment> unusable = unusable(run, validity, forks);
        final List<LimitCheck> checks = unusable.isPresent() || reached == 0
                ? List.of()
                : needs.limits().stream()
                        .map(limit -> LimitCheck.of(row, limit))
                        .toList();
        final Validity relevant = validity.only(
                kind -> kind == FindingKind.WARM_UP_UNSETTLED || kind.group() == FindingKind.Group.DELIVERY);
        return Optional.of(new Evidence(
                run.name(),
                key,
                qualifiers(row),
                link,
                link.and(rate).and(Demand.of(key.number("messageBytes"), needs.sizeBytes(), 0)),
                forks,
                checks,
                unusable.orElseGet(() -> assess(checks, forks, reached)),
                relevant.warnings()));
    }

    Assessment.Verdict verdict() {
        return assessment.verdict();
    }

    boolean isUsable() {
        return assessment.reason() != Reason.INVALID && assessment.reason() != Reason.TOO_FEW_FORKS;
    }

    /** Returns the offered rate, or 0 for a closed loop. */
    double ratePerSecond() {
        return key.param("rate").isEmpty() ? 0 : key.number("rate");
    }

    /** Returns the check with the smallest margin. */
    Optional<LimitCheck> tightest() {
        return checks.stream().min(Comparator.comparingDouble(LimitCheck::margin));
    }

    /** Returns the rate, the message size and the impairment. */
    String scenario() {
        final String impairment = key.param("impair");
        return Document.joined(
                ", ",
                ratePerSecond() > 0 ? Figures.count(ratePerSecond()) + "/s" : "",
                key.param("messageBytes") + " B",
                impairment.equals("none") ? "" : impairment);
    }

    private static boolean isRelevant(final Row row, final Requirements needs) {
        return row.suite().filter(Suite::messageLatency).isPresent()
                && OpenLoopMetrics.isOpenLoop(row) == needs.ratePerSecond().isPresent()
                && PLAIN_WORKLOAD.entrySet().stream()
                        .allMatch(plain -> row.key()
                                .params()
                                .getOrDefault(plain.getKey(), plain.getValue())
                                .equals(plain.getValue()));
    }

    private static String qualifiers(final Row row) {
        return Stream.concat(row.suite().stream().flatMap(suite -> suite.qualifiers().stream()), Stream.of("server"))
                .map(row.key()::param)
                .filter(value -> !DEFAULT_QUALIFIERS.contains(value))
                .collect(Collectors.joining(" "));
    }

    private static boolean isRateReached(final ForkResult fork) {
        return !fork.note("sweepRateKept").equals("false") && OpenLoopMetrics.isRateReached(fork);
    }

    private static Optional<Assessment> unusable(final Run run, final Validity validity, final int forks) {
        if (!run.manifest().complete() && run.manifest().sweep().isPresent()) {
            return Optional.of(new Assessment(Reason.INVALID, "the sweep was stopped, so forks may be missing"));
        }
        return validity.firstReason()
                .map(finding -> new Assessment(Reason.INVALID, finding.text()))
                .or(() -> forks < MIN_FORKS
                        ? Optional.of(new Assessment(Reason.TOO_FEW_FORKS, forks + " of the required " + MIN_FORKS))
                        : Optional.empty());
    }

    private static Assessment assess(final List<LimitCheck> checks, final int forks, final long reached) {
        if (reached == 0) {
            return new Assessment(Reason.RATE_NOT_REACHED, "");
        }
        for (final LimitCheck check : checks) {
            if (check.beyond() == forks) {
                return new Assessment(
                        Reason.LIMIT_EXCEEDED, check.limit().metric().id());
            }
        }
        if (reached < forks) {
            return new Assessment(Reason.FORKS_DISAGREE, reached + " of " + forks + " reached the rate");
        }
        for (final LimitCheck check : checks) {
            if (check.within() < forks) {
                return new Assessment(
                        check.beyond() > 0 ? Reason.FORKS_DISAGREE : Reason.UNCERTAIN,
                        check.limit() + " is confirmed by " + check.within() + " of " + forks + " forks");
            }
        }
        return new Assessment(Reason.MET, "");
    }
}
