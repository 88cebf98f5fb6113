package io.fizeau.transports.layer;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;

/** The keys that a node derives from the pre-shared key. Thread-safe. */
final class NodeSecrets {
    private static final byte[] SALT = "fizeau seal 1".getBytes(StandardCharsets.US_ASCII);

    private final SecureRandom random = new SecureRandom();
    private final byte[] rootKey;
    final byte[] helloKey;

    /**
     * Derives the node's keys.
     *
     * @param preSharedKey the pre-shared key; not retained.
     */
    NodeSecrets(final byte[] preSharedKey) {
        this.rootKey = Hkdf.extract(SALT, preSharedKey);
        this.helloKey = Hkdf.derive(rootKey, "hello");
    }

    byte[] randomBytes(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    ConnectionSecrets deriveConnectionSecrets(final byte[] transcript) {
        return new ConnectionSecrets(Hkdf.extract(transcript, rootKey));
    }
}
