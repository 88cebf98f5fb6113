package io.fizeau.transports.consensus;

import org.agrona.ExpandableArrayBuffer;

/** A snapshot of the replicated state machine after a committed log entry. */
final class LogSnapshot {
    final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
    /** The last included index, or 0 if there is no snapshot. */
    long index;
    /** The ballot of the last included entry. */
    long ballot;
    /** The length of the state in bytes. */
    int length;
}
