package io.fizeau.validation.differential;

import java.util.SplittableRandom;

/** A symmetric link with a bottleneck. */
record DrawnLink(long delayUs, long kbit, long queueBytes, double lossPercent) {
    private static final int MIN_QUEUE_BYTES = 20 * 1514;

    /** Draws a link without loss, from 2 ms and 2 Mbit/s upwards, and with a queue of at most 4 BDP. */
    static DrawnLink draw(SplittableRandom random, double maxRttMs, double maxMbit, double minQueueBdp) {
        long delayUs = Math.round(500 * DifferentialCases.logUniform(random, 2, maxRttMs));
        long kbit = Math.round(1000 * DifferentialCases.logUniform(random, 2, maxMbit));
        double bdpBytes = kbit * 125 * 2e-6 * delayUs;
        long queueBytes = Math.round(bdpBytes * DifferentialCases.logUniform(random, minQueueBdp, 4));
        return new DrawnLink(delayUs, kbit, Math.max(MIN_QUEUE_BYTES, queueBytes), 0);
    }

    DrawnLink withLoss(double percent) {
        return new DrawnLink(delayUs, kbit, queueBytes, Math.round(100 * percent) / 100.0);
    }

    double mbit() {
        return kbit / 1e3;
    }

    double bdpBytes() {
        return kbit * 125 * 2e-6 * delayUs;
    }

    /** Returns the value of {@code --impair}. */
    @Override
    public String toString() {
        return (lossPercent > 0 ? "loss=" + lossPercent + "%:" : "") + "delay=" + delayUs + "us:rate=" + kbit
                + "kbit:queue=" + queueBytes;
    }
}
