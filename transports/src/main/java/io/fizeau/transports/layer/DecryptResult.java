package io.fizeau.transports.layer;

/** The result of decrypting a message. */
enum DecryptResult {
    DECRYPTED,
    /** The sequence number was seen before or is older than the replay window. */
    REPLAYED,
    /**
     * Authentication failed: the message was tampered with, was encrypted with a different key, or is out of order on
     * an ordered transport.
     */
    FORGED
}
