package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import java.util.Arrays;

/** The stateful random process of a {@link LossModel}. It must be queried once per packet in index order. */
interface LossProcess {
    /**
     * Returns whether a packet is lost.
     *
     * @param index the zero-based packet index, one more than in the last call.
     * @param elapsedNs the non-decreasing time since the first packet.
     */
    boolean isLost(long index, long elapsedNs);

    /** Creates the process for a loss model and the seed of a direction. */
    static LossProcess of(final LossModel loss, final long seed) {
        if (loss instanceof LossModel.BernoulliLoss bernoulliLoss) {
            return (index, ns) -> isLost(seed, index, bernoulliLoss.ppm());
        }
        if (loss instanceof LossModel.BurstLoss burstLoss) {
            return new GilbertProcess(burstLoss.toGilbert(), seed);
        }
        if (loss instanceof LossModel.GilbertLoss gilbert) {
            return new GilbertProcess(gilbert, seed);
        }
        if (loss instanceof LossModel.TimedBurstLoss timedBurstLoss) {
            return new TimedBurstProcess(timedBurstLoss, seed);
        }
        return (index, ns) -> false;
    }

    /**
     * Applies the independent loss rule that all links share. The index is multiplied by 4 to reserve further random
     * numbers for the same packet.
     */
    private static boolean isLost(final long seed, final long index, final int ppm) {
        return Long.remainderUnsigned(SplitMix64.mix(seed ^ (index << 2)), LossModel.MILLION) < ppm;
    }

    /**
     * Returns the indices of the packets that the loss model and the drop list would drop, among the given number of
     * packets.
     */
    static int[] lostIndices(final PathImpairment pathImpairment, final long seed, final int packetCount) {
        if (!pathImpairment.loss().isIndexBased()) {
            throw TransportException.badRequest(
                    "time-based burst loss depends on arrival times and cannot be precomputed;"
                            + " specify burst as a number of packets");
        }
        final LossProcess process = of(pathImpairment.loss(), seed);
        final int[] lostIndices = new int[packetCount];
        int count = 0;
        int dropIndex = 0;
        for (int i = 0; i < packetCount; i++) {
            boolean isLost = process.isLost(i, 0);
            if (dropIndex < pathImpairment.drops().size()
                    && pathImpairment.drops().get(dropIndex) == i) {
                dropIndex++;
                isLost = true;
            }
            if (isLost) {
                lostIndices[count++] = i;
            }
        }
        return Arrays.copyOf(lostIndices, count);
    }

    /** The Gilbert Markov chain, started from its stationary distribution. */
    final class GilbertProcess implements LossProcess {
        private final LossModel.GilbertLoss gilbert;
        private final long stream;
        private boolean isBad;

        GilbertProcess(final LossModel.GilbertLoss gilbert, final long seed) {
            this.gilbert = gilbert;
            this.stream = RandomStreams.stream(seed, RandomStreams.LOSS);
        }

        @Override
        public boolean isLost(final long index, final long elapsedNs) {
            final double uniform = SplitMix64.uniform(SplitMix64.mix(stream ^ index));
            if (index == 0) {
                isBad = uniform <= gilbert.ratio();
            } else if (isBad) {
                isBad = uniform > gilbert.r();
            } else {
                isBad = uniform <= gilbert.p();
            }
            return isBad;
        }
    }

    /** Alternating good and bad periods, started from the stationary distribution. */
    final class TimedBurstProcess implements LossProcess {
        private final double meanBadNs;
        private final double meanGoodNs;
        private final long stream;
        private long sojournIndex;
        private long sojournEndNs;
        private boolean isBad;

        TimedBurstProcess(final LossModel.TimedBurstLoss timedBurstLoss, final long seed) {
            this.meanBadNs = timedBurstLoss.burstNs();
            this.meanGoodNs = timedBurstLoss.meanGapNs();
            this.stream = RandomStreams.stream(seed, RandomStreams.LOSS);
            isBad = SplitMix64.uniform(SplitMix64.mix(stream)) <= timedBurstLoss.ratio();
            sojournEndNs = nextSojournNs();
        }

        @Override
        public boolean isLost(final long index, final long elapsedNs) {
            while (elapsedNs >= sojournEndNs) {
                isBad = !isBad;
                sojournEndNs += nextSojournNs();
            }
            return isBad;
        }

        /**
         * Returns the duration of the next state. The exponential distribution is memoryless, so the first, partial
         * sojourn needs no special case.
         */
        private long nextSojournNs() {
            sojournIndex++;
            return Math.max(1, (long)
                    SplitMix64.exponential(SplitMix64.mix(stream ^ sojournIndex), isBad ? meanBadNs : meanGoodNs));
        }
    }
}
