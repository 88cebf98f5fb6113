package io.fizeau.transports.link.impair;

/**
 * The random loss model of one direction. Immutable; {@link LossProcess} holds the state and decides which packets are
 * lost.
 */
public sealed interface LossModel
        permits LossModel.NoLoss,
                LossModel.BernoulliLoss,
                LossModel.BurstLoss,
                LossModel.GilbertLoss,
                LossModel.TimedBurstLoss {
    /** The denominator of parts per million, the unit of loss. */
    int MILLION = 1_000_000;

    /** Returns the long-run fraction of lost packets, or for {@link TimedBurstLoss} the fraction of time, from 0 to 1. */
    double ratio();

    /** Returns whether loss depends only on the packet index and not on arrival time. */
    default boolean isIndexBased() {
        return true;
    }

    /** No random loss. */
    record NoLoss() implements LossModel {
        @Override
        public double ratio() {
            return 0;
        }
    }

    /**
     * Independent loss: packet i is lost if {@code mix(seed ^ 4 i) mod 1 000 000 < ppm}, unsigned.
     *
     * @param ppm the loss rate in parts per million, 1 to 1 000 000.
     */
    record BernoulliLoss(int ppm) implements LossModel {
        @Override
        public double ratio() {
            return ppm / (double) MILLION;
        }
    }

    /**
     * The Gilbert model, parameterized by loss rate and mean burst length.
     *
     * @param ppm the loss rate in parts per million; positive.
     * @param meanBurstPackets the mean number of consecutive losses, at least 1.
     */
    record BurstLoss(int ppm, double meanBurstPackets) implements LossModel {
        @Override
        public double ratio() {
            return ppm / (double) MILLION;
        }

        /**
         * Returns the equivalent transition probabilities: r = 1/meanBurstPackets, and p such that p/(p + r) is the
         * loss rate.
         */
        public GilbertLoss toGilbert() {
            final double recoveryProbability = 1 / meanBurstPackets;
            return new GilbertLoss(recoveryProbability * ratio() / (1 - ratio()), recoveryProbability);
        }
    }

    /**
     * The Gilbert model (<em>Capacity of a burst-noise channel</em>, 1960) with total loss in the bad state: a
     * two-state Markov chain with one step per packet. The loss rate is p/(p + r) and the mean burst is 1/r packets.
     *
     * @param p the good-to-bad probability, in (0, 1].
     * @param r the bad-to-good probability, in (0, 1].
     */
    record GilbertLoss(double p, double r) implements LossModel {
        @Override
        public double ratio() {
            return p / (p + r);
        }
    }

    /**
     * A continuous-time Gilbert model with exponentially distributed sojourn times, so that burst duration does not
     * depend on the send rate.
     *
     * @param ppm the fraction of time in the bad state in parts per million, strictly between 0 and 1 000 000.
     * @param burstNs the mean sojourn time in the bad state.
     */
    record TimedBurstLoss(int ppm, long burstNs) implements LossModel {
        @Override
        public double ratio() {
            return ppm / (double) MILLION;
        }

        /** Returns the mean sojourn time in the good state. */
        public double meanGapNs() {
            return burstNs * (1 - ratio()) / ratio();
        }

        @Override
        public boolean isIndexBased() {
            return false;
        }
    }
}
