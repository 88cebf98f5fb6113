package io.fizeau.bench.protocol;

/** How the server handles the messages of a phase. */
public enum ServerRole {
    /** Echoes each message. */
    ECHO,
    /** Counts the messages and acknowledges them by cumulative credit. */
    SINK,
    /** Sends each message to every connection with the same run, phase and role, including the sender's. */
    FAN_OUT
}
