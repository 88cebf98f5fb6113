package io.fizeau.core.transport;

/** The relation of a thread to the message path. */
public enum ThreadRoleKind {
    /** Sends or delivers messages in place of the caller, as an event loop or a pool thread does. */
    WORKER,
    /** Moves messages in parallel with the thread that polls, and needs its own CPU. */
    DRIVER,
    /** Handles no messages. */
    HOUSEKEEPING
}
