package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/** The sink for a node's messages and client replies. */
@FunctionalInterface
public interface ClusterNodeOutput {
    /**
     * Sends a message to another node. It may be lost.
     *
     * @param message the message from offset 0, valid only during the call.
     * @return false on back pressure. The node then retries.
     */
    boolean send(int nodeId, DirectBuffer message, int length);

    /**
     * Sends the leader's reply to a client. The default does nothing.
     *
     * @param sequence the sequence number of the client's command.
     * @param reply the reply from offset 0, valid only during the call.
     */
    default void reply(final long clientId, final long sequence, final DirectBuffer reply, final int length) {}

    /**
     * Reports that the leader rejected a forwarded or already appended command; see {@link ProposalStatus#SESSION_EXPIRED}.
     *
     * @param clientId the ID of the expired session.
     */
    default void onSessionExpired(final long clientId) {}
}
