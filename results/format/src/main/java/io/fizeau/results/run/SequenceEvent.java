package io.fizeau.results.run;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a fork's {@code histograms/NNN-sequence.csv}: a point in the time-sequence chart of one loss.
 *
 * @param timeUs the time since the loss; may be negative.
 * @param bytes for a packet, the payload sent up to its end, including retransmissions; for a response, the payload up to the
 *     end of its message.
 */
public record SequenceEvent(SequenceEventKind kind, long timeUs, long bytes) {
    /** The end of the file's name. */
    public static final String FILE_SUFFIX = "sequence.csv";

    /** The first line of the file. */
    public static final String CSV_HEADER = "kind,timeUs,bytes";

    private static final Pattern LINE = Pattern.compile("(\\w+),(-?\\d{1,18}),(\\d{1,18})");

    /** Returns the line, without its terminator. */
    public String csvLine() {
        return kind + "," + timeUs + ',' + bytes;
    }

    static SequenceEvent parse(final String line) throws CorruptLogException {
        final Matcher fields = LINE.matcher(line);
        for (final SequenceEventKind kind : SequenceEventKind.values()) {
            if (fields.matches() && kind.name().equals(fields.group(1))) {
                return new SequenceEvent(kind, Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)));
            }
        }
        throw new CorruptLogException("has a malformed line");
    }
}
