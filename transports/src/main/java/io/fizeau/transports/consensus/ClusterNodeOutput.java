package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/** The sink for a node's messages to other nodes and its responses to clients. */
@FunctionalInterface
public interface ClusterNodeOutput {
    /**
     * Sends a message to another node. The message may be lost.
     *
     * @param message the message from offset 0, valid only during the call.
     * @return false on back pressure. The sending node then retries.
     */
    boolean send(int nodeId, DirectBuffer message, int length);

    /** Transmits the batched messages and responses. A replica calls it before it blocks. The default does nothing. */
    default void flush() {}

    /**
     * Sends the leader's response to a client. The default does nothing.
     *
     * @param sequence the sequence number of the client's command.
     * @param response the response from offset 0, valid only during the call.
     */
    default void sendResponse(
            final long clientId, final long sequence, final DirectBuffer response, final int length) {}

    /**
     * Reports that the leader rejected an already appended command; see {@link ProposalStatus#SESSION_EXPIRED}.
     *
     * @param clientId the ID of the expired session.
     */
    default void onSessionExpired(final long clientId) {}
}
