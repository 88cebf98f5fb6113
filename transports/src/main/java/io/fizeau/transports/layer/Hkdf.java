package io.fizeau.transports.layer;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** HKDF with SHA-256 (RFC 5869), limited to one block of output. Stateless. */
final class Hkdf {
    static final int BYTES = 32;

    private static final String HMAC = "HmacSHA256";
    private static final byte FIRST_BLOCK = 1;

    private Hkdf() {}

    /** Returns a pseudorandom key (HKDF-Extract). */
    static byte[] extract(final byte[] salt, final byte[] keyMaterial) {
        return newMac(salt).doFinal(keyMaterial);
    }

    /**
     * Derives a key for one purpose (HKDF-Expand).
     *
     * @param key an extracted key.
     * @param purpose the label.
     * @param context further data to bind the key to.
     * @param length the output length, at most {@value #BYTES}.
     */
    static byte[] expand(final byte[] key, final String purpose, final byte[] context, final int length) {
        final byte[] label = purpose.getBytes(StandardCharsets.US_ASCII);
        final byte[] info = Arrays.copyOf(label, label.length + 1 + context.length); // separated by a zero byte
        System.arraycopy(context, 0, info, label.length + 1, context.length);
        return expand(key, info, length);
    }

    static byte[] expand(final byte[] key, final byte[] info, final int length) {
        final Mac mac = newMac(key);
        mac.update(info);
        mac.update(FIRST_BLOCK);
        return Arrays.copyOf(mac.doFinal(), length);
    }

    /** Returns the HMAC-SHA256 of the first {@code length} bytes. */
    static byte[] mac(final byte[] key, final byte[] data, final int length) {
        final Mac mac = newMac(key);
        mac.update(data, 0, length);
        return mac.doFinal();
    }

    private static Mac newMac(final byte[] key) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("the JDK does not provide " + HMAC, e);
        }
    }

    /** Derives a full-length key for a purpose, with an empty context. */
    static byte[] derive(final byte[] key, final String purpose) {
        return expand(key, purpose, new byte[0], BYTES);
    }
}
