package io.fizeau.bench.coordinator.experiment;

/** Where the command line offers a key. */
public enum KeyVisibility {
    /** In the first part of the help. */
    COMMON,
    /** In the second part of the help. */
    ADVANCED,
    /** Nowhere: only a file can set the key. */
    FILE_ONLY
}
