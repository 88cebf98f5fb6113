package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;

/** One member of a group, without sockets and without a clock: messages, commands and the time go in. Used by one thread. */
public interface Replica {
    /** What becomes of a command. */
    enum Proposal {
        /** It is in the log, or was executed before. The reply follows, unless this member ceases to lead. */
        TAKEN,
        /** Another member leads, or nobody. */
        NOT_LEADER,
        /** Too many entries are under way: try again. */
        BUSY,
        /** The client has sent so many later ones that nobody knows whether this one was executed. */
        TOO_OLD,
        /** The client's session has expired, so the command may or may not have been executed. Continue with a new client ID. */
        SESSION_EXPIRED,
        /** It does not fit into a message. */
        TOO_LONG
    }

    /**
     * A message from another member. What is damaged, of another group, or of no use is counted and left.
     *
     * @param buffer holds it, and may be used again after the call.
     * @param offset where it begins.
     * @param length its bytes.
     */
    void onMessage(DirectBuffer buffer, int offset, int length);

    /**
     * A client's command. The leader replies when it is committed and executed.
     *
     * @param client the ID of the client's session. Assign IDs in ascending order: an unknown ID below an expired one counts as expired.
     * @param sequence which of the client's commands it is, from 0. Sent again, it has the same number.
     * @param command holds it, and may be used again after the call.
     * @param offset where it begins.
     * @param length its bytes, at most {@link GroupSettings#maxCommandBytes()}.
     * @return what becomes of it.
     */
    Proposal propose(long client, long sequence, DirectBuffer command, int offset, int length);

    /**
     * The time goes on. To be called after each batch of messages and commands, because it also sends what they led to; and at least ten times
     * within a timeout. If it was not called for longer, this member stood still itself, and does not blame the others.
     *
     * @param timeNs of a clock; if it jumps back, time stands still.
     */
    void onTick(long timeNs);

    /** Does not wait for a time-out to run for leader. For one member of a new group, once it reaches the others. */
    default void runAtOnce() {}

    /** {@return the ballot in which it leads, and takes commands; -1 if it does not lead} */
    long ballotLed();

    /** {@return the member that leads as far as this one knows, or -1} */
    default int leader() {
        return -1;
    }

    /** {@return whether it has noticed that there is no leader, and wants to lead} */
    default boolean isRunning() {
        return false;
    }
}
