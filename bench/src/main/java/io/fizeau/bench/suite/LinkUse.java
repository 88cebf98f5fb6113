package io.fizeau.bench.suite;

/** How a suite uses the emulated link. */
public enum LinkUse {
    /** The suite measures with or without a link. */
    OPTIONAL,
    /** The suite measures an impaired link: an emulated one on a single host, or the network between hosts. */
    REQUIRED,
    /** The suite also changes the emulated link while it measures, so it cannot run between hosts. */
    CONTROLLED,
    /** The suite even replaces the impairment, so {@code --impair} would have no effect. */
    REPLACED;

    /** Returns whether every row crosses a link. */
    public boolean isRequired() {
        return this != OPTIONAL;
    }

    /** Returns whether the suite changes the emulated link while it measures. */
    public boolean isControlled() {
        return this == CONTROLLED || this == REPLACED;
    }
}
