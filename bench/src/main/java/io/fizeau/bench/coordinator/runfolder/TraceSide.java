package io.fizeau.bench.coordinator.runfolder;

/** A side of a traced connection. */
public enum TraceSide {
    /** The side that connected. */
    CLIENT,
    /** The side that accepted. */
    SERVER
}
