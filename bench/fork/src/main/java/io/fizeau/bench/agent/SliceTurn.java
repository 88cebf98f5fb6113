package io.fizeau.bench.agent;

/** A time-sliced fork's permission to run until the next {@link SliceReady}. */
public enum SliceTurn {
    /** The fork runs its next slice, or writes its results after the last one. */
    PROCEED,
    /** The fork only polls its transport, so that the transport's timers fire. */
    KEEP_ALIVE
}
