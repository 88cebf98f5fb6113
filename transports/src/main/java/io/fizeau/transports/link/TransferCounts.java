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

    /** Parses a {@link #text}. */
    public static TransferCounts parse(final String text) {
        final TransferCounts counts = new TransferCounts();
        for (final String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            final long[] fields = Arrays.stream(entry.split(":", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            counts.bytes[(int) fields[0]] = fields[1];
            counts.lateBytes[(int) fields[0]] = fields[2];
        }
        return counts;
    }

    /** Counts a burst of zero or more bytes. */
    public void add(final long burstBytes, final boolean isLate) {
        bytes[classOf(burstBytes)] += burstBytes;
        lateBytes[classOf(burstBytes)] += isLate ? burstBytes : 0;
    }

    /**
     * Returns the fraction of the bytes that were late since an earlier state; NaN without any bytes. Rare large messages determine
     * the tail, so this is the worst fraction among the bursts from any size on, up to half of the largest message.
     */
    public double lateFractionSince(final TransferCounts earlier, final int maxMessageBytes) {
        long total = 0;
        long late = 0;
        double worst = 0;
        for (int i = CLASSES - 1; i >= 0; i--) {
            total += bytes[i] - earlier.bytes[i];
            late += lateBytes[i] - earlier.lateBytes[i];
            if (i <= classOf(maxMessageBytes / 2)) {
                worst = Math.max(
                        worst, (double) late / Math.max(total, Math.max(1L, (long) MIN_MESSAGES * maxMessageBytes)));
            }
        }
        return total == 0 ? Double.NaN : worst;
    }

    /** Returns {@code CLASS:BYTES:LATE_BYTES} for each class that has bytes, separated by commas. */
    public String text() {
        return IntStream.range(0, CLASSES)
                .filter(i -> bytes[i] > 0)
                .mapToObj(i -> i + ":" + bytes[i] + ':' + lateBytes[i])
                .collect(Collectors.joining(","));
    }

    private static int classOf(final long burstBytes) {
        return Long.SIZE - Long.numberOfLeadingZeros(burstBytes);
    }
}
