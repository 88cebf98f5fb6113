package io.fizeau.results.table;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The steps of a rate sweep for one transport in one variant and scenario. A step is one fork at one offered rate.
 *
 * @param key the parameters without the rate; the benchmark name is empty.
 * @param name the variant and the transport.
 * @param shownParams its parameters that the user has set, or that differ between curves.
 * @param brackets the result of the search in each Slurm part of the run; at least one.
 * @param points the results in ascending order of rate, with the forks of all parts.
 * @param setupValidity the findings about the transport and the JVMs, which apply to all rates.
 */
public record SweepCurve(
        RowKey key,
        String name,
        List<String> shownParams,
        String waitStrategy,
        List<SweepBracket> brackets,
        List<SweepPoint> points,
        Validity setupValidity) {
    /** The parameter that varies along a curve. */
    static final String RATE = "rate";

    private static final double MAX_OVERLOAD = 1.5;

    /** Returns the message size, the impairment and the shown parameters. */
    public String scenario() {
        return scenario(_ -> true);
    }

    String scenario(final Predicate<String> hasParam) {
        return Phrases.joinNonEmpty(", ", key.workloadLabel(), key.param("impair"), settings(hasParam));
    }

    /** Returns some of the shown parameters with their values. */
    String settings(final Predicate<String> hasParam) {
        return shownParams.stream()
                .filter(hasParam)
                .map(param -> param + '=' + key.param(param))
                .collect(Collectors.joining(" "));
    }

    /** Returns whether a row is one of the steps. */
    public boolean contains(final Row row) {
        return withoutRate(row).equals(key.params());
    }

    /**
     * Returns the result of the part that sustained the lowest rate. Unfinished parts are considered only if all parts
     * are unfinished.
     */
    public SweepBracket bracket() {
        return brackets.stream()
                .min(Comparator.comparing(SweepBracket::isUnfinished)
                        .thenComparingDouble(SweepBracket::sustainedPerSecond))
                .orElseThrow();
    }

    /** Returns whether one part sustained a rate that is at least as high as a rate that failed in another part. */
    public boolean partsDisagree() {
        return brackets.stream()
                .anyMatch(bracket ->
                        brackets.stream().anyMatch(other -> bracket.sustainedPerSecond() >= other.failedPerSecond()));
    }

    /**
     * Returns the highest sustained rate. If the steps at that rate are invalid, returns the next lower valid
     * sustained rate, or 0 if there is none.
     */
    public double maxSustainedPerSecond() {
        final double sustainedPerSecond = bracket().sustainedPerSecond();
        if (points.stream()
                .noneMatch(point -> point.ratePerSecond() == sustainedPerSecond
                        && !point.validity().isValid())) {
            return sustainedPerSecond;
        }
        return points.stream()
                .filter(point -> point.ratePerSecond() < sustainedPerSecond)
                .filter(point ->
                        point.outcome() == RateOutcome.PASS && point.validity().isValid())
                .filter(point -> point.hasConfirmation() || !hasConfirmationAt(sustainedPerSecond))
                .mapToDouble(SweepPoint::ratePerSecond)
                .max()
                .orElse(0);
    }

    /** Returns {@link #maxSustainedPerSecond} as text, with "at least" unless the search found the limit, or "not found". */
    public String maxRateSummary() {
        final double maxPerSecond = maxSustainedPerSecond();
        return maxPerSecond > 0
                ? (isLimitFound() ? "" : "at least ") + NumberFormats.rate(maxPerSecond) + "/s"
                : "not found";
    }

    /** Returns whether the search found the limit. Otherwise the max sustained rate is a lower bound. */
    boolean isLimitFound() {
        final SweepBracket bracket = bracket();
        return bracket.state().equals("FOUND")
                && bracket.sustainedPerSecond() == maxSustainedPerSecond()
                && !bracket.generatorLimited()
                && !partsDisagree();
    }

    /** Returns whether the outcome of a step holds. That of a saturated step does, although its latencies are invalid. */
    boolean isOutcomeValid(final SweepPoint point) {
        return setupValidity.isValid() && point.validity().isValid();
    }

    /** Returns whether longer forks have decided a rate. */
    boolean hasConfirmationAt(final double ratePerSecond) {
        return points.stream().anyMatch(point -> point.ratePerSecond() == ratePerSecond && point.hasConfirmation());
    }

    /** Returns what limits the lowest rate that failed or, if that is unknown, a slightly higher one; empty if none failed, or the suite has no diagnosis. */
    Optional<Diagnosis> diagnosis(final Run run) {
        final List<String> limits = run.manifest().sweep().map(SweepResult::slo).orElse(List.of());
        final Optional<Metric> limited = SloLimit.parse(limits).stream()
                .max(Comparator.comparingDouble(SloLimit::percentile))
                .map(SloLimit::metric);
        final double failedPerSecond = bracket().failedPerSecond();
        final List<Diagnosis> diagnoses = SweepTable.steps(run, key)
                .filter(row -> row.key().number(RATE) >= failedPerSecond
                        && row.key().number(RATE) <= MAX_OVERLOAD * failedPerSecond)
                .flatMap(row -> (limited.isPresent() ? Diagnosis.of(row, limited.get()) : Diagnosis.of(row)).stream())
                .map(diagnosis -> diagnosis.bottleneck() == Bottleneck.OFFERED_RATE
                        ? new Diagnosis(Bottleneck.UNKNOWN, "the rate failed before anything was saturated")
                        : diagnosis)
                .toList();
        return diagnoses.stream()
                .filter(diagnosis -> diagnosis.bottleneck() != Bottleneck.UNKNOWN)
                .findFirst()
                .or(() -> diagnoses.stream().findFirst());
    }

    /** Returns what ends the highest rate. That is the harness also if it made a higher rate miss or invalid. */
    Optional<Bottleneck> bottleneck(final Run run) {
        final boolean hasSlowEmulator = points.stream()
                .filter(point -> point.ratePerSecond() > maxSustainedPerSecond()
                        && point.ratePerSecond() <= bracket().sustainedPerSecond())
                .anyMatch(point -> point.validity()
                        .firstReason()
                        .filter(reason -> reason.kind().equals(FindingKind.LINK_EMULATOR_LIMITED))
                        .isPresent());
        return bracket().generatorLimited() || hasSlowEmulator
                ? Optional.of(Bottleneck.HARNESS)
                : diagnosis(run).map(Diagnosis::bottleneck);
    }

    /** Returns the parameters that identify the curve of a row. */
    static Map<String, String> withoutRate(final Row row) {
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(RATE);
        return params;
    }
}
