package io.fizeau.transports.link.model;

/**
 * Loss formulas for the Gilbert model and for FEC block codes. The functions are pure and throw
 * {@link io.fizeau.core.error.TransportException} for an argument out of range.
 */
public final class LossFormulas {
    private static final int MAX_BLOCK = 65_535;

    private LossFormulas() {}

    /**
     * Returns the steady-state loss rate of the Gilbert model: {@code p / (p + r)}. Source: Gilbert, <em>Capacity of a
     * burst-noise channel</em>, Bell System Technical Journal 39, 1960. Assumes total loss in the bad state, none in
     * the good state, and one transition per packet.
     *
     * @param p the good-to-bad transition probability, in (0, 1].
     * @param r the bad-to-good transition probability, in (0, 1].
     */
    public static double gilbertLoss(final double p, final double r) {
        RangeChecks.checkInRange("p", p, Double.MIN_VALUE, 1);
        RangeChecks.checkInRange("r", r, Double.MIN_VALUE, 1);
        return p / (p + r);
    }

    /**
     * Returns the mean of the Gilbert model's geometrically distributed burst length in packets: {@code 1 / r}.
     *
     * @param r the bad-to-good transition probability, in (0, 1].
     */
    public static double gilbertBurst(final double r) {
        RangeChecks.checkInRange("r", r, Double.MIN_VALUE, 1);
        return 1 / r;
    }

    /**
     * Returns the residual loss rate of a block code that recovers up to m of n packets:
     * {@code sum over i > m of C(n,i) p^i (1-p)^(n-i) i/n}. Assumes independent loss, an MDS code such as Reed-Solomon,
     * and that the received packets of an unrecoverable block are delivered.
     *
     * @param blockPackets n, the source and repair packets per block, 1 to 65535.
     * @param repairPackets m, 0 to n - 1.
     * @param p the packet loss probability.
     */
    public static double fecResidual(final int blockPackets, final int repairPackets, final double p) {
        RangeChecks.checkInRange("blockPackets", blockPackets, 1, MAX_BLOCK);
        RangeChecks.checkInRange("repairPackets", repairPackets, 0, blockPackets - 1.0);
        RangeChecks.checkProbability("p", p);
        if (p == 0 || p == 1) {
            return p;
        }
        final double logOdds = Math.log(p) - Math.log1p(-p);
        double logTerm = blockPackets * Math.log1p(-p);
        double sum = 0;
        for (int i = 1; i <= blockPackets; i++) {
            logTerm += Math.log((blockPackets - i + 1.0) / i) + logOdds;
            if (i > repairPackets) {
                sum += Math.exp(logTerm) * i / blockPackets;
            }
        }
        return sum;
    }
}
