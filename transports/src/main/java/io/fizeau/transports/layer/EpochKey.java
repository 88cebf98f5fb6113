package io.fizeau.transports.layer;

import java.nio.ByteBuffer;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** The key and base nonce of one epoch and direction. Not thread-safe, because the nonce array is reused. */
final class EpochKey {
    final long epoch;
    final SecretKey key;
    private final byte[] baseNonce;
    private final byte[] nonce = new byte[AeadCipherSuite.NONCE_BYTES];

    EpochKey(final AeadCipherSuite suite, final byte[] secret, final long epoch) {
        final byte[] context = ByteBuffer.allocate(Long.BYTES).putLong(epoch).array();
        this.epoch = epoch;
        this.key =
                new SecretKeySpec(Hkdf.expand(secret, "key", context, AeadCipherSuite.KEY_BYTES), suite.keyAlgorithm);
        this.baseNonce = Hkdf.expand(secret, "nonce", context, AeadCipherSuite.NONCE_BYTES);
    }

    /** Returns the base nonce XORed with the sequence number (RFC 8446, section 5.3), in a reused array. */
    byte[] nonce(final long sequence) {
        System.arraycopy(baseNonce, 0, nonce, 0, AeadCipherSuite.NONCE_BYTES);
        for (int i = 0; i < Long.BYTES; i++) {
            nonce[AeadCipherSuite.NONCE_BYTES - 1 - i] ^= (byte) (sequence >>> (i * Byte.SIZE));
        }
        return nonce;
    }
}
