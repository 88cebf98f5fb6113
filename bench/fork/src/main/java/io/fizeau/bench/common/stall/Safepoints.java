package io.fizeau.bench.common.stall;

/**
 * The intervals in which a JVM had stopped its Java threads. Immutable.
 *
 * @param gc the pauses of the garbage collector.
 * @param other those of other VM operations, such as a thread dump.
 */
public record Safepoints(StallLog gc, StallLog other) {
    /** No pause. */
    public static final Safepoints NONE = new Safepoints(new StallLog(new long[0]), new StallLog(new long[0]));

    /** Parses the result of {@link #encode()}. */
    public static Safepoints decode(final String line) {
        final String[] logs = line.split(";", 2);
        return new Safepoints(StallLog.decode(logs[0]), StallLog.decode(logs[1]));
    }

    /** Returns the pauses as one line of text. */
    public String encode() {
        return gc.encode() + ';' + other.encode();
    }
}
