package io.fizeau.results.run;

import java.util.stream.Stream;

/**
 * One line of a fork's {@code histograms/NNN-link.csv}: an interval of a stream over a link whose rate changes. All values describe the
 * direction towards the server.
 *
 * @param endMs the end of the interval, from the start of the measurement. It begins where the previous one ends.
 * @param capacityBytes what the link could have carried, with headers.
 * @param payloadBytes what the server received in order.
 * @param packets the packets that left the link.
 * @param queueDelaySumUs the sum of their times in the bottleneck.
 */
public record LinkSample(long endMs, long capacityBytes, long payloadBytes, long packets, long queueDelaySumUs) {
    /** The end of the file's name. */
    public static final String FILE_SUFFIX = "link.csv";

    /** The intended length of an interval. */
    public static final long INTERVAL_MS = 100;

    /** The first line of the file. */
    public static final String CSV_HEADER = "endMs,capacityBytes,payloadBytes,packets,queueDelaySumUs";

    /** Returns the line, without its terminator. */
    public String csvLine() {
        return endMs + "," + capacityBytes + ',' + payloadBytes + ',' + packets + ',' + queueDelaySumUs;
    }

    /** Returns this interval together with the next one. */
    public LinkSample plus(final LinkSample next) {
        return new LinkSample(
                next.endMs,
                capacityBytes + next.capacityBytes,
                payloadBytes + next.payloadBytes,
                packets + next.packets,
                queueDelaySumUs + next.queueDelaySumUs);
    }

    static LinkSample parse(final String line) throws CorruptLogException {
        if (!line.matches("\\d{1,13}(,\\d{1,13}){4}")) {
            throw new CorruptLogException("has a malformed line");
        }
        final long[] fields =
                Stream.of(line.split(",", -1)).mapToLong(Long::parseLong).toArray();
        return new LinkSample(fields[0], fields[1], fields[2], fields[3], fields[4]);
    }
}
