package io.fizeau.results.stats;

import java.util.Arrays;
import org.apache.commons.statistics.inference.MannWhitneyUTest;
import org.apache.commons.statistics.inference.PValueMethod;
import org.apache.commons.statistics.inference.WilcoxonSignedRankTest;

/**
 * A rank test with its effect size. It is reported in addition to the t test and does not affect verdicts. It does not
 * assume log-normality, and ignores the magnitude of a difference.
 *
 * <p>Sources: F. Wilcoxon, "Individual comparisons by ranking methods", Biometrics Bulletin 1 (1945); H. B. Mann and D.
 * R. Whitney, "On a test of whether one of two random variables is stochastically larger than the other", Annals of
 * Mathematical Statistics 18 (1947); N. Cliff, "Dominance statistics: ordinal analyses to answer ordinal questions",
 * Psychological Bulletin 114 (1993), for both deltas.
 *
 * @param pValue two-sided; exact without ties and zero differences, otherwise by the normal approximation; NaN if a
 *     side has no values.
 * @param cliffsDelta from -1 (the candidate is always smaller) to 1 (always larger), over all cross pairs if unpaired
 *     and over the rounds if paired; NaN if a side has no values.
 */
public record RankComparison(double pValue, double cliffsDelta) {
    private static final RankComparison NONE = new RankComparison(Double.NaN, Double.NaN);

    /**
     * Returns the Wilcoxon signed-rank test and the within-pair Cliff's delta. The arrays are paired by round and must
     * have equal length. Pairs with a non-finite value are skipped.
     */
    public static RankComparison paired(final double[] base, final double[] candidate) {
        if (base.length != candidate.length) {
            throw new IllegalArgumentException(
                    "base has " + base.length + " values and candidate " + candidate.length + ": pairs are needed");
        }
        final double[] differences = new double[base.length];
        int n = 0;
        double dominance = 0;
        for (int i = 0; i < base.length; i++) {
            if (Double.isFinite(base[i]) && Double.isFinite(candidate[i])) {
                // Use the log ratio where it is defined, as the t test does.
                differences[n] =
                        base[i] > 0 && candidate[i] > 0 ? Math.log(candidate[i] / base[i]) : candidate[i] - base[i];
                dominance += Math.signum(differences[n++]);
            }
        }
        if (n == 0) {
            return NONE;
        }
        return new RankComparison(wilcoxon(Arrays.copyOf(differences, n)), dominance / n);
    }

    /** Returns the Mann-Whitney U test and Cliff's delta. Non-finite values are skipped. */
    public static RankComparison unpaired(final double[] base, final double[] candidate) {
        final double[] x = Arrays.stream(base).filter(Double::isFinite).toArray();
        final double[] y = Arrays.stream(candidate).filter(Double::isFinite).toArray();
        if (x.length == 0 || y.length == 0) {
            return NONE;
        }
        double dominance = 0;
        for (final double baseValue : x) {
            for (final double candidateValue : y) {
                dominance += Math.signum(candidateValue - baseValue);
            }
        }
        final boolean isAllTied =
                Arrays.stream(x).distinct().count() == 1 && Arrays.stream(y).allMatch(value -> value == x[0]);
        final double p = isAllTied
                ? 1
                : MannWhitneyUTest.withDefaults()
                        .with(PValueMethod.AUTO)
                        .test(y, x)
                        .getPValue();
        return new RankComparison(p, dominance / x.length / y.length);
    }

    /** Returns the p-value of the Wilcoxon signed-rank test, which is exact without ties and zeros. */
    private static double wilcoxon(final double[] differences) {
        return Arrays.stream(differences).allMatch(difference -> difference == 0)
                ? 1
                : WilcoxonSignedRankTest.withDefaults()
                        .with(PValueMethod.EXACT)
                        .test(differences)
                        .getPValue();
    }
}
