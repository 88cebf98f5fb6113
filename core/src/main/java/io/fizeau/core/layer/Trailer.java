package io.fizeau.core.layer;

import java.nio.ByteBuffer;

/** Four little-endian bytes that follow each message and depend only on it, such as a checksum. Called by one thread at a time. */
@FunctionalInterface
public interface Trailer {
    /** The length of a trailer. */
    int BYTES = Integer.BYTES;

    /** Returns the trailer of the message between a buffer's position and its limit. It may move the position. */
    int valueOf(ByteBuffer message);
}
