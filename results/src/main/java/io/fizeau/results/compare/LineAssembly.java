package io.fizeau.results.compare;

import io.fizeau.results.compare.ComparedLine.ComparisonVerdict;
import io.fizeau.results.compare.RowMatching.MatchedRow;
import io.fizeau.results.compare.RowMatching.SessionRow;
import io.fizeau.results.compare.RunComparison.Design;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measure.Direction;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.RankComparison;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.TailWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Makes the line of one measure of one row. Its verdict is then final, or {@link ComparisonVerdict#INCONCLUSIVE} for all that the
 * test has to decide once the family is known. Stateless but for the design.
 */
final class LineAssembly {
    private static final RatioEstimate NO_RATIO = RatioEstimate.unpaired(new double[0], new double[0]);
    private static final RankComparison NO_RANKS = RankComparison.unpaired(new double[0], new double[0]);

    private final Design design;

    LineAssembly(final Design design) {
        this.design = design;
    }

    ComparedLine line(final MatchedRow row, final Measure measure) {
        final List<String> reasons = new ArrayList<>();
        if (!row.note().isEmpty()) {
            reasons.add(row.note());
        }
        if (measure.equals(Measures.NOTHING)) {
            addReasons(reasons, "base", row.base());
            addReasons(reasons, "candidate", row.candidate());
            reasons.add("no fork of either side has a number that can be compared");
            return line(row, measure, row.base(), row.candidate(), ComparisonVerdict.NO_VERDICT, reasons);
        }
        if (!isMeasured(row.base(), measure) || !isMeasured(row.candidate(), measure)) {
            reasons.add(oneSide(row, measure));
            return line(row, measure, row.base(), row.candidate(), ComparisonVerdict.ONE_SIDE_ONLY, reasons);
        }
        List<SessionRow> base = valid(row.base());
        List<SessionRow> candidate = valid(row.candidate());
        if (design == Design.PAIRED) {
            base = partnered(base, candidate);
            candidate = partnered(candidate, base);
        }
        final int least = design == Design.SESSIONS ? ComparisonVerdict.MIN_SESSIONS : 1;
        final boolean isAllOfASide = design == Design.SESSION_CONFOUNDED
                && (base.size() < row.base().size()
                        || candidate.size() < row.candidate().size());
        addReasons(reasons, "base", row.base());
        addReasons(reasons, "candidate", row.candidate());
        if (base.size() < least || candidate.size() < least || isAllOfASide) {
            final boolean isInvalid =
                    row.base().size() > base.size() || row.candidate().size() > candidate.size();
            if (!isInvalid) {
                reasons.add("in one session of a side only");
            }
            return line(
                    row,
                    measure,
                    row.base(),
                    row.candidate(),
                    isInvalid ? ComparisonVerdict.INVALID : ComparisonVerdict.SESSION_CONFOUNDED,
                    reasons);
        }
        if (!batchSizes(base).equals(batchSizes(candidate))) {
            reasons.add("the batch sizes differ: " + batchSizes(base) + " in the base, " + batchSizes(candidate)
                    + " in the candidate");
        }
        if (Stream.of(base, candidate).allMatch(side -> measure.ofFork().isMedianCensored(forks(side)))) {
            reasons.add(measure.name() + " is a lower bound on both sides: missing messages count as the deadline");
            return line(row, measure, base, candidate, ComparisonVerdict.NO_VERDICT, reasons);
        }
        return line(row, measure, base, candidate, ComparisonVerdict.INCONCLUSIVE, reasons);
    }

    private ComparedLine line(
            final MatchedRow row,
            final Measure measure,
            final List<SessionRow> base,
            final List<SessionRow> candidate,
            final ComparisonVerdict verdict,
            final List<String> reasons) {
        final Summary baseForks = summary(base, measure);
        final Summary candidateForks = summary(candidate, measure);
        addForks(reasons, "base", base, measure, baseForks);
        addForks(reasons, "candidate", candidate, measure, candidateForks);
        final double[] ofBase = values(base, measure);
        final double[] ofCandidate = values(candidate, measure);
        RatioEstimate ratio = NO_RATIO;
        RankComparison ranks = NO_RANKS;
        if (verdict != ComparisonVerdict.ONE_SIDE_ONLY) {
            final double[][] samples = samples(base, candidate, measure);
            final boolean isPaired = design == Design.PAIRED;
            ranks = isPaired
                    ? RankComparison.paired(samples[0], samples[1])
                    : RankComparison.unpaired(samples[0], samples[1]);
            final long nothing = DoubleStream.concat(Arrays.stream(ofBase), Arrays.stream(ofCandidate))
                    .filter(value -> measure.counted(value) <= 0)
                    .count();
            if (nothing > 0) {
                reasons.add("0 in " + nothing + " of " + (ofBase.length + ofCandidate.length)
                        + " forks: there is no ratio to nothing");
            } else {
                ratio = isPaired
                        ? RatioEstimate.paired(samples[0], samples[1])
                        : RatioEstimate.unpaired(samples[0], samples[1]);
            }
        }
        return new ComparedLine(
                row.key(),
                measure,
                baseForks,
                candidateForks,
                ratio,
                Double.NaN,
                ranks.pValue(),
                ranks.cliffsDelta(),
                ratio.detectableEffect(1),
                isInvalid(row.base()),
                verdict == ComparisonVerdict.INCONCLUSIVE
                        ? open(measure, ratio, ofBase, ofCandidate, reasons)
                        : verdict,
                reasons);
    }

    /** What the design, the number of forks and the measure leave to decide. */
    private ComparisonVerdict open(
            final Measure measure,
            final RatioEstimate ratio,
            final double[] base,
            final double[] candidate,
            final List<String> reasons) {
        if (measure.better() == Direction.NEITHER) {
            reasons.add("neither direction of " + measure.name() + " is better");
            return ComparisonVerdict.NO_VERDICT;
        }
        if (Double.isNaN(ratio.ratio())) {
            return ComparisonVerdict.NO_VERDICT;
        }
        if (design == Design.SESSION_CONFOUNDED) {
            return ComparisonVerdict.SESSION_CONFOUNDED;
        }
        final long least = design == Design.PAIRED
                ? ratio.baseCount()
                : Math.min(Summary.of(base).count(), Summary.of(candidate).count());
        if (least < ComparisonVerdict.MIN_FORKS) {
            reasons.add(least + (design == Design.PAIRED ? " rounds on both sides" : " forks a side")
                    + ": a verdict takes " + ComparisonVerdict.MIN_FORKS);
            return ComparisonVerdict.NO_VERDICT;
        }
        return Double.isNaN(ratio.pValue()) ? ComparisonVerdict.NO_VERDICT : ComparisonVerdict.INCONCLUSIVE;
    }

    private static Summary summary(final List<SessionRow> sessions, final Measure measure) {
        return ForkMetrics.over(forks(sessions), measure.ofFork());
    }

    private static List<ForkResult> forks(final List<SessionRow> sessions) {
        return sessions.stream()
                .flatMap(session -> session.row().okForks().stream())
                .toList();
    }

    private static String batchSizes(final List<SessionRow> sessions) {
        return forks(sessions).stream()
                .map(fork -> fork.note("clientBatchBytes"))
                .map(bytes -> bytes.isEmpty() ? "not reported" : bytes + " B")
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }

    /** Names the forks that do not count, or count with a value that is uncertain. */
    private static void addForks(
            final List<String> reasons,
            final String side,
            final List<SessionRow> sessions,
            final Measure measure,
            final Summary summary) {
        final int all = forks(sessions).size();
        if (summary.isPresent() && summary.count() < all) {
            reasons.add(side + ": " + (all - summary.count()) + " of " + all + " forks have no " + measure.name()
                    + " and do not count");
        }
        WarmUpMetrics.warning(forks(sessions)).ifPresent(warning -> reasons.add(side + ": " + warning));
        if (forks(sessions).stream().anyMatch(StallMetrics::hasLegacyCorrection)) {
            reasons.add(side + ": " + TailWarning.LEGACY_CORRECTION.text());
        }
        if (summary.uncertain() > 0) {
            reasons.add(side + ": " + measure.name() + " is uncertain in " + summary.uncertain() + " of " + all
                    + " forks: too few messages or episodes, or schedule lag");
        }
    }

    private static boolean isMeasured(final List<SessionRow> sessions, final Measure measure) {
        return sessions.stream().anyMatch(session -> session.measures().containsKey(measure.name()));
    }

    private static List<SessionRow> valid(final List<SessionRow> sessions) {
        return sessions.stream().filter(SessionRow::isValid).toList();
    }

    /** Of several sessions those that are invalid are left out, as long as enough are left; of one nothing is. */
    private boolean isInvalid(final List<SessionRow> sessions) {
        final int left = valid(sessions).size();
        return left < sessions.size()
                && (design == Design.SESSION_CONFOUNDED
                        || left < (design == Design.SESSIONS ? ComparisonVerdict.MIN_SESSIONS : 1));
    }

    private static List<SessionRow> partnered(final List<SessionRow> sessions, final List<SessionRow> others) {
        final Set<String> ids = others.stream().map(SessionRow::pairId).collect(Collectors.toSet());
        return sessions.stream()
                .filter(session -> ids.contains(session.pairId()))
                .toList();
    }

    private static void addReasons(final List<String> reasons, final String side, final List<SessionRow> sessions) {
        final Map<Path, String> names = ShortNames.ofFiles(
                sessions.stream().map(session -> session.run().location()).toList());
        for (final SessionRow session : sessions) {
            final String where = sessions.size() == 1
                    ? side
                    : side + ", left out: " + names.get(session.run().location());
            session.reasons().forEach(reason -> reasons.add(where + ": " + reason));
        }
    }

    private static String oneSide(final MatchedRow row, final Measure measure) {
        final boolean inBase = isMeasured(row.base(), measure);
        final List<SessionRow> missing = inBase ? row.candidate() : row.base();
        final String only = "only in the " + (inBase ? "base" : "candidate");
        return missing.isEmpty() ? only : only + ": no fork of the other side has " + measure.name();
    }

    /** The samples that a test takes of the base and of the candidate: forks in pairs, forks, or the geometric means of sessions. */
    private double[][] samples(final List<SessionRow> base, final List<SessionRow> candidate, final Measure measure) {
        if (design == Design.PAIRED) {
            final Map<String, Double> ofBase = byPair(base, measure);
            final Map<String, Double> ofCandidate = byPair(candidate, measure);
            ofBase.keySet().retainAll(ofCandidate.keySet());
            return new double[][] {
                ofBase.values().stream().mapToDouble(measure::counted).toArray(),
                ofBase.keySet().stream()
                        .mapToDouble(pair -> measure.counted(ofCandidate.getOrDefault(pair, Double.NaN)))
                        .toArray()
            };
        }
        return Stream.of(base, candidate)
                .map(side -> design == Design.SESSIONS
                        ? side.stream()
                                .mapToDouble(session ->
                                        RatioEstimate.geometricMean(counted(session.values(measure.name()), measure)))
                                .toArray()
                        : counted(values(side, measure), measure))
                .toArray(double[][]::new);
    }

    private static Map<String, Double> byPair(final List<SessionRow> sessions, final Measure measure) {
        final Map<String, Double> values = new LinkedHashMap<>();
        sessions.forEach(session -> values.putAll(session.byPair(measure.name())));
        return values;
    }

    /** The numbers of all forks of a side. */
    private static double[] values(final List<SessionRow> sessions, final Measure measure) {
        return sessions.stream()
                .flatMapToDouble(session -> Arrays.stream(session.values(measure.name())))
                .toArray();
    }

    private static double[] counted(final double[] values, final Measure measure) {
        return Arrays.stream(values).map(measure::counted).toArray();
    }
}
