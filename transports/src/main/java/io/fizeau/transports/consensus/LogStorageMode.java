package io.fizeau.transports.consensus;

/** The storage of a node's log. */
enum LogStorageMode {
    MEMORY,
    FILE
}
