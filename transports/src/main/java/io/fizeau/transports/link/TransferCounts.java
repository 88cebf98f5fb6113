package io.fizeau.transports.link;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The bytes that a relay has read, or released, by the size of the burst that they were part of. Bursts whose sizes have the same
 * highest bit form a class. Not thread-safe; {@link #add} does not allocate.
 */
public final class TransferCounts {
    private static final int CLASSES = Long.SIZE;

    /** A fraction needs this many of the largest messages, because a single burst can follow a host stall. */
    private static final int MIN_MESSAGES = 3;

    private final long[] bytes = new long[CLASSES];
    private final long[] lateBytes = new long[CLASSES];

    /** For the late bytes, the sum of the logarithm of the added time. A geometric mean hardly feels a host stall. */
    private final long[] logDelaySums = new long[CLASSES];

    /**
     * What a relay has done to the bursts from some size on.
     *
     * @param fraction the part of their bytes that was late.
     * @param delayNs the geometric mean of the time that it added to those; NaN if there are none.
     */
    public record Lateness(double fraction, double delayNs) {}

    /** Parses a {@link #text}. */
    public static TransferCounts parse(final String text) {
        final TransferCounts counts = new TransferCounts();
        for (final String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            final long[] fields = Arrays.stream(entry.split(":", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            counts.bytes[(int) fields[0]] = fields[1];
            counts.lateBytes[(int) fields[0]] = fields[2];
            counts.logDelaySums[(int) fields[0]] = fields[3];
        }
        return counts;
    }

    /** Counts a burst of zero or more bytes, which is late if the relay has added more than a tolerance to its time. */
    public void add(final long burstBytes, final long addedNs, final double toleranceNs) {
        bytes[classOf(burstBytes)] += burstBytes;
        if (addedNs > toleranceNs) {
            lateBytes[classOf(burstBytes)] += burstBytes;
            logDelaySums[classOf(burstBytes)] += Math.round(burstBytes * Math.log((double) addedNs));
        }
    }

    /**
     * Returns the lateness since an earlier state; its fraction is NaN without any bytes. Rare large messages determine the tail, so this is
     * the worst fraction among the bursts from any size on, up to half of the largest message.
     */
    public Lateness latenessSince(final TransferCounts earlier, final int maxMessageBytes) {
        long total = 0;
        long late = 0;
        long logDelaySum = 0;
        Lateness worst = new Lateness(0, Double.NaN);
        for (int i = CLASSES - 1; i >= 0; i--) {
            total += bytes[i] - earlier.bytes[i];
            late += lateBytes[i] - earlier.lateBytes[i];
            logDelaySum += logDelaySums[i] - earlier.logDelaySums[i];
            final double fraction =
                    (double) late / Math.max(total, Math.max(1L, (long) MIN_MESSAGES * maxMessageBytes));
            if (i <= classOf(maxMessageBytes / 2) && fraction > worst.fraction) {
                worst = new Lateness(fraction, Math.exp((double) logDelaySum / late));
            }
        }
        return total == 0 ? new Lateness(Double.NaN, Double.NaN) : worst;
    }

    /** Returns {@code CLASS:BYTES:LATE_BYTES:LOG_DELAY_SUM} for each class that has bytes, separated by commas. */
    public String text() {
        return IntStream.range(0, CLASSES)
                .filter(i -> bytes[i] > 0)
                .mapToObj(i -> i + ":" + bytes[i] + ':' + lateBytes[i] + ':' + logDelaySums[i])
                .collect(Collectors.joining(","));
    }

    private static int classOf(final long burstBytes) {
        return Long.SIZE - Long.numberOfLeadingZeros(burstBytes);
    }
}
