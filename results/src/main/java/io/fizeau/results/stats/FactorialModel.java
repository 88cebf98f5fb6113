package io.fizeau.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ejml.data.DMatrixRMaj;
import org.ejml.dense.row.CommonOps_DDRM;
import org.ejml.dense.row.linsol.svd.SolvePseudoInverseSvd_DDRM;

/**
 * The least-squares model of a factorial experiment in blocks. The logarithm of a value is the sum of a term for its block, one for
 * each factor's level, and one for each pair of levels. What remains estimates the noise, so one value per cell suffices with three
 * factors. Cells may be missing. See R. Jain, "The Art of Computer Systems Performance Analysis" (1991), chapter 23. Immutable.
 */
public final class FactorialModel {
    /** The most terms of a model. One that would have more omits the pairs, whose effects then count as noise. */
    public static final int MAX_TERMS = 300;

    /** With fewer degrees of freedom, the pairs are omitted too. */
    private static final int MIN_DEGREES_OF_FREEDOM = 2;

    private static final double RANK_THRESHOLD = 1e-10;
    private static final double MIN_FREEDOM = 1e-6;

    /**
     * One measurement.
     *
     * @param cell the level of each factor.
     * @param block identifies the measurements that met similar conditions, such as those of one round.
     * @param value positive.
     */
    public record Observation(List<String> cell, int block, double value) {}

    private final Set<List<String>> cells = new LinkedHashSet<>();
    private final Map<List<Object>, Integer> termIndexes = new HashMap<>();
    private final boolean hasPairs;
    private final int firstBlock;
    private final DMatrixRMaj inverse;
    private final DMatrixRMaj coefficients;
    private final long degreesOfFreedom;
    private final double variance;
    private final Map<List<String>, CellNoise> noiseByCell = new LinkedHashMap<>();

    /**
     * The residuals of a cell, with the terms of its value.
     *
     * @param squares their sum of squares, each corrected for its leverage.
     */
    private record CellNoise(List<Integer> indexes, double squares, double degreesOfFreedom) {
        CellNoise plus(final CellNoise other) {
            return new CellNoise(indexes, squares + other.squares, degreesOfFreedom + other.degreesOfFreedom);
        }
    }

    private FactorialModel(final List<Observation> observations, final boolean hasPairs) {
        this.hasPairs = hasPairs;
        this.firstBlock = observations.get(0).block();
        observations.forEach(each -> cells.add(each.cell()));
        observations.forEach(each -> terms(each.cell(), each.block(), hasPairs)
                .forEach(term -> termIndexes.putIfAbsent(term, termIndexes.size())));
        final int size = termIndexes.size();
        final DMatrixRMaj gram = new DMatrixRMaj(size, size);
        final DMatrixRMaj moments = new DMatrixRMaj(size, 1);
        for (final Observation each : observations) {
            final int[] indexes = indexes(each.cell(), each.block());
            for (final int row : indexes) {
                moments.add(row, 0, Math.log(each.value()));
                Arrays.stream(indexes).forEach(column -> gram.add(row, column, 1));
            }
        }
        final SolvePseudoInverseSvd_DDRM solver = new SolvePseudoInverseSvd_DDRM(size, size);
        solver.setThreshold(RANK_THRESHOLD);
        solver.setA(gram.copy());
        inverse = new DMatrixRMaj(size, size);
        solver.invert(inverse);
        coefficients = CommonOps_DDRM.mult(inverse, moments, new DMatrixRMaj(size, 1));
        final long rank =
                Math.round(CommonOps_DDRM.trace(CommonOps_DDRM.mult(inverse, gram, new DMatrixRMaj(size, size))));
        degreesOfFreedom = observations.size() - rank;
        variance = observations.stream()
                        .mapToDouble(each -> Math.pow(Math.log(each.value()) - fittedLog(each.cell(), each.block()), 2))
                        .sum()
                / degreesOfFreedom;
        observations.forEach(each -> noiseByCell.merge(each.cell(), noise(each), CellNoise::plus));
    }

    private CellNoise noise(final Observation observation) {
        final int[] indexes = indexes(observation.cell(), observation.block());
        final double freedom = 1
                - Arrays.stream(indexes)
                        .mapToDouble(row -> Arrays.stream(indexes)
                                .mapToDouble(column -> inverse.get(row, column))
                                .sum())
                        .sum();
        final double residual = Math.log(observation.value()) - fittedLog(observation.cell(), observation.block());
        return new CellNoise(
                Arrays.stream(indexes(observation.cell(), firstBlock)).boxed().toList(),
                freedom > MIN_FREEDOM ? residual * residual / freedom : 0,
                freedom);
    }

    /** Returns whether the model has the pairs of levels, and so can show an interaction. */
    public boolean hasPairs() {
        return hasPairs;
    }

    /** Fits the model; empty without observations, or if the levels alone exceed {@link #MAX_TERMS}. */
    public static Optional<FactorialModel> fit(final List<Observation> observations) {
        for (final boolean hasPairs : List.of(true, false)) {
            final long termCount = observations.stream()
                    .flatMap(each -> terms(each.cell(), each.block(), hasPairs).stream())
                    .distinct()
                    .count();
            if (termCount > 0 && termCount <= MAX_TERMS) {
                final FactorialModel model = new FactorialModel(observations, hasPairs);
                if (!hasPairs || model.degreesOfFreedom >= MIN_DEGREES_OF_FREEDOM) {
                    return Optional.of(model);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the degrees of freedom that a complete grid leaves for the noise, given the number of levels of each factor. */
    public static int degreesOfFreedom(final List<Integer> levelCounts, final int blocks) {
        int cellCount = 1;
        int rank = blocks;
        int mainTerms = 0;
        for (final int levels : levelCounts) {
            cellCount *= levels;
            rank += (levels - 1) * (1 + mainTerms);
            mainTerms += levels - 1;
        }
        return cellCount * blocks - rank;
    }

    /** The terms are redundant, which the pseudo-inverse tolerates. */
    private static List<List<Object>> terms(final List<String> cell, final int block, final boolean hasPairs) {
        final List<List<Object>> terms = new ArrayList<>();
        terms.add(List.of(block));
        for (int factor = 0; factor < cell.size(); factor++) {
            terms.add(List.of(factor, cell.get(factor)));
            for (int other = 0; hasPairs && other < factor; other++) {
                terms.add(List.of(factor, cell.get(factor), other, cell.get(other)));
            }
        }
        return terms;
    }

    private int[] indexes(final List<String> cell, final int block) {
        return terms(cell, block, hasPairs).stream()
                .mapToInt(term -> Objects.requireNonNull(termIndexes.get(term)))
                .toArray();
    }

    private double fittedLog(final List<String> cell, final int block) {
        return Arrays.stream(indexes(cell, block))
                .mapToDouble(coefficients::get)
                .sum();
    }

    /** Returns the model's value of a measured cell, in the first block. */
    public double fitted(final List<String> cell) {
        return Math.exp(fittedLog(cell, firstBlock));
    }

    /**
     * Estimates by what factor a value changes from one level of a factor to another. That is the geometric mean over the settings of
     * the other factors at which both levels were measured; {@link RatioEstimate#NONE} if there are none.
     *
     * @param isIncluded selects those settings, given a cell.
     */
    public RatioEstimate ratio(
            final int factor, final String from, final String to, final Predicate<List<String>> isIncluded) {
        final Map<Integer, Double> weights = new HashMap<>();
        int count = 0;
        for (final List<String> cell : cells) {
            if (cell.get(factor).equals(from) && isIncluded.test(cell)) {
                final List<String> other = new ArrayList<>(cell);
                other.set(factor, to);
                if (cells.contains(other)) {
                    count++;
                    Arrays.stream(indexes(other, firstBlock)).forEach(index -> weights.merge(index, 1.0, Double::sum));
                    Arrays.stream(indexes(cell, firstBlock)).forEach(index -> weights.merge(index, -1.0, Double::sum));
                }
            }
        }
        return count == 0 ? RatioEstimate.NONE : contrast(weights, count);
    }

    /**
     * Some settings are noisier than others. So the variance is the larger of the pooled one and that from the residuals of the cells
     * involved (MacKinnon and White's HC2). The latter has the degrees of freedom of Welch and Satterthwaite.
     */
    private RatioEstimate contrast(final Map<Integer, Double> weights, final int count) {
        final double[] influence = new double[termIndexes.size()];
        double sum = 0;
        for (final Map.Entry<Integer, Double> weight : weights.entrySet()) {
            sum += weight.getValue() * coefficients.get(weight.getKey());
            for (int term = 0; weight.getValue() != 0 && term < influence.length; term++) {
                influence[term] += weight.getValue() * inverse.get(weight.getKey(), term);
            }
        }
        if (degreesOfFreedom < 1) {
            return RatioEstimate.withoutInterval(0, count, count, Math.exp(sum / count));
        }
        final double pooled = variance
                * weights.entrySet().stream()
                        .mapToDouble(weight -> weight.getValue() * influence[weight.getKey()])
                        .sum();
        double own = 0;
        double spread = 0;
        for (final CellNoise cell : noiseByCell.values()) {
            final double part = cell.squares()
                    * Math.pow(
                            cell.indexes().stream()
                                    .mapToDouble(index -> influence[index])
                                    .sum(),
                            2);
            own += part;
            // Adding 2 here, and subtracting it below, removes the bias of squaring an estimated variance.
            spread += part * part / (Math.max(1, cell.degreesOfFreedom()) + 2);
        }
        final double freedom = own > pooled ? Math.max(1, own * own / spread - 2) : Double.POSITIVE_INFINITY;
        return RatioEstimate.ofLogs(
                0,
                count,
                count,
                sum / count,
                Math.sqrt(Math.max(pooled, own)) / count,
                Math.min((double) degreesOfFreedom, freedom));
    }
}
