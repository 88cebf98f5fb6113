package io.fizeau.results.aa;

import io.fizeau.results.compare.ComparisonSamples;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.stats.DetectableEffect;
import io.fizeau.results.stats.Proportion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The results of an A/A run, which compares identical variants: the host's false-positive rate and the minimum
 * detectable difference.
 *
 * @param comparisons the comparisons of each scenario's lead metric in which both baseline and candidate are valid and
 *     have at least two paired rounds.
 */
public record AaFindings(RunEvaluation evaluation, List<MetricComparison> comparisons) {
    private static final int ROUNDS_PER_BLOCK = 6;
    private static final List<Integer> ROUND_COUNTS = List.of(6, 10, 20, 50);

    /** Returns the findings, or empty if the run is not an A/A run. */
    public static Optional<AaFindings> of(final RunEvaluation evaluation) {
        if (!evaluation.run().manifest().comparison().isAaRun()) {
            return Optional.empty();
        }
        return Optional.of(new AaFindings(
                evaluation,
                evaluation.scenarios().stream()
                        .flatMap(scenario -> scenario.members().stream()
                                .flatMap(member ->
                                        evaluation.comparison(member, evaluation.leadMetric(scenario)).stream()))
                        .filter(comparison -> comparison.reportedRatio() > 0
                                && comparison.ratio().pairs() >= 2)
                        .toList()));
    }

    /**
     * Returns how often a paired test over a block of rounds is significant without multiple-testing correction. No
     * round is used twice.
     */
    public Proportion falsePositives() {
        return significanceRate(samples -> blocks(samples.baseline().size(), ROUNDS_PER_BLOCK)
                .map(block -> new ComparisonSamples(
                        true, block.slice(samples.baseline()), block.slice(samples.candidate()))));
    }

    /**
     * Returns how often earlier rounds of the baseline differ significantly from later rounds. This simulates a
     * comparison of two consecutive runs.
     */
    public Proportion falsePositivesWithoutInterleaving() {
        return significanceRate(samples -> blocks(samples.baseline().size(), 2 * ROUNDS_PER_BLOCK)
                .map(block -> block.slice(samples.baseline()))
                .map(values -> new ComparisonSamples(
                        false,
                        values.subList(0, values.size() / 2),
                        values.subList(values.size() / 2, values.size()))));
    }

    private Proportion significanceRate(final Function<ComparisonSamples, Stream<ComparisonSamples>> splitter) {
        final List<Double> pValues = comparisons.stream()
                .map(MetricComparison::samples)
                .flatMap(splitter)
                .map(samples -> samples.ratio().pValue())
                .filter(p -> !p.isNaN())
                .toList();
        return new Proportion(
                (int) pValues.stream().filter(p -> p < Verdict.SIGNIFICANCE).count(), pValues.size());
    }

    private static Stream<RoundRange> blocks(final int rounds, final int minSize) {
        final int blockCount = rounds / minSize;
        return IntStream.range(0, blockCount)
                .mapToObj(i -> new RoundRange(i * rounds / blockCount, (i + 1) * rounds / blockCount));
    }

    /** Returns the findings as sentences. */
    public List<String> sentences() {
        final Proportion interleavedRate = falsePositives();
        final Proportion nonInterleavedRate = falsePositivesWithoutInterleaving();
        final List<String> sentences = new ArrayList<>();
        sentences.add("The variants are identical, so every difference is a false positive. "
                + (interleavedRate.trials() == 0
                        ? "A false-positive rate needs " + ROUNDS_PER_BLOCK + " valid rounds: use --rounds 20."
                        : "False-positive rate: " + formatRate(interleavedRate) + "; 5 % is expected.")
                + (nonInterleavedRate.trials() == 0
                        ? ""
                        : " Without interleaving: " + formatRate(nonInterleavedRate) + '.'));
        comparisons.stream()
                .max(Comparator.comparingDouble(comparison -> comparison.ratio().logRatioStdDev()))
                .ifPresent(noisiest -> sentences.add("Detectable difference of a single test with "
                        + NumberFormats.pluralize(noisiest.ratio().pairs(), "round") + ": "
                        + NumberFormats.percent(noisiest.ratio().detectableEffect(1)) + " in the noisiest scenario ("
                        + title(noisiest) + ")."));
        return sentences;
    }

    private static String formatRate(final Proportion rate) {
        return rate.successes() + " of " + NumberFormats.pluralize(rate.trials(), "test") + " (95 % CI "
                + NumberFormats.percent(rate.low()) + " to " + NumberFormats.percent(rate.high()) + ')';
    }

    /** Returns the detectable difference of each comparison for several numbers of rounds. */
    public Grid table() {
        final Grid grid = new Grid(Stream.concat(
                        Stream.of(GridColumn.left("detectable difference (80 % power)")),
                        ROUND_COUNTS.stream().map(rounds -> GridColumn.right(rounds + " rounds")))
                .toArray(GridColumn[]::new));
        comparisons.forEach(comparison -> grid.add(Stream.concat(
                        Stream.of(title(comparison)),
                        ROUND_COUNTS.stream()
                                .map(rounds -> NumberFormats.percent(DetectableEffect.relative(
                                        comparison.ratio().logRatioStdDev(), rounds))))
                .toList()));
        return grid;
    }

    /**
     * Returns the false-positive rates for JSON output. The detectable differences are part of the run's comparison
     * records instead.
     */
    public Fields fields() {
        return new Fields()
                .with("falsePositives", fields(falsePositives()))
                .with("falsePositivesWithoutInterleaving", fields(falsePositivesWithoutInterleaving()));
    }

    private static Fields fields(final Proportion rate) {
        return new Fields()
                .with("significant", rate.successes())
                .with("tests", rate.trials())
                .with("low", rate.low())
                .with("high", rate.high());
    }

    private String title(final MetricComparison comparison) {
        return evaluation.scenario(comparison.row()).fullTitle() + ", "
                + comparison.metric().label();
    }

    private record RoundRange(int fromIndex, int toIndex) {
        List<Double> slice(final List<Double> values) {
            return values.subList(fromIndex, toIndex);
        }
    }
}
