package io.fizeau.transports.layer;

/**
 * The key usage limits. With 2^34 blocks of 16 bytes per key, or 2^16 messages of 4 MiB, AES-GCM keeps the safety
 * margin of TLS 1.3 (RFC 8446, section 5.5). A key update costs three hashes.
 *
 * @param epochShift the base-2 logarithm of the number of messages per key. That number must exceed the size of the
 *     replay window.
 * @param maxSequence the maximum sequence number of a message.
 */
record AeadLimits(int epochShift, long maxSequence) {
    static final AeadLimits DEFAULT = new AeadLimits(16, AeadWireFormat.SEQUENCE_LIMIT - 1);

    long epochOf(final long sequence) {
        return sequence >>> epochShift;
    }
}
