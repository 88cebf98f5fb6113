package io.fizeau.core.cluster;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The replicated state machine. Every node applies the same commands in the same order, exactly once, so it must be
 * deterministic: no clocks, random numbers or other node-local input. Called on the node's thread.
 */
@FunctionalInterface
public interface StateMachine {
    /**
     * Executes a command and returns the length of the response.
     *
     * @param sequence the sequence number of the client's command.
     * @param command the buffer that holds the command; valid only during the call.
     * @param response an expandable buffer for the response.
     */
    int execute(
            long clientId, long sequence, DirectBuffer command, int offset, int length, MutableDirectBuffer response);

    /**
     * Serializes the state into an expandable buffer and returns the number of bytes written. The default writes
     * nothing.
     */
    default int takeSnapshot(final MutableDirectBuffer buffer, final int offset) {
        return 0;
    }

    /** Replaces the state with a snapshot written by {@link #takeSnapshot}. The buffer is valid only during the call. */
    default void loadSnapshot(final DirectBuffer buffer, final int offset, final int length) {}
}
