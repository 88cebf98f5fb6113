package io.fizeau.results.aa;

import io.fizeau.results.compare.Comparison;
import io.fizeau.results.compare.Comparison.Samples;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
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
 * What a run with identical variants shows about the machine: the false-positive rate and the detectable difference.
 *
 * @param comparisons those of each scenario's lead metric that have two valid sides and at least two paired rounds.
 */
public record AaFindings(RunEvaluation evaluation, List<Comparison> comparisons) {
    private static final int BLOCK_ROUNDS = 6;
    private static final List<Integer> ROUNDS = List.of(6, 10, 20, 50);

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
                        .filter(comparison ->
                                comparison.quotient() > 0 && comparison.ratio().pairs() >= 2)
                        .toList()));
    }

    /** Returns how often a paired test over a block of rounds is significant without correction. No round is used twice. */
    public Proportion falsePositives() {
        return significant(samples -> blocks(samples.baseline().size(), BLOCK_ROUNDS)
                .map(block -> new Samples(true, block.of(samples.baseline()), block.of(samples.candidate()))));
    }

    /** Returns how often earlier rounds of the baseline differ from later ones, as two consecutive runs would. */
    public Proportion falsePositivesWithoutInterleaving() {
        return significant(samples -> blocks(samples.baseline().size(), 2 * BLOCK_ROUNDS)
                .map(block -> block.of(samples.baseline()))
                .map(values -> new Samples(
                        false,
                        values.subList(0, values.size() / 2),
                        values.subList(values.size() / 2, values.size()))));
    }

    private Proportion significant(final Function<Samples, Stream<Samples>> split) {
        final List<Double> pValues = comparisons.stream()
                .map(Comparison::samples)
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
                        + Figures.counted(noisiest.ratio().pairs(), "round") + ": "
                        + Figures.percent(noisiest.ratio().detectableEffect(1)) + " in the noisiest scenario ("
                        + name(noisiest) + ")."));
        return sentences;
    }

    private static String rate(final Proportion rate) {
        return rate.hits() + " of " + Figures.counted(rate.trials(), "test") + " (95 % CI "
                + Figures.percent(rate.low()) + " to " + Figures.percent(rate.high()) + ')';
    }

    /** Returns the detectable difference of each comparison for several numbers of rounds. */
    public Grid table() {
        final Grid grid = new Grid(Stream.concat(
                        Stream.of(Column.left("detectable difference (80 % power)")),
                        ROUNDS.stream().map(rounds -> Column.right(rounds + " rounds")))
                .toArray(Column[]::new));
        comparisons.forEach(comparison -> grid.add(Stream.concat(
                        Stream.of(name(comparison)),
                        ROUNDS.stream()
                                .map(rounds -> Figures.percent(DetectableEffect.relative(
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
                .with("significant", rate.hits())
                .with("tests", rate.trials())
                .with("low", rate.low())
                .with("high", rate.high());
    }

    private String name(final Comparison comparison) {
        return evaluation.scenario(comparison.row()).fullTitle() + ", "
                + comparison.metric().label();
    }

    private record Block(int from, int to) {
        List<Double> of(final List<Double> values) {
            return values.subList(from, to);
        }
    }
}
