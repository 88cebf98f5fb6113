package io.fizeau.results.grid;

import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.RatioEstimate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Variance;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The noise of a grid's rows, from the differences between their forks. A few forks say little about a variance, so it is
 * moderated with that of the other rows, above all those with the same value (P. Baldi and A. D. Long, "A Bayesian framework for the analysis of microarray
 * expression data", Bioinformatics 17, 2001). Not thread-safe.
 */
final class Noise {
    /** The degrees of freedom that the other rows add to those of a row. */
    private static final double PRIOR_FREEDOM = 4;

    /** With fewer degrees of freedom, pairing the rounds costs more than it can gain. */
    private static final int MIN_PAIRED_FREEDOM = 3;

    /** From here on, Student's distribution is the normal one for our purpose. */
    private static final int MAX_FREEDOM = 1_000;

    private final Map<RowKey, Spread> byCell = new HashMap<>();
    private final Map<List<Object>, Spread> byValue = new HashMap<>();
    private final Map<List<Object>, Double> quantiles = new HashMap<>();
    private final Spread total;
    private final double totalFreedom;

    /** A sum of squared deviations. */
    private record Spread(double squares, double freedom) {
        static final Spread NONE = new Spread(0, 0);

        double variance() {
            return squares / freedom;
        }

        Spread plus(final Spread other) {
            return new Spread(squares + other.squares, freedom + other.freedom);
        }
    }

    /** Two rows that differ in one factor. */
    record Pair(Cell reference, Cell cell) {
        double log() {
            return cell.log() - reference.log();
        }
    }

    /**
     * Estimates the noise of usable rows.
     *
     * @param hasRounds whether the rows were interleaved. What all forks of a round share then cancels in a ratio.
     */
    Noise(final List<Cell> cells, final boolean hasRounds) {
        final boolean isPaired = hasRounds
                && cells.stream().map(Noise::rounds).distinct().count() == 1
                && (cells.size() - 1) * (cells.getFirst().forks().size() - 1) >= MIN_PAIRED_FREEDOM;
        final Map<Integer, Double> byRound = isPaired
                ? cells.stream()
                        .flatMap(cell -> cell.forks().stream())
                        .collect(Collectors.groupingBy(Cell.Fork::round, Collectors.averagingDouble(Cell.Fork::log)))
                : Map.of();
        // The means of the rounds take up as many degrees of freedom as one row has.
        final double share = isPaired ? 1 - 1.0 / cells.size() : 1;
        for (final Cell cell : cells) {
            final double[] logs = cell.forks().stream()
                    .mapToDouble(fork -> fork.log() - byRound.getOrDefault(fork.round(), 0.0))
                    .toArray();
            final int freedom = logs.length - 1;
            final Spread spread = new Spread(freedom * Variance.of(logs).getAsDouble() / share, freedom);
            byCell.put(cell.key(), spread);
            IntStream.range(0, cell.levels().size())
                    .forEach(factor -> byValue.merge(valueOf(cell, factor), spread, Spread::plus));
        }
        total = cells.stream().map(Cell::key).map(byCell::get).reduce(Spread.NONE, Spread::plus);
        totalFreedom = share * total.freedom();
    }

    private static List<Integer> rounds(final Cell cell) {
        return cell.forks().stream().map(Cell.Fork::round).sorted().toList();
    }

    private static List<Object> valueOf(final Cell cell, final int factor) {
        return List.of(factor, cell.levels().get(factor));
    }

    /**
     * Estimates the geometric mean of the ratios of some pairs, with the degrees of freedom of Welch and Satterthwaite. Ratios that
     * differ by more than their noise widen the interval.
     *
     * @param alpha 1 minus the confidence level.
     */
    RatioEstimate ratio(final List<Pair> pairs, final int factor, final double alpha) {
        double sum = 0;
        double uncertainty = 0;
        boolean isMeasured = true;
        for (final Pair pair : pairs) {
            for (final Cell cell : List.of(pair.reference(), pair.cell())) {
                final Spread spread = moderated(cell, factor);
                final double variance = spread.variance() / cell.forks().size();
                sum += variance;
                uncertainty += variance * variance / spread.freedom();
                isMeasured &= cell.forks().size() > 1;
            }
        }
        final double[] logs = pairs.stream().mapToDouble(Pair::log).toArray();
        final double error =
                Math.sqrt(Math.max(sum / logs.length, Variance.of(logs).getAsDouble()) / logs.length);
        final double welch = uncertainty > 0 ? sum * sum / uncertainty : MAX_FREEDOM;
        final int freedom = Math.clamp(Math.round(isMeasured ? Math.min(welch, totalFreedom) : welch), 1, MAX_FREEDOM);
        final double halfWidth = error
                * quantiles.computeIfAbsent(
                        List.of(freedom, alpha), _ -> TDistribution.of(freedom).inverseSurvivalProbability(alpha / 2));
        final double log = pairs.stream().mapToDouble(Pair::log).average().orElseThrow();
        return new RatioEstimate(
                0,
                logs.length,
                logs.length,
                Math.exp(log),
                Math.exp(log - halfWidth),
                Math.exp(log + halfWidth),
                Double.NaN,
                error,
                freedom);
    }

    /** Returns the spread of a row's forks, with what the other rows add to it. */
    private Spread moderated(final Cell cell, final int factor) {
        final Spread own = byCell.getOrDefault(cell.key(), Spread.NONE);
        if (own.freedom() == 0) {
            final double variance = Math.max(Math.pow(Effects.ASSUMED_NOISE, 2), cell.iterationVariance());
            return new Spread(variance * MAX_FREEDOM, MAX_FREEDOM);
        }
        final double weight = Math.min(PRIOR_FREEDOM, total.freedom() - own.freedom());
        // If forks are bimodal, the few rows of a value can all have a low variance by chance.
        final Spread pool = byValue.getOrDefault(valueOf(cell, factor), own)
                .plus(new Spread(PRIOR_FREEDOM * total.variance(), PRIOR_FREEDOM));
        // A low variance of other rows is no evidence that a high one is due to chance.
        final double prior = Math.max(pool.variance(), own.variance());
        return own.plus(new Spread(weight * prior, weight));
    }
}
