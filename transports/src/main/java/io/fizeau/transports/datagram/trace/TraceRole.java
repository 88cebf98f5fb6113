package io.fizeau.transports.datagram.trace;

/** The side of a connection that recorded a trace. */
public enum TraceRole {
    /** The side that connected. */
    CLIENT,
    /** The side that accepted. */
    SERVER
}
