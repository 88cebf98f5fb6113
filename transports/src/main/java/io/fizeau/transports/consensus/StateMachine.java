package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The replicated state machine. Every node applies the same commands in the same order, exactly once, so it must be
 * deterministic: no clocks, random numbers or other node-local input. Called on the node's thread.
 */
@FunctionalInterface
public interface StateMachine {
    /**
     * Executes a command and returns the length of the reply.
     *
     * @param sequence the sequence number of the client's command.
     * @param command valid only during the call.
     * @param reply an expandable buffer for the reply.
     */
    int execute(long clientId, long sequence, DirectBuffer command, int offset, int length, MutableDirectBuffer reply);

    /** Serializes the state into an expandable buffer and returns its length. The default has no state. */
    default int save(final MutableDirectBuffer buffer, final int offset) {
        return 0;
    }

    /** Replaces the state with one written by {@link #save}. The buffer is valid only during the call. */
    default void load(final DirectBuffer buffer, final int offset, final int length) {}
}
