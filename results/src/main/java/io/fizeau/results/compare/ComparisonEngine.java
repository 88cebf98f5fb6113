package io.fizeau.results.compare;

import io.fizeau.results.compare.Comparison.Samples;
import io.fizeau.results.compare.Pairing.SessionRow;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.HolmCorrection;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Direction;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns pairings into verdicts. All comparisons pass through this class: variants or parameter values within a run, two
 * runs, and several sessions.
 *
 * <p>Holm's correction uses two families, so that allocation does not reduce the power for the primary metrics.
 */
final class ComparisonEngine {
    private final Design design;

    private ComparisonEngine(final Design design) {
        this.design = design;
    }

    /** Returns one comparison for each selected metric of each pairing, in that order. */
    static List<Comparison> compare(final List<Pairing> pairings, final Design design, final MetricSelection metrics) {
        final ComparisonEngine engine = new ComparisonEngine(design);
        final List<Comparison> comparisons = new ArrayList<>();
        for (final Pairing pairing : pairings) {
            metrics.of(pairing).forEach(metric -> comparisons.add(engine.estimate(pairing, metric)));
        }
        IntStream.range(0, comparisons.size())
                .filter(i -> comparisons.get(i).verdict().isTested())
                .boxed()
                .collect(Collectors.partitioningBy(
                        i -> MetricSelection.isAllocation(comparisons.get(i).metric())))
                .values()
                .forEach(family -> engine.test(comparisons, family));
        return List.copyOf(comparisons);
    }

    /** Replaces the comparisons at the given indexes with their tested versions. */
    private void test(final List<Comparison> comparisons, final List<Integer> family) {
        final double[] adjusted = HolmCorrection.adjust(family.stream()
                .mapToDouble(i -> comparisons.get(i).ratio().pValue())
                .toArray());
        for (int i = 0; i < adjusted.length; i++) {
            final Comparison comparison = comparisons.get(family.get(i));
            final Metric metric = comparison.metric();
            final Verdict verdict = Verdict.of(
                    comparison.ratio(), adjusted[i] < design.significance(), metric.better(), metric.threshold());
            final boolean hasUncertainFork = Stream.of(comparison.value(), comparison.baselineValue())
                    .anyMatch(value -> value.forks().uncertain() > 0 || value.isLowerBound());
            comparisons.set(
                    family.get(i),
                    comparison.withTest(
                            adjusted.length,
                            adjusted[i],
                            verdict == Verdict.EQUIVALENT && hasUncertainFork ? Verdict.INCONCLUSIVE : verdict));
        }
    }

    /** Returns the comparison before the test. It is {@link Verdict#INCONCLUSIVE} if it qualifies for one. */
    private Comparison estimate(final Pairing pairing, final Metric metric) {
        final Side baseline = new Side(usable(pairing.baseline(), pairing.candidate()), metric);
        final Side candidate = new Side(usable(pairing.candidate(), pairing.baseline()), metric);
        final Samples samples = samples(baseline, candidate);
        final boolean isAveraged = metric.aggregation() != Aggregation.MAX && metric.aggregation() != Aggregation.SUM;
        final boolean hasRatio = isAveraged && baseline.isPositive() && candidate.isPositive();
        final RatioEstimate ratio = hasRatio ? samples.ratio().atConfidence(design.confidence()) : RatioEstimate.NONE;
        final Verdict verdict;
        if (isInvalid(pairing.candidate())) {
            verdict = Verdict.INVALID;
        } else if (isInvalid(pairing.baseline())) {
            verdict = Verdict.INVALID_BASELINE;
        } else if (baseline.value.isPresent() != candidate.value.isPresent()) {
            verdict = baseline.value.isPresent() ? Verdict.MISSING : Verdict.NO_BASELINE;
        } else if (baseline.value.isPresent() && (metric.better() == Direction.NEITHER || !isAveraged)) {
            verdict = Verdict.NOT_TESTED;
        } else {
            verdict = hasRatio ? eligibility(baseline, candidate, ratio) : Verdict.NO_RATIO;
        }
        return new Comparison(
                pairing.baselineKey(),
                pairing.key(),
                metric,
                hasRatio ? baseline.value.withGeometricMean(geometricMean(samples.baseline())) : baseline.value,
                hasRatio ? candidate.value.withGeometricMean(geometricMean(samples.candidate())) : candidate.value,
                design,
                samples,
                ratio,
                Double.NaN,
                1,
                verdict,
                notes(pairing, baseline, candidate));
    }

    private Verdict eligibility(final Side baseline, final Side candidate, final RatioEstimate ratio) {
        if (design == Design.SESSION_CONFOUNDED
                || (design == Design.SESSIONS
                        && Math.min(ratio.baseCount(), ratio.candidateCount()) < Verdict.MIN_SESSIONS)) {
            return Verdict.SESSION_CONFOUNDED;
        }
        final int rounds = isPaired()
                ? ratio.pairs()
                : Math.min(
                        baseline.value.forks().count(), candidate.value.forks().count());
        if (rounds < Verdict.MIN_ROUNDS) {
            return Verdict.TOO_FEW_ROUNDS;
        }
        return baseline.value.isUncertain()
                        || candidate.value.isUncertain()
                        || (baseline.isCensored() && candidate.isCensored())
                ? Verdict.UNCERTAIN
                : Verdict.INCONCLUSIVE;
    }

    private boolean isPaired() {
        return design == Design.PAIRED || design == Design.SEQUENTIAL;
    }

    /** Returns whether too few valid sessions remain. Otherwise the invalid sessions are only excluded. */
    private boolean isInvalid(final List<SessionRow> sessions) {
        final int required = switch (design) {
            case PAIRED, SEQUENTIAL -> 1;
            case SESSIONS -> Verdict.MIN_SESSIONS;
            case SESSION_CONFOUNDED -> sessions.size();
        };
        return valid(sessions).size() < Math.min(required, sessions.size());
    }

    /** Returns the sessions whose forks count. An invalid side keeps all of them, so that its value can be shown. */
    private List<SessionRow> usable(final List<SessionRow> sessions, final List<SessionRow> others) {
        if (isInvalid(sessions)) {
            return sessions;
        }
        final Set<String> partners =
                valid(others).stream().map(SessionRow::interleavedId).collect(Collectors.toSet());
        final List<SessionRow> partnered = valid(sessions).stream()
                .filter(session -> partners.contains(session.interleavedId()))
                .toList();
        return isPaired() && !partnered.isEmpty() ? partnered : valid(sessions);
    }

    private static List<SessionRow> valid(final List<SessionRow> sessions) {
        return sessions.stream().filter(session -> session.validity().isValid()).toList();
    }

    private Samples samples(final Side baseline, final Side candidate) {
        return switch (design) {
            case PAIRED, SEQUENTIAL -> {
                final Set<String> rounds = new LinkedHashSet<>(baseline.byRound.keySet());
                rounds.addAll(candidate.byRound.keySet());
                yield new Samples(true, baseline.inRounds(rounds), candidate.inRounds(rounds));
            }
            case SESSIONS -> new Samples(false, baseline.bySession, candidate.bySession);
            case SESSION_CONFOUNDED ->
                new Samples(false, List.copyOf(baseline.byRound.values()), List.copyOf(candidate.byRound.values()));
        };
    }

    private static double geometricMean(final List<Double> values) {
        return RatioEstimate.geometricMean(Samples.array(values));
    }

    private static List<String> notes(final Pairing pairing, final Side baseline, final Side candidate) {
        final boolean batchesDiffer = !baseline.forks.isEmpty()
                && !candidate.forks.isEmpty()
                && !baseline.batchSizes().equals(candidate.batchSizes());
        return Stream.of(
                        Stream.of(pairing.note()),
                        reasons("baseline", pairing.baseline()),
                        reasons("candidate", pairing.candidate()),
                        Stream.of(
                                batchesDiffer
                                        ? "the batch sizes differ: " + baseline.batchSizes() + " in the baseline, "
                                                + candidate.batchSizes() + " in the candidate"
                                        : ""),
                        baseline.warnings().map("baseline: "::concat),
                        candidate.warnings().map("candidate: "::concat))
                .flatMap(notes -> notes)
                .filter(note -> !note.isEmpty())
                .toList();
    }

    private static Stream<String> reasons(final String side, final List<SessionRow> sessions) {
        final Map<Path, String> names = ShortNames.ofFiles(
                sessions.stream().map(session -> session.run().location()).toList());
        return sessions.stream().flatMap(session -> {
            final String where = sessions.size() == 1
                    ? side
                    : side + ", excluded: " + names.get(session.run().location());
            return session.validity().reasons().stream().map(reason -> where + ": " + reason);
        });
    }

    /** The values of one metric on one side. */
    private static final class Side {
        private final List<ForkResult> forks = new ArrayList<>();
        private final Map<String, Double> byRound = new LinkedHashMap<>();
        private final List<Double> bySession = new ArrayList<>();
        private final Measure measure;
        private final MetricValue value;

        Side(final List<SessionRow> sessions, final Metric metric) {
            measure = sessions.isEmpty()
                    ? new Measure(metric, fork -> Double.NaN)
                    : Measures.reported(sessions.get(0).row(), metric);
            for (final SessionRow session : sessions) {
                final List<ForkResult> own = session.row().okForks();
                final double[] values = own.stream()
                        .mapToDouble(fork -> measure.counted(measure.of(fork)))
                        .toArray();
                for (int i = 0; i < values.length; i++) {
                    final String round =
                            session.interleavedId() + ' ' + own.get(i).entry().round();
                    // Plain JMH files and separate sessions repeat round numbers.
                    byRound.put(byRound.containsKey(round) ? round + '#' + byRound.size() : round, values[i]);
                }
                forks.addAll(own);
                bySession.add(RatioEstimate.geometricMean(values));
            }
            value = MetricValue.of(measure, forks);
        }

        List<Double> inRounds(final Set<String> rounds) {
            return rounds.stream()
                    .map(round -> byRound.getOrDefault(round, Double.NaN))
                    .toList();
        }

        boolean isPositive() {
            return measure.counted(value.forks().min()) > 0;
        }

        boolean isCensored() {
            return measure.ofFork().isMedianCensored(forks);
        }

        String batchSizes() {
            return forks.stream()
                    .map(fork -> fork.note("clientBatchBytes"))
                    .map(bytes -> bytes.isEmpty() ? "not reported" : bytes + " B")
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" and "));
        }

        Stream<String> warnings() {
            final List<String> warnings = new ArrayList<>();
            final int absent = forks.size() - value.forks().count();
            if (value.isPresent() && absent > 0) {
                warnings.add(absent + " of " + Figures.counted(forks.size(), "fork") + " without " + measure.name());
            }
            WarmUpMetrics.warning(forks).ifPresent(warnings::add);
            if (forks.stream().anyMatch(StallMetrics::hasLegacyCorrection)) {
                warnings.add(Finding.warning(FindingKind.LEGACY_CORRECTION).text());
            }
            if (value.forks().uncertain() > 0) {
                warnings.add(measure.name() + " is uncertain in "
                        + value.forks().uncertain() + " of " + Figures.counted(forks.size(), "fork")
                        + ": too few messages or episodes, schedule lag, or (beyond p99) time slices");
            }
            return warnings.stream();
        }
    }
}
