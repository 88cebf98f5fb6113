package io.fizeau.bench.fork.load;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A custom payload that follows the header, instead of random bytes. */
public interface PayloadCodec {
    /** Writes the payload into the next message. Called on the loop's thread. */
    void write(MutableDirectBuffer message, int offset);

    /** Reads the payload from a response, which is valid only during the call. Called on the delivering thread. */
    void read(DirectBuffer response, int offset);
}
