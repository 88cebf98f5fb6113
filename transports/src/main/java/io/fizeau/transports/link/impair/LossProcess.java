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
     * @param sinceFirstNs the non-decreasing time since the first packet.
     */
    boolean isLost(long index, long sinceFirstNs);

    /** Creates the process for a loss model and the seed of a direction. */
    static LossProcess of(final LossModel loss, final long seed) {
        if (loss instanceof LossModel.BernoulliLoss independent) {
            return (index, ns) -> isLost(seed, index, independent.ppm());
        }
        if (loss instanceof LossModel.BurstLoss bursts) {
            return new GilbertProcess(bursts.toGilbert(), seed);
        }
        if (loss instanceof LossModel.GilbertLoss gilbert) {
            return new GilbertProcess(gilbert, seed);
        }
        if (loss instanceof LossModel.TimedBurstLoss timed) {
            return new TimedBurstProcess(timed, seed);
        }
        return (index, ns) -> false;
    }

    /**
     * Applies the independent loss rule that all links share. {@code 4 i} reserves further draws for the same packet.
     */
    private static boolean isLost(final long seed, final long index, final int ppm) {
        return Long.remainderUnsigned(SplitMix64.mix(seed ^ (index << 2)), LossModel.MILLION) < ppm;
    }

    /** Returns the indices that the loss model and the drop list lose among the first packets. */
    static int[] lostIndices(final PathImpairment settings, final long seed, final int packets) {
        if (!settings.loss().isIndexBased()) {
            throw TransportException.badRequest(
                    "time-based burst loss depends on arrival times and cannot be precomputed;"
                            + " specify burst as a number of packets");
        }
        final LossProcess process = of(settings.loss(), seed);
        final int[] lost = new int[packets];
        int count = 0;
        int dropIndex = 0;
        for (int i = 0; i < packets; i++) {
            boolean isLost = process.isLost(i, 0);
            if (dropIndex < settings.drops().size() && settings.drops().get(dropIndex) == i) {
                dropIndex++;
                isLost = true;
            }
            if (isLost) {
                lost[count++] = i;
            }
        }
        return Arrays.copyOf(lost, count);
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
        public boolean isLost(final long index, final long sinceFirstNs) {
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
        private long untilNs;
        private boolean isBad;

        TimedBurstProcess(final LossModel.TimedBurstLoss timed, final long seed) {
            this.meanBadNs = timed.burstNs();
            this.meanGoodNs = timed.meanGapNs();
            this.stream = RandomStreams.stream(seed, RandomStreams.LOSS);
            isBad = SplitMix64.uniform(SplitMix64.mix(stream)) <= timed.ratio();
            untilNs = nextSojournNs();
        }

        @Override
        public boolean isLost(final long index, final long sinceFirstNs) {
            while (sinceFirstNs >= untilNs) {
                isBad = !isBad;
                untilNs += nextSojournNs();
            }
            return isBad;
        }

        /** The exponential distribution is memoryless, so the first, partial sojourn needs no special case. */
        private long nextSojournNs() {
            sojournIndex++;
            return Math.max(1, (long)
                    SplitMix64.exponential(SplitMix64.mix(stream ^ sojournIndex), isBad ? meanBadNs : meanGoodNs));
        }
    }
}
