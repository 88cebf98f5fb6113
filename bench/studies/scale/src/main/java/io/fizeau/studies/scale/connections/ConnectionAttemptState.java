package io.fizeau.studies.scale.connections;

/** The state of a connection attempt. */
enum ConnectionAttemptState {
    /** The connect or the first message is in flight. */
    IN_FLIGHT,
    /** The response has arrived. */
    COMPLETED,
    /** The connect failed, or the connection closed early. */
    FAILED,

    /** The response was corrupt. */
    CORRUPT
}
