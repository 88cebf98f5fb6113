package io.fizeau.transports.link.impair;

/**
 * The one-way delays of a path's packets. They are uniformly distributed at every packet rate, and never fall faster than time
 * passes, so packets keep their order without waiting for each other. Not thread-safe.
 *
 * <p>A point moves around a circle, and the delay follows its distance from a fixed position. Interpolating between random delays
 * instead would favour the middle of the range. A packet on an empty path draws a new position. Otherwise, a closed loop would send
 * most of its packets while the delay is short.
 */
final class DelayProcess {
    private final long minDelayNs;
    private final long rangeNs; // also the duration of a step of the movement, and half of the circle
    private final long stream;

    // Of the previous packet.
    private long packetCount;
    private long previousNs;
    private double positionNs; // from -rangeNs to rangeNs

    DelayProcess(final PathImpairment impairment, final long seed) {
        this.minDelayNs = impairment.delayNs() - impairment.jitterNs();
        this.rangeNs = 2 * impairment.jitterNs();
        this.stream = RandomStreams.stream(seed, RandomStreams.JITTER);
    }

    /** Returns the delay of the next packet, which leaves at a time since the path's first packet. */
    long nextDelayNs(final long elapsedNs) {
        if (rangeNs == 0) {
            return minDelayNs;
        }
        final long gapNs = elapsedNs - previousNs;
        final long emptyRangeNs = Math.max(0, gapNs - minDelayNs); // the distances after which the path is now empty
        final double distanceNs = Math.abs(positionNs);
        if (packetCount++ == 0 || distanceNs <= emptyRangeNs) {
            positionNs = RandomStreams.nextLong(2 * rangeNs, stream, -packetCount) - rangeNs;
        } else {
            // Only the longer delays remain here. Stretching them over the whole range keeps the distribution uniform.
            final double stretchedNs = (distanceNs - emptyRangeNs) * rangeNs / (rangeNs - emptyRangeNs);
            final double movedNs = trackNs(elapsedNs) - trackNs(previousNs + emptyRangeNs);
            positionNs = Math.IEEEremainder(Math.copySign(stretchedNs, positionNs) + movedNs, 2.0 * rangeNs);
        }
        previousNs = elapsedNs;
        return minDelayNs + Math.round(Math.abs(positionNs));
    }

    /** Returns the place of a point that moves to a random position of the circle in each step, along the shorter arc. */
    private double trackNs(final long elapsedNs) {
        final long circleNs = 2 * rangeNs;
        final long step = elapsedNs / rangeNs;
        final long fromNs = RandomStreams.nextLong(circleNs, stream, step);
        final long toNs = RandomStreams.nextLong(circleNs, stream, step + 1);
        final long arcNs = Math.floorMod(toNs - fromNs + rangeNs, circleNs) - rangeNs;
        return fromNs + (double) arcNs / rangeNs * (elapsedNs % rangeNs);
    }
}
