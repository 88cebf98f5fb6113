package io.fizeau.bench.suite;

/** How a suite uses the emulated link. */
public enum LinkUse {
    /** The suite measures with or without a link. */
    OPTIONAL,
    /** The suite changes the emulated link while it measures, so it cannot run between hosts. */
    CONTROLLED,
    /** The suite even replaces the impairment, so {@code --impair} would have no effect. */
    REPLACED;

    /** Returns whether every row crosses the emulated link. */
    public boolean isRequired() {
        return this != OPTIONAL;
    }
}
