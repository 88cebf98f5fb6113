package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/**
 * What one member of a group is made of.
 *
 * @param settings of the whole group.
 * @param self which member it is, from 0.
 * @param storage keeps what it must not forget.
 * @param machine executes the commands.
 * @param output takes messages and replies.
 * @param seed decides, with the member's number, how long it waits before it runs for leader. Another one at each start.
 */
public record Member(
        GroupSettings settings, int self, LogStorage storage, StateMachine machine, Output output, long seed) {
    /** Where messages and replies go. */
    @FunctionalInterface
    public interface Output {
        /**
         * Sends a message to another member. It may be lost.
         *
         * @param member to whom.
         * @param message valid during the call.
         * @param length its bytes, from 0 on.
         * @return false if the transport takes none now; the member then tries again.
         */
        boolean send(int member, DirectBuffer message, int length);

        /**
         * Answers a client, from the member that leads. Without clients there is nothing to override.
         *
         * @param client who has sent the command.
         * @param sequence which of the client's commands it was.
         * @param reply valid during the call.
         * @param length its bytes, from 0 on.
         */
        default void reply(final long client, final long sequence, final DirectBuffer reply, final int length) {}

        /**
         * Reports that the leader rejected a forwarded or already appended command; see {@link Replica.Proposal#SESSION_EXPIRED}.
         *
         * @param client the ID of the expired session.
         */
        default void onSessionExpired(final long client) {}
    }
}
