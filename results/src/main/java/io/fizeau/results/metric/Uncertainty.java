package io.fizeau.results.metric;

/** Why the data does not support a latency. Tables mark all but {@link #NONE} with {@code ~}. */
public enum Uncertainty {
    /** The data supports the value. */
    NONE(""),
    /** The value is noisy, but its confidence interval includes that noise. */
    FEW_EPISODES("fewer than ten latency spikes exceed it (raise --duration)"),
    /** A mean under random loss lacks the recoveries that it is compared for. */
    FEW_LOSSES("most forks met no loss, so they need a longer --duration"),
    /** The value is that of the slowest fork, because the others cannot be merged with it. */
    UNUSABLE_LOG("a histogram log is missing or corrupt"),
    /** See {@link StallRule}. */
    HOST_STALLS("host stalls can explain it"),
    /** The load generator's own delay is a significant part of the value. */
    SCHEDULE_LAG("the load generator was late (use more CPUs, or a lower rate)"),
    /** The percentile is beyond {@link Percentile#MAX_SLICED_PERCENT}. */
    TIME_SLICES("time slices can raise it (use --no-slices)");

    private final String explanation;

    Uncertainty(final String explanation) {
        this.explanation = explanation;
    }

    /** Returns a clause for a sentence. */
    public String explanation() {
        return explanation;
    }

    /** Returns whether the value may be too high, however many rounds run. */
    public boolean isBias() {
        return this != NONE && this != FEW_EPISODES && this != FEW_LOSSES;
    }
}
