package io.fizeau.core.settings;

/** The value of the {@code threading} option, from which each side resolves its {@link ThreadingMode}. */
public enum ThreadingChoice {
    /** {@link ThreadingMode#CALLER} on each side that supports it, otherwise {@link ThreadingMode#INTERNAL}. */
    AUTO,
    /** {@link ThreadingMode#CALLER}. It is an error if a side does not support it. */
    CALLER,
    /** {@link ThreadingMode#INTERNAL}. It is an error if a side does not support it. */
    INTERNAL
}
