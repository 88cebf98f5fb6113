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
 * The results of an A/A run: the host's false-positive rate and the minimum detectable difference.
 *
 * @param comparisons the comparisons of each scenario's lead metric that have two valid sides and at least two paired
 *     rounds.
 */
public record AaFindings(RunEvaluation evaluation, List<MetricComparison> comparisons) {
    private static final int BLOCK_ROUNDS = 6;
    private static final List<Integer> ROUND_COUNTS = List.of(6, 10, 20, 50);

    /** Returns the findings, or empty if the run is not an A/A run. */
    public static Optional<AaFindings> of(final RunEvaluation evaluation) {
        if (!evaluation.run().manifest().comparison().isAa()) {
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

    /** Returns how often a paired test over a block of rounds is significant without correction. No round is used twice. */
    public Proportion falsePositives() {
        return significanceRate(samples -> blocks(samples.baseline().size(), BLOCK_ROUNDS)
                .map(block ->
                        new ComparisonSamples(true, block.of(samples.baseline()), block.of(samples.candidate()))));
    }

    /** Returns how often earlier rounds of the baseline differ from later ones, as two consecutive runs would. */
    public Proportion falsePositivesWithoutInterleaving() {
        return significanceRate(samples -> blocks(samples.baseline().size(), 2 * BLOCK_ROUNDS)
                .map(block -> block.of(samples.baseline()))
                .map(values -> new ComparisonSamples(
                        false,
                        values.subList(0, values.size() / 2),
                        values.subList(values.size() / 2, values.size()))));
    }

    private Proportion significanceRate(final Function<ComparisonSamples, Stream<ComparisonSamples>> split) {
        final List<Double> pValues = comparisons.stream()
                .map(MetricComparison::samples)
                .flatMap(split)
                .map(samples -> samples.ratio().pValue())
                .filter(p -> !p.isNaN())
                .toList();
        return new Proportion(
                (int) pValues.stream().filter(p -> p < Verdict.SIGNIFICANCE).count(), pValues.size());
    }

    private static Stream<Block> blocks(final int rounds, final int minSize) {
        final int count = rounds / minSize;
        return IntStream.range(0, count).mapToObj(i -> new Block(i * rounds / count, (i + 1) * rounds / count));
    }

    /** Returns the findings as sentences. */
    public List<String> sentences() {
        final Proportion paired = falsePositives();
        final Proportion separate = falsePositivesWithoutInterleaving();
        final List<String> sentences = new ArrayList<>();
        sentences.add("The variants are identical, so every difference is a false positive. "
                + (paired.trials() == 0
                        ? "A false-positive rate needs " + BLOCK_ROUNDS + " valid rounds: use --rounds 20."
                        : "False-positive rate: " + rate(paired) + "; 5 % is expected.")
                + (separate.trials() == 0 ? "" : " Without interleaving: " + rate(separate) + '.'));
        comparisons.stream()
                .max(Comparator.comparingDouble(comparison -> comparison.ratio().sdLog()))
                .ifPresent(noisiest -> sentences.add("Detectable difference of a single test with "
                        + NumberFormats.pluralize(noisiest.ratio().pairs(), "round") + ": "
                        + NumberFormats.percent(noisiest.ratio().detectableEffect(1)) + " in the noisiest scenario ("
                        + name(noisiest) + ")."));
        return sentences;
    }

    private static String rate(final Proportion rate) {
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
                        Stream.of(name(comparison)),
                        ROUND_COUNTS.stream()
                                .map(rounds -> NumberFormats.percent(DetectableEffect.relative(
                                        comparison.ratio().sdLog(), rounds))))
                .toList()));
        return grid;
    }

    /** Returns the false-positive rates for JSON. The records of the run contain the detectable differences. */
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

    private String name(final MetricComparison comparison) {
        return evaluation.scenario(comparison.row()).fullTitle() + ", "
                + comparison.metric().label();
    }

    private record Block(int from, int to) {
        List<Double> of(final List<Double> values) {
            return values.subList(from, to);
        }
    }
}
