package io.fizeau.core.cluster;

/** The receiver of the outcomes of a {@link ClusterClient}'s commands. Each command has exactly one outcome. */
public interface CommandListener extends ResponseHandler {
    /** Handles a command without a response by its deadline. It may have been executed, or may still be, at most once. */
    void onTimeout(long sequence);
}
