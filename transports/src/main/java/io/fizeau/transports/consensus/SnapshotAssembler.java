package io.fizeau.transports.consensus;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A follower's buffer for the chunks of one snapshot. Not thread-safe. */
final class SnapshotAssembler {
    private final ExpandableArrayBuffer state = new ExpandableArrayBuffer();
    private long index;
    private int length;

    /**
     * Appends a chunk if it is the next one in sequence, and returns the number of bytes received so far. A chunk of a
     * different snapshot resets the buffer.
     */
    int add(final ConsensusPacket chunk) {
        if (chunk.last() != index) {
            index = chunk.last();
            length = 0;
        }
        if (chunk.first() == length) {
            state.putBytes(
                    length, chunk.buffer, ConsensusPacket.HEADER_BYTES, chunk.length - ConsensusPacket.HEADER_BYTES);
            length += chunk.length - ConsensusPacket.HEADER_BYTES;
        }
        return length;
    }

    DirectBuffer state() {
        return state;
    }
}
