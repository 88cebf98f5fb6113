package io.fizeau.transports.consensus;

/** The storage of a cluster node's log. */
enum LogStorageMode {
    MEMORY,
    FILE
}
