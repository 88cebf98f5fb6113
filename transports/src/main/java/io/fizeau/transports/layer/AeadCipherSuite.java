package io.fizeau.transports.layer;

import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;

/** The AEAD cipher suites. All use a 32-byte key, a 12-byte nonce and a 16-byte tag. */
enum AeadCipherSuite {
    /** AES-256-GCM, NIST SP 800-38D. */
    AES_GCM(1, "AES/GCM/NoPadding", "AES") {
        @Override
        AlgorithmParameterSpec parameters(final byte[] nonce) {
            return new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce);
        }
    },
    /** ChaCha20-Poly1305, RFC 8439. */
    CHACHA20(2, "ChaCha20-Poly1305", "ChaCha20") {
        @Override
        AlgorithmParameterSpec parameters(final byte[] nonce) {
            return new IvParameterSpec(nonce);
        }
    };

    static final int KEY_BYTES = 32;
    static final int NONCE_BYTES = 12;
    static final int TAG_BYTES = 16;

    /** The suite's ID in the handshake. */
    final byte code;

    private final String transformation;
    final String keyAlgorithm;

    AeadCipherSuite(final int code, final String transformation, final String keyAlgorithm) {
        this.code = (byte) code;
        this.transformation = transformation;
        this.keyAlgorithm = keyAlgorithm;
    }

    /** Returns the cipher parameters for one message. Copies the nonce. */
    abstract AlgorithmParameterSpec parameters(byte[] nonce);

    Cipher newCipher() {
        try {
            return Cipher.getInstance(transformation);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not provide " + transformation, e);
        }
    }
}
