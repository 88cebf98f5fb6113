package io.fizeau.results.compare;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StallRule;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.HolmCorrection;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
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
 * Turns {@link RowPairing}s into verdicts. All comparisons pass through this class: variants or parameter values within
 * a run, two runs, and several runs per side.
 *
 * <p>Holm's correction treats CPU time and allocation as a separate family of tests, so that they do not reduce the
 * statistical power for the primary metrics. It applies where a user looks for any change among many comparisons. A table of
 * different transports has no such family: each row answers its own question. See {@code docs/decisions/0043-the-first-result.md}.
 */
final class ComparisonEngine {
    /** The significance level of a run with a fixed number of rounds. */
    static final double SIGNIFICANCE = 0.05;

    private final ComparisonDesign design;
    private final double significance;

    private ComparisonEngine(final ComparisonDesign design, final double significance) {
        this.design = design;
        this.significance = significance;
    }

    /**
     * Returns one comparison for each selected metric of each pairing, in that order.
     *
     * @param isFamily whether Holm's correction applies.
     */
    static List<MetricComparison> compare(
            final List<RowPairing> pairings,
            final ComparisonDesign design,
            final double significance,
            final ComparisonMetricSelector metricSelector,
            final boolean isFamily) {
        final ComparisonEngine engine = new ComparisonEngine(design, significance);
        final List<MetricComparison> comparisons = new ArrayList<>();
        for (final RowPairing pairing : pairings) {
            metricSelector
                    .select(pairing)
                    .forEach(metric -> comparisons.add(engine.estimate(pairing, metric, metricSelector.checks())));
        }
        IntStream.range(0, comparisons.size())
                .filter(i -> comparisons.get(i).verdict().isTested())
                .boxed()
                .collect(Collectors.<Integer, Object>groupingBy(
                        i -> isFamily ? (Object) (comparisons.get(i).metric().kind() == MetricKind.COST) : i))
                .values()
                .forEach(family -> engine.applyTests(comparisons, family));
        return List.copyOf(comparisons);
    }

    /** Returns the candidate's value of any metric, at the host's speed in the baseline's rounds of a sequential run. */
    static MetricValue scaledValue(final RowPairing pairing, final Metric metric) {
        return new ComparisonEngine(ComparisonDesign.SEQUENTIAL, SIGNIFICANCE)
                .estimate(pairing, metric, RunChecks.DEFAULT)
                .value();
    }

    /** Replaces the comparisons at the given indexes with their tested versions. */
    private void applyTests(final List<MetricComparison> comparisons, final List<Integer> family) {
        final double[] pValues = family.stream()
                .mapToDouble(i -> comparisons.get(i).ratio().pValue())
                .toArray();
        final double[] adjustedPValues = HolmCorrection.adjust(pValues);
        final double[] alphas = HolmCorrection.levels(significance, pValues);
        for (int i = 0; i < adjustedPValues.length; i++) {
            final MetricComparison comparison = comparisons.get(family.get(i));
            final Metric metric = comparison.metric();
            final Verdict verdict = Verdict.of(
                    comparison.ratio(), adjustedPValues[i] < significance, metric.better(), metric.threshold());
            final boolean hasUncertainFork = Stream.of(comparison.value(), comparison.baselineValue())
                    .anyMatch(value -> value.forks().uncertainCount() > 0 || value.isLowerBound());
            comparisons.set(
                    family.get(i),
                    comparison.withTest(
                            adjustedPValues.length,
                            alphas[i],
                            adjustedPValues[i],
                            (verdict == Verdict.EQUIVALENT && hasUncertainFork)
                                            || restsOnLowerBound(comparison, verdict)
                                    ? Verdict.INCONCLUSIVE
                                    : verdict));
        }
    }

    /** Returns whether a difference is unproven, because the smaller value is only a lower bound. */
    private static boolean restsOnLowerBound(final MetricComparison comparison, final Verdict verdict) {
        final MetricValue smallerValue =
                comparison.ratio().ratio() < 1 ? comparison.value() : comparison.baselineValue();
        return verdict.isDifference() && smallerValue.isLowerBound();
    }

    /**
     * Returns the comparison before the significance test. Its verdict is {@link Verdict#INCONCLUSIVE} if it qualifies
     * for the test.
     */
    private MetricComparison estimate(final RowPairing pairing, final Metric metric, final RunChecks checks) {
        final SideValues baseline = new SideValues(usableRuns(pairing.baseline()), metric);
        final SideValues candidate = new SideValues(usableRuns(pairing.candidate()), metric);
        final ComparisonSamples samples = samples(baseline, candidate);
        final boolean isAveraged = metric.aggregation() != Aggregation.MAX && metric.aggregation() != Aggregation.SUM;
        final boolean hasRatio = isAveraged && baseline.isPositive() && candidate.isPositive();
        final RatioEstimate ratio = hasRatio ? samples.ratio().withConfidence(1 - significance) : RatioEstimate.NONE;
        // If the baseline went on without the candidate, both values refer to the host's speed in all the baseline's
        // rounds.
        final double hostFactor = design == ComparisonDesign.SEQUENTIAL
                ? geometricMean(List.copyOf(baseline.valuesByRound.values())) / geometricMean(samples.baseline())
                : 1;
        final Verdict verdict;
        if (isInvalid(pairing.candidate())) {
            verdict = Verdict.INVALID;
        } else if (isInvalid(pairing.baseline())) {
            verdict = Verdict.INVALID_BASELINE;
        } else if (baseline.value.isPresent() != candidate.value.isPresent()) {
            verdict = baseline.value.isPresent() ? Verdict.MISSING : Verdict.NO_BASELINE;
        } else if (baseline.value.isPresent() && (metric.better() == MetricDirection.NEITHER || !isAveraged)) {
            verdict = Verdict.NOT_TESTED;
        } else if (hasRatio && metric.kind() == MetricKind.TAIL && isSlicedUnequally(pairing, baseline, candidate)) {
            verdict = Verdict.SLICED_TAIL;
        } else {
            verdict = hasRatio ? preTestVerdict(baseline, candidate, ratio) : Verdict.NO_RATIO;
        }
        return new MetricComparison(
                pairing.baselineKey(),
                pairing.key(),
                metric,
                checks,
                hasRatio
                        ? baseline.value.withGeometricMean(geometricMean(samples.baseline()) * hostFactor)
                        : baseline.value,
                hasRatio
                        ? candidate.value.withGeometricMean(geometricMean(samples.candidate()) * hostFactor)
                        : candidate.value,
                design,
                samples,
                ratio,
                Double.NaN,
                1,
                significance,
                significance,
                verdict,
                notes(pairing, baseline, candidate));
    }

    /** Returns whether slice boundaries may delay the sides differently: one is not sliced, or their transports differ. */
    private static boolean isSlicedUnequally(
            final RowPairing pairing, final SideValues baseline, final SideValues candidate) {
        final boolean isSameTransport =
                pairing.baselineKey().transport().equals(pairing.key().transport());
        return isSameTransport
                ? baseline.isSliced() != candidate.isSliced()
                : baseline.isSliced() || candidate.isSliced();
    }

    private Verdict preTestVerdict(final SideValues baseline, final SideValues candidate, final RatioEstimate ratio) {
        if (design == ComparisonDesign.RUN_CONFOUNDED
                || (design == ComparisonDesign.RUNS
                        && Math.min(ratio.baseCount(), ratio.candidateCount()) < Verdict.MIN_RUNS)) {
            return Verdict.RUN_CONFOUNDED;
        }
        final int rounds = isPaired()
                ? ratio.pairs()
                : Math.min(
                        baseline.value.forks().count(), candidate.value.forks().count());
        if (rounds < Verdict.MIN_ROUNDS) {
            return Verdict.TOO_FEW_ROUNDS;
        }
        if (baseline.canStallsExplain(candidate) || candidate.canStallsExplain(baseline)) {
            return Verdict.HOST_STALLS;
        }
        return baseline.isUncertainWithoutStalls()
                        || candidate.isUncertainWithoutStalls()
                        || (baseline.isCensored() && candidate.isCensored())
                ? Verdict.UNCERTAIN
                : Verdict.INCONCLUSIVE;
    }

    private boolean isPaired() {
        return design == ComparisonDesign.PAIRED || design == ComparisonDesign.SEQUENTIAL;
    }

    /**
     * Returns whether a side has too few valid runs. If enough remain, the side is valid and its invalid runs
     * are excluded.
     */
    private boolean isInvalid(final List<RunRow> runs) {
        final int requiredCount = switch (design) {
            case PAIRED, SEQUENTIAL -> 1;
            case RUNS -> Verdict.MIN_RUNS;
            case RUN_CONFOUNDED -> runs.size();
        };
        return validRuns(runs).size() < Math.min(requiredCount, runs.size());
    }

    /**
     * Returns the runs whose forks are used. An invalid side keeps all of its runs, so that its value can be
     * shown.
     */
    private List<RunRow> usableRuns(final List<RunRow> runs) {
        return isInvalid(runs) ? runs : validRuns(runs);
    }

    private static List<RunRow> validRuns(final List<RunRow> runs) {
        return runs.stream().filter(runRow -> runRow.validity().isValid()).toList();
    }

    private ComparisonSamples samples(final SideValues baseline, final SideValues candidate) {
        return switch (design) {
            case PAIRED, SEQUENTIAL -> {
                final Set<String> rounds = new LinkedHashSet<>(baseline.valuesByRound.keySet());
                rounds.addAll(candidate.valuesByRound.keySet());
                if (design == ComparisonDesign.SEQUENTIAL
                        && !baseline.valuesByRound.isEmpty()
                        && !candidate.valuesByRound.isEmpty()) {
                    // A row that has its verdict leaves the run, and the later forks of the other side have no partner.
                    rounds.removeIf(round -> baseline.roundIndexes.getOrDefault(round, 0) > candidate.lastRound
                            || candidate.roundIndexes.getOrDefault(round, 0) > baseline.lastRound);
                }
                yield new ComparisonSamples(true, baseline.inRounds(rounds), candidate.inRounds(rounds));
            }
            case RUNS -> new ComparisonSamples(false, baseline.valuesByRun, candidate.valuesByRun);
            case RUN_CONFOUNDED ->
                new ComparisonSamples(
                        false,
                        List.copyOf(baseline.valuesByRound.values()),
                        List.copyOf(candidate.valuesByRound.values()));
        };
    }

    private static double geometricMean(final List<Double> values) {
        return RatioEstimate.geometricMean(ComparisonSamples.toArray(values));
    }

    private static List<String> notes(final RowPairing pairing, final SideValues baseline, final SideValues candidate) {
        final boolean batchesDiffer = !baseline.forks.isEmpty()
                && !candidate.forks.isEmpty()
                && !baseline.batchSizes().equals(candidate.batchSizes());
        return Stream.of(
                        Stream.of(pairing.warning()),
                        invalidReasons("baseline", pairing.baseline()),
                        invalidReasons("candidate", pairing.candidate()),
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

    private static Stream<String> invalidReasons(final String side, final List<RunRow> runs) {
        final Map<Path, String> names = ShortNames.ofFiles(
                runs.stream().map(runRow -> runRow.run().location()).toList());
        return runs.stream().flatMap(runRow -> {
            final String prefix = runs.size() == 1
                    ? side
                    : side + ", excluded: " + names.get(runRow.run().location());
            return runRow.validity().reasons().stream().map(reason -> prefix + ": " + reason);
        });
    }

    /** The values of one metric for the baseline or the candidate. */
    private static final class SideValues {
        private final List<ForkResult> forks = new ArrayList<>();
        private final Map<String, Double> valuesByRound = new LinkedHashMap<>();
        private final Map<String, Integer> roundIndexes = new LinkedHashMap<>();
        private final int lastRound;
        private final List<Double> valuesByRun = new ArrayList<>();
        private final RowMetric rowMetric;
        private final MetricValue value;

        SideValues(final List<RunRow> runs, final Metric metric) {
            rowMetric = runs.isEmpty()
                    ? new RowMetric(metric, fork -> Double.NaN)
                    : RowMetrics.read(runs.get(0).row(), metric);
            for (final RunRow run : runs) {
                final List<ForkResult> runForks = run.row().successfulForks();
                final double[] values = runForks.stream()
                        .mapToDouble(fork -> rowMetric.clampForRatio(rowMetric.valueIn(fork)))
                        .toArray();
                for (int i = 0; i < values.length; i++) {
                    final String round =
                            Integer.toString(runForks.get(i).entry().round());
                    roundIndexes.put(round, runForks.get(i).entry().round());
                    // Plain JMH files and separate runs repeat round numbers.
                    valuesByRound.put(
                            valuesByRound.containsKey(round) ? round + '#' + valuesByRound.size() : round, values[i]);
                }
                forks.addAll(runForks);
                valuesByRun.add(RatioEstimate.geometricMean(values));
            }
            value = MetricValue.of(rowMetric, forks);
            lastRound = runs.stream()
                    .flatMap(each -> each.row().forks().stream())
                    .mapToInt(fork -> fork.entry().round())
                    .max()
                    .orElse(-1);
        }

        List<Double> inRounds(final Set<String> rounds) {
            return rounds.stream()
                    .map(round -> valuesByRound.getOrDefault(round, Double.NaN))
                    .toList();
        }

        boolean isSliced() {
            return forks.stream().anyMatch(Slices::isSliced);
        }

        boolean isPositive() {
            return rowMetric.clampForRatio(value.forks().min()) > 0;
        }

        /**
         * Returns whether stalls determine this side's value, and are long enough to explain the other side's too.
         * Stalls only add latency, so a side whose value is beyond their reach is slower with or without them.
         */
        boolean canStallsExplain(final SideValues other) {
            return isDeterminedByStalls()
                    && other.value.value()
                            <= ForkMetrics.summarize(forks, StallRule::maxDelayNs)
                                    .median();
        }

        boolean isUncertainWithoutStalls() {
            return value.isUncertain() && !isDeterminedByStalls();
        }

        /** Returns whether stalls can determine the value of the median fork. */
        private boolean isDeterminedByStalls() {
            final double[] values = new double[forks.size()];
            final boolean[] isDetermined = new boolean[forks.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = rowMetric.valueIn(forks.get(i));
                isDetermined[i] = rowMetric.forkMetric().isDeterminedByStalls(forks.get(i));
            }
            return Summary.of(values, isDetermined).isMedianUncertain();
        }

        boolean isCensored() {
            return rowMetric.forkMetric().isMedianCensored(forks);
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
            final int absentCount = forks.size() - value.forks().count();
            if (value.isPresent() && absentCount > 0) {
                warnings.add(absentCount + " of " + NumberFormats.pluralize(forks.size(), "fork") + " without "
                        + rowMetric.id());
            }
            if (WarmUpMetrics.isUnsettled(forks)) {
                warnings.add(FindingKind.WARM_UP_UNSETTLED.label());
            }
            if (value.forks().uncertainCount() > 0) {
                warnings.add(rowMetric.id() + " is uncertain in "
                        + value.forks().uncertainCount() + " of " + NumberFormats.pluralize(forks.size(), "fork")
                        + ": host stalls, too few messages or episodes, schedule lag, or (beyond p99) time slices");
            }
            return warnings.stream();
        }
    }
}
