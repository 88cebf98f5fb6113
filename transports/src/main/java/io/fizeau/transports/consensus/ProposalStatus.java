package io.fizeau.transports.consensus;

/** The result of proposing a command to a {@link Replica}. */
public enum ProposalStatus {
    /** The command is in the log or was already executed. A response follows unless this node loses leadership. */
    ACCEPTED,
    /** This node is not the leader. */
    NOT_LEADER,
    /** Too many entries are in flight. Retry later. */
    BUSY,
    /** The sequence is outside the deduplication window, so the command may or may not have been executed. */
    TOO_OLD,
    /** The client's session has expired, so the command may or may not have been executed. Continue with a new client ID. */
    SESSION_EXPIRED,
    /** The command does not fit in a message. */
    TOO_LONG
}
