package io.fizeau.transports.link.impair;

/**
 * The one-way delay of a path as a function of time. It is uniformly distributed at every instant, and never falls faster than time
 * passes. So packets keep their order without waiting for each other, and their delays do not depend on the packet rate. Immutable.
 *
 * <p>A point on a circle moves to a random position in each step, along the shorter arc, and the delay follows its distance from a
 * fixed position. Interpolating between random delays instead would favour the middle of the range.
 */
final class DelayProcess {
    private final long minDelayNs;
    private final long rangeNs; // also the duration of a step, and half of the circle
    private final long stream;

    DelayProcess(final PathImpairment impairment, final long seed) {
        this.minDelayNs = impairment.delayNs() - impairment.jitterNs();
        this.rangeNs = 2 * impairment.jitterNs();
        this.stream = RandomStreams.stream(seed, RandomStreams.JITTER);
    }

    /** Returns the delay at a time since the path's first packet. */
    long delayNs(final long elapsedNs) {
        if (rangeNs == 0) {
            return minDelayNs;
        }
        final long circleNs = 2 * rangeNs;
        final long step = elapsedNs / rangeNs;
        final long fromNs = RandomStreams.nextLong(circleNs, stream, step);
        final long toNs = RandomStreams.nextLong(circleNs, stream, step + 1);
        final long arcNs = Math.floorMod(toNs - fromNs + rangeNs, circleNs) - rangeNs;
        final long movedNs = Math.round((double) arcNs / rangeNs * (elapsedNs % rangeNs));
        return minDelayNs + Math.abs(Math.floorMod(fromNs + movedNs, circleNs) - rangeNs);
    }
}
