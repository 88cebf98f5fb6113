package io.fizeau.transports.layer;

import java.nio.ByteOrder;

/**
 * The wire format of the AEAD layers. Each message starts with an 8-byte little-endian header: the type in the most
 * significant byte and the sequence number in the others. An encrypted message continues with the ciphertext, which is
 * as long as the plaintext, and the tag. {@link AeadHandshake} describes the handshake messages.
 */
final class AeadWireFormat {
    static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    static final int HEADER_BYTES = Long.BYTES;
    static final int OVERHEAD_BYTES = HEADER_BYTES + AeadCipherSuite.TAG_BYTES;

    static final int ENCRYPTED = 0;
    static final int HELLO = 1;
    static final int REPLY = 2;
    static final int FINISH = 3;

    /** The exclusive upper bound of sequence numbers. */
    static final long SEQUENCE_LIMIT = 1L << 56;

    private static final int TYPE_SHIFT = 56;

    private AeadWireFormat() {}

    static long header(final int type, final long sequence) {
        return (long) type << TYPE_SHIFT | sequence;
    }

    static int type(final long header) {
        return (int) (header >>> TYPE_SHIFT);
    }

    static long sequence(final long header) {
        return header & (SEQUENCE_LIMIT - 1);
    }

    /** Writes a little-endian long to an array. */
    static void putLong(final byte[] target, final int index, final long value) {
        for (int i = 0; i < Long.BYTES; i++) {
            target[index + i] = (byte) (value >>> (i * Byte.SIZE));
        }
    }
}
