package io.fizeau.core.transport;

/** The relation of a thread to the message path. */
public enum ThreadRoleKind {
    /** Sends or delivers messages in place of the caller, as an event loop or a pool thread does. */
    WORKER,
    /**
     * Moves messages in parallel with the polling thread, as a media driver's sender does, and needs a dedicated CPU.
     */
    DRIVER,
    /** Does background work that is not on the message path. */
    HOUSEKEEPING
}
