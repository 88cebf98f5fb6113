package io.fizeau.transports.consensus;

import org.agrona.ExpandableArrayBuffer;

/** The state machine's state after a committed entry. */
final class LogSnapshot {
    final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
    /** The last included index, or 0 if there is no snapshot. */
    long index;
    /** The ballot of the last included entry. */
    long ballot;
    /** The length of the state in bytes. */
    int length;

    void take(final ReplicatedLog log) {
        index = log.commitIndex;
        ballot = log.entries.ballot(index);
        length = log.saveSnapshot(state);
    }
}
