package io.fizeau.bench.common.workload;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The identity of a user's file in a row: the first 48 bits of the SHA-256 of its content. Stateless. */
final class ContentId {
    static final int ID_BYTES = 6;

    private ContentId() {}

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK provides SHA-256", e);
        }
    }

    /** Completes a digest, and returns the ID in hexadecimal. */
    static String of(final MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
    }
}
