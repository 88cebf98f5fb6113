package io.fizeau.results.suite;

/** How a cell shows the values of its column. Values are medians over forks, unless the format says otherwise. */
public enum Format {
    /** A property of the row, such as {@code transport} or {@code verdict}. */
    TEXT(true, false),
    /** A parameter of the benchmark. */
    PARAMETER(false, false),
    /** Nanoseconds, with a suitable unit. */
    TIME(false, false),
    /** The smallest and the largest time of a fork. */
    TIME_RANGE(true, true),
    /** A count or a rate, shortened: {@code 12.3k}. */
    COUNT(false, false),
    /** A count whose column is left out if no row has one. */
    OPTIONAL_COUNT(false, false),
    /** An exact size in bytes. The column is omitted if no row has one. */
    OPTIONAL_SIZE(false, true),
    /** The smallest and the largest count of a fork. */
    COUNT_RANGE(true, true),
    /** Three significant digits. */
    NUMBER(false, false),
    /** A number that belongs to the column before it. */
    JOINED_NUMBER(false, true),
    /** The smallest and the largest number of a fork. */
    NUMBER_RANGE(true, true),
    /** A share, in percent. */
    SHARE(false, false),
    /** How many times as large: {@code x1.25}. */
    FACTOR(true, true),
    /** Two times, of client and server. */
    TIMES(false, false),
    /** Two numbers of bytes for each operation, of client and server. */
    BYTES(false, false),
    /** Bytes on the Java heap, and outside of it. */
    MEMORY(false, false),
    /** A computed time, and the formula. */
    THEORY_TIME(false, false),
    /** A computed number, and the formula. */
    THEORY(false, false),
    /** The row divided by its reference. */
    RATIO(false, false),
    /** The 95 % confidence interval of that ratio. */
    INTERVAL(true, true);

    private final boolean isLeft;
    private final boolean isJoined;

    Format(final boolean isLeft, final boolean isJoined) {
        this.isLeft = isLeft;
        this.isJoined = isJoined;
    }

    /** {@return whether cells are aligned to the left} */
    public boolean isLeft() {
        return isLeft;
    }

    /** {@return whether the column belongs to the one before it, and stands close to it} */
    public boolean isJoined() {
        return isJoined;
    }
}
