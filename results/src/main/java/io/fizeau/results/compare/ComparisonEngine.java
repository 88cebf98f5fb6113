package io.fizeau.results.compare;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ClockResolution;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RecordedStalls;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.StallRule;
import io.fizeau.results.metric.StateMetric;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.metric.WarmUpRules;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.HostState;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.Slices;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.FindingKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns {@link RowPairing}s into verdicts. All comparisons pass through this class: variants or parameter values within
 * a run, two runs, and several runs per side.
 *
 * <p>Where a user looks for any change among many comparisons, their intervals are simultaneous (O. J. Dunn, "Multiple comparisons
 * among means", JASA 56, 1961). Costs and counters are a second family, and the larger family sets the level of all intervals.
 * A table of different transports has no family: each row answers its own question. Nor have the {@link OneSidedBounds}.
 */
final class ComparisonEngine {
    /** The significance level of a run with a fixed number of rounds. */
    static final double SIGNIFICANCE = 0.05;

    /** What each of the five looks of a sequential run may spend on passing the gate. */
    static final double MIN_BOUND_ALPHA = 0.01;

    private final ComparisonDesign design;

    private ComparisonEngine(final ComparisonDesign design) {
        this.design = design;
    }

    /**
     * Returns one comparison for each selected metric of each pairing, in that order.
     *
     * @param isFamily whether Bonferroni's correction applies.
     */
    static List<MetricComparison> compare(
            final List<RowPairing> pairings,
            final ComparisonDesign design,
            final double significance,
            final ComparisonMetricSelector metricSelector,
            final boolean isFamily) {
        final ComparisonEngine engine = new ComparisonEngine(design);
        final List<Estimate> estimates = new ArrayList<>();
        for (final RowPairing pairing : pairings) {
            for (final Metric metric : metricSelector.select(pairing)) {
                final RunChecks checks = metricSelector.checks(pairing);
                // A state belongs to one run, and separate runs may have met different ones.
                estimates.add(
                        checks.failOnRegression() || !engine.isPaired()
                                ? engine.estimatePooled(pairing, metric, checks)
                                : engine.estimate(pairing, metric, checks));
            }
        }
        final double alpha = significance / (isFamily ? familySize(estimates) : 1);
        return estimates.stream()
                .map(estimate -> estimate.tested(alpha, Math.max(MIN_BOUND_ALPHA, significance / 2), isFamily))
                .toList();
    }

    /**
     * A comparison before its test, whose level depends on the others.
     *
     * @param ofStates the ratio in each state of the host for which the bounds must hold too.
     */
    private record Estimate(
            RowPairing pairing,
            MetricComparison comparison,
            DoubleFunction<RatioEstimate> ratioAtLevel,
            List<RatioEstimate> ofStates) {
        MetricComparison tested(final double alpha, final double boundAlpha, final boolean isFamily) {
            final RatioEstimate interval = interval(alpha);
            final RatioEstimate limits = 2 * boundAlpha == alpha ? interval : interval(2 * boundAlpha);
            double low = limits.low();
            double high = limits.high();
            for (final RatioEstimate ofState : ofStates) {
                low = Math.min(low, ofState.withConfidence(1 - 2 * boundAlpha).low());
                high = Math.max(high, ofState.withConfidence(1 - 2 * boundAlpha).high());
            }
            return comparison.tested(interval, alpha, new OneSidedBounds(low, high, boundAlpha), isFamily);
        }

        private RatioEstimate interval(final double alpha) {
            return ratioAtLevel.apply(1 - alpha).withMinHalfWidth(relativeResolution(pairing, comparison));
        }
    }

    private static long familySize(final List<Estimate> estimates) {
        final Map<Boolean, Long> sizes = estimates.stream()
                .map(Estimate::comparison)
                .filter(estimate -> estimate.verdict().isTested())
                .map(estimate -> estimate.metric().kind())
                .collect(Collectors.partitioningBy(
                        kind -> kind == MetricKind.COST || kind == MetricKind.COUNTER, Collectors.counting()));
        return Math.max(1, Collections.max(sizes.values()));
    }

    private static double relativeResolution(final RowPairing pairing, final MetricComparison estimate) {
        final double resolutionNs = pairing.rows()
                .mapToDouble(side -> ClockResolution.ofMetric(side.run(), side.row(), estimate.metric()))
                .max()
                .orElse(0);
        return resolutionNs
                / Math.min(estimate.value().value(), estimate.baselineValue().value());
    }

    /**
     * Returns the comparison before the significance test. Its verdict is {@link Verdict#INCONCLUSIVE} if it qualifies
     * for the test.
     */
    private Estimate estimate(final RowPairing pairing, final Metric metric, final RunChecks checks) {
        final SideValues baseline = new SideValues(usableRuns(pairing.baseline()), metric);
        final SideValues candidate = new SideValues(usableRuns(pairing.candidate()), metric);
        final ComparisonSamples samples = samples(baseline, candidate);
        final boolean isAveraged = metric.aggregation() != Aggregation.MAX && metric.aggregation() != Aggregation.SUM;
        final boolean hasRatio = isAveraged && baseline.isPositive() && candidate.isPositive();
        final RatioEstimate estimate = hasRatio ? samples.ratio() : RatioEstimate.NONE;
        // The forks of one run say nothing about the variation between runs, so their interval would be too narrow.
        final boolean isConfounded = isConfounded(estimate);
        final RatioEstimate ratio = isConfounded
                ? RatioEstimate.withoutInterval(0, estimate.baseCount(), estimate.candidateCount(), estimate.ratio())
                : estimate;
        final boolean isDescriptive = metric.better() == MetricDirection.NEITHER && metric.kind() != MetricKind.COUNTER;
        final Verdict verdict;
        if (isInvalid(pairing.candidate())) {
            verdict = Verdict.INVALID;
        } else if (isInvalid(pairing.baseline())) {
            verdict = Verdict.INVALID_BASELINE;
        } else if (baseline.value.isPresent() != candidate.value.isPresent()) {
            verdict = baseline.value.isPresent() ? Verdict.MISSING : Verdict.NO_BASELINE;

        } else if (baseline.value.isPresent() && (isDescriptive || !isAveraged)) {
            verdict = Verdict.NOT_TESTED;
        } else if (!isSameTransport(pairing) && has(pairing.candidate(), FindingKind.BUFFER_CAPPED)) {
            verdict = Verdict.BUFFER_CAPPED;
        } else if (!isSameTransport(pairing) && has(pairing.baseline(), FindingKind.BUFFER_CAPPED)) {
            verdict = Verdict.CAPPED_BASELINE;
        } else if (!isSameTransport(pairing) && has(pairing.candidate(), FindingKind.DEFAULT_WINDOW)) {
            verdict = Verdict.DEFAULT_WINDOW;
        } else if (!isSameTransport(pairing) && has(pairing.baseline(), FindingKind.DEFAULT_WINDOW)) {
            verdict = Verdict.BASELINE_WINDOW;
        } else if (hasRatio && candidate.value.isMerged() && isPaired() && !baseline.hasRoundsOf(candidate)) {
            verdict = Verdict.UNEQUAL_ROUNDS;
        } else if (hasRatio && isTail(metric) && isSlicedUnequally(pairing, baseline, candidate)) {
            verdict = Verdict.SLICED_TAIL;
        } else {
            verdict = hasRatio ? preTestVerdict(baseline, candidate, ratio) : Verdict.NO_RATIO;
        }
        final boolean hasMeans = hasRatio && !candidate.value.isMerged();
        final MetricComparison comparison = new MetricComparison(
                pairing.baselineKey(),
                pairing.key(),
                metric,
                checks,
                hasMeans ? baseline.mean(design) : baseline.value,
                hasMeans ? candidate.mean(design) : candidate.value,
                design,
                samples,
                ratio,
                SIGNIFICANCE,
                new OneSidedBounds(ratio.low(), ratio.high(), SIGNIFICANCE / 2),
                verdict,
                false,
                metric.kind() == MetricKind.CENTRAL && !isDescriptive
                        ? Steadiness.of(baseline.forks, candidate.forks, isPaired())
                        : Steadiness.UNKNOWN,
                notes(pairing, baseline, candidate));
        return new Estimate(
                pairing,
                comparison,
                hasRatio && !hasMeans && !isConfounded
                        ? level -> candidate.merged(design).ratioTo(baseline.merged(design), ratio.pairs(), level)
                        : ratio::withConfidence,
                List.of());
    }

    /** Uses all rounds. The bounds of a gate must not average away a regression in one state of the host. */
    private Estimate estimatePooled(final RowPairing pairing, final Metric metric, final RunChecks checks) {
        final Estimate pooled = estimate(pairing.with(Row::pooled), metric, checks);
        final List<RatioEstimate> ofStates = pairing.candidate().stream()
                .filter(_ -> isPaired())
                .map(RunRow::row)
                .flatMap(row -> row.states().stream()
                        .filter(state -> !state.isOnlyState()
                                && StateMetric.stateOf(row.inState(state), metric)
                                        .isPresent()))
                .map(state -> estimate(pairing.with(row -> row.inState(state)), metric, checks)
                        .comparison()
                        .ratio())
                .filter(ratio -> ratio.pairs() >= HostState.MIN_ROUNDS)
                .toList();
        return new Estimate(pooled.pairing(), pooled.comparison(), pooled.ratioAtLevel(), ofStates);
    }

    private static boolean isTail(final Metric metric) {
        return metric.kind() == MetricKind.TAIL && !metric.id().equals(Metrics.P50.id());
    }

    /** Returns whether slice boundaries may delay the sides differently: one is not sliced, or their transports differ. */
    private static boolean isSlicedUnequally(
            final RowPairing pairing, final SideValues baseline, final SideValues candidate) {
        return isSameTransport(pairing)
                ? baseline.isSliced() != candidate.isSliced()
                : baseline.isSliced() || candidate.isSliced();
    }

    private static boolean has(final List<RunRow> runs, final FindingKind kind) {
        return runs.stream().anyMatch(run -> run.validity().has(kind));
    }

    private static boolean isSameTransport(final RowPairing pairing) {
        return pairing.rows().map(RunRow::client).distinct().count() == 1;
    }

    private boolean isConfounded(final RatioEstimate ratio) {
        return design == ComparisonDesign.RUN_CONFOUNDED
                || (design == ComparisonDesign.RUNS
                        && Math.min(ratio.baseCount(), ratio.candidateCount()) < Verdict.MIN_RUNS);
    }

    private Verdict preTestVerdict(final SideValues baseline, final SideValues candidate, final RatioEstimate ratio) {
        if (isConfounded(ratio)) {
            return Verdict.RUN_CONFOUNDED;
        }
        final int rounds = isPaired()
                ? ratio.pairs() + Math.min(baseline.otherStateCount(), candidate.otherStateCount())
                : Math.min(
                        baseline.value.forks().count(), candidate.value.forks().count());
        if (rounds < Verdict.MIN_ROUNDS || (isPaired() && ratio.pairs() < HostState.MIN_ROUNDS)) {
            return Verdict.TOO_FEW_ROUNDS;
        }
        if (baseline.isStalledStream
                || candidate.isStalledStream
                || baseline.canStallsExplain(candidate)
                || candidate.canStallsExplain(baseline)) {
            return Verdict.HOST_STALLS;
        }
        return baseline.canBiasExplain(candidate)
                        || candidate.canBiasExplain(baseline)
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
                    // In a stored run, a row may have stopped before its baseline, whose later forks have no partner.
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

    private List<String> notes(final RowPairing pairing, final SideValues baseline, final SideValues candidate) {
        return Stream.of(
                        Stream.of(pairing.warning()),
                        invalidReasons("baseline", pairing.baseline()),
                        invalidReasons("candidate", pairing.candidate()),
                        difference("batch sizes", baseline.batchSizes(), candidate.batchSizes()),
                        // The harness chooses them by the host's CPUs, which are the same within a run.
                        isPaired()
                                ? Stream.<String>empty()
                                : difference("wait strategies", baseline.waitStrategies(), candidate.waitStrategies()),
                        baseline.warnings().map("baseline: "::concat),
                        candidate.warnings().map("candidate: "::concat))
                .flatMap(notes -> notes)
                .filter(note -> !note.isEmpty())
                .toList();
    }

    private static Stream<String> difference(final String subject, final String baseline, final String candidate) {
        return baseline.isEmpty() || candidate.isEmpty() || baseline.equals(candidate)
                ? Stream.empty()
                : Stream.of("the " + subject + " differ: " + baseline + " in the baseline, " + candidate
                        + " in the candidate");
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
        private final boolean isStalledStream;
        private final List<Double> valuesByRun = new ArrayList<>();
        private final List<RunRow> runs;
        private final RowMetric rowMetric;
        private final MetricValue value;

        SideValues(final List<RunRow> runs, final Metric metric) {
            this.runs = runs;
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
            isStalledStream = runs.stream().map(RunRow::row).anyMatch(StallRule::determinesThroughput);
            lastRound = runs.stream()
                    .flatMap(each -> each.row().forks().stream())
                    .mapToInt(fork -> fork.entry().round())
                    .max()
                    .orElse(-1);
        }

        /** Returns the number of forks that have no value because the host was in another state. */
        int otherStateCount() {
            return rowMetric.forkMetric() instanceof StateMetric
                    ? forks.size() - value.forks().count()
                    : 0;
        }

        /** Returns the mean over all of this side's forks or runs. The geometric mean of the unanswered requests would hide their bursts. */
        MetricValue mean(final ComparisonDesign design) {
            final double[] values = ComparisonSamples.toArray(
                    design == ComparisonDesign.RUNS ? valuesByRun : List.copyOf(valuesByRound.values()));
            return value.withGeometricMean(
                    rowMetric.id().equals(Metrics.UNANSWERED.id())
                            ? Arrays.stream(values)
                                    .filter(Double::isFinite)
                                    .average()
                                    .orElse(Double.NaN)
                            : RatioEstimate.geometricMean(values));
        }

        List<Double> inRounds(final Set<String> rounds) {
            return rounds.stream()
                    .map(round -> valuesByRound.getOrDefault(round, Double.NaN))
                    .toList();
        }

        boolean hasRoundsOf(final SideValues other) {
            return valuesByRound.keySet().equals(other.valuesByRound.keySet());
        }

        /** Returns the percentile with one cluster for each unit of sampling. */
        MergedPercentile merged(final ComparisonDesign design) {
            final MergedPercentile ofForks = rowMetric.forkMetric().merge(forks).orElseThrow();
            if (design != ComparisonDesign.RUNS) {
                return ofForks;
            }
            final List<Samples> ofRuns = runs.stream()
                    .flatMap(run -> rowMetric.forkMetric().merge(run.row().successfulForks()).stream())
                    .map(ofRun -> Samples.merge(ofRun.clusters()))
                    .filter(samples -> samples.count() > 0)
                    .toList();
            return new MergedPercentile(ofRuns, ofForks.percent(), ofForks.valueNs());
        }

        boolean isSliced() {
            return forks.stream().anyMatch(Slices::isSliced);
        }

        boolean isPositive() {
            return rowMetric.clampForRatio(value.forks().min()) > 0;
        }

        /**
         * Returns whether stalls determine this side's value, and can explain its difference from the other side's. They only add
         * latency, so they do not explain a higher value, unless that side may have had such stalls without recording them.
         */
        boolean canStallsExplain(final SideValues other) {
            final double reachNs = other.runs.stream().map(RunRow::row).allMatch(RecordedStalls::isRecorded)
                    ? value.value()
                    : ForkMetrics.summarize(forks, StallRule::maxDelayNs).max();
            return value.uncertainty() == Uncertainty.HOST_STALLS && other.value.value() <= reachNs;
        }

        /** Returns whether schedule lag or time slices may be the reason why this side is the slower one. */
        boolean canBiasExplain(final SideValues other) {
            return value.uncertainty().isBias() && other.value.value() <= value.value();
        }

        boolean isCensored() {
            return rowMetric.forkMetric().isMedianCensored(forks);
        }

        String batchSizes() {
            return forks.stream()
                    .map(fork -> fork.note(Notes.BATCH_BYTES.client()))
                    .map(bytes -> bytes.isEmpty() ? "not reported" : bytes + " B")
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" and "));
        }

        String waitStrategies() {
            return Stream.of(ForkSide.values())
                    .flatMap(side -> forks.stream()
                            .map(fork -> fork.note(Notes.WAITS.of(side)))
                            .filter(wait -> !wait.isEmpty())
                            .map(wait -> side.label() + '=' + wait))
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" "));
        }

        Stream<String> warnings() {
            final List<String> warnings = new ArrayList<>();
            final int absentCount = forks.size() - value.forks().count() - otherStateCount();
            if (value.isPresent() && absentCount > 0) {
                warnings.add(absentCount + " of " + NumberFormats.pluralize(forks.size(), "fork") + " without "
                        + rowMetric.id());
            }
            if (WarmUpRules.isUnsettled(forks)) {
                warnings.add("warm-up not settled");
            }
            if (value.isUncertain()) {
                warnings.add(
                        rowMetric.id() + " is uncertain: " + value.uncertainty().explanation());
            }
            return warnings.stream();
        }
    }
}
