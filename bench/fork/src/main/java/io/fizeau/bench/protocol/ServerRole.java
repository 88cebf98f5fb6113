package io.fizeau.bench.protocol;

/** How the server handles the messages of a phase. */
public enum ServerRole {
    /** Echoes each message. */
    ECHO,
    /** Counts the messages and acknowledges them by cumulative credit. */
    SINK,
    /** Sends a copy of each message to every subscriber of the same run, in the order of subscription. */
    PUBLISHER,
    /** Sends each message once to a group, which it opens for this connection. Its responses have the group's ID. */
    GROUP_PUBLISHER,
    /** Receives the copies of its run in all phases. Back pressure on its connection delays the publisher. */
    SUBSCRIBER,
    /** Receives the copies of its run in all phases. The server drops a copy that meets back pressure. */
    LOSSY_SUBSCRIBER
}
