package io.fizeau.transports.layer;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.transports.layer.NodeSecrets.Hkdf;
import io.fizeau.transports.layer.SealLayer.SealLimits;
import io.fizeau.transports.layer.SealLayer.Sealing;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.DirectBuffer;

/** One direction of a connection, at either end: the key of each epoch, and the cipher. Not thread-safe. */
abstract class SealedWay {
    private static final int LEAST_BYTES = 256;

    final SealLimits limits;
    final MemoryAccount memory;

    /** Of the epoch that the messages have reached. */
    EpochKey key;

    /** How many messages have passed. */
    long passed;

    private final int mode;
    private final Suite suite;
    private final boolean isInOrder;
    private final byte[] secret;
    private final byte[] authenticated = new byte[2 * Long.BYTES];
    private Cipher cipher;
    private byte[] copy = new byte[0];

    /**
     * For subclasses.
     *
     * @param mode the cipher's, to encrypt or to decrypt.
     * @param sealing how the node seals.
     * @param secret the secret of the direction.
     * @param memory the account of the connection.
     */
    SealedWay(final int mode, final Sealing sealing, final byte[] secret, final MemoryAccount memory) {
        this.memory = memory;
        this.mode = mode;
        this.suite = sealing.suite();
        this.limits = sealing.limits();
        this.isInOrder = sealing.isInOrder();
        this.secret = secret;
        this.cipher = suite.newCipher();
        this.key = new EpochKey(suite, secret, 0);
    }

    EpochKey keyOf(final long epoch) {
        return new EpochKey(suite, secret, epoch);
    }

    /**
     * Encrypts or decrypts a message. Its header is authenticated with it, and where messages arrive in order, how many have passed
     * before it.
     *
     * @return how many bytes were written.
     */
    int apply(
            final EpochKey used,
            final long header,
            final DirectBuffer from,
            final int offset,
            final int length,
            final byte[] to,
            final int toOffset)
            throws GeneralSecurityException {
        Wire.putLong(authenticated, 0, header);
        Wire.putLong(authenticated, Long.BYTES, isInOrder ? passed : 0);
        byte[] in = from.byteArray();
        int inOffset = from.wrapAdjustment() + offset;
        if (in == null) {
            copy = withRoom(copy, length);
            from.getBytes(offset, copy, 0, length);
            in = copy;
            inOffset = 0;
        }
        try {
            cipher.init(mode, used.key, suite.parameters(used.nonce(Wire.number(header))));
            cipher.updateAAD(authenticated);
            return cipher.doFinal(in, inOffset, length, to, toOffset);
        } catch (final GeneralSecurityException e) {
            // It refuses the same nonce twice in a row, and the peer's own message with it may still come.
            cipher = suite.newCipher();
            throw e;
        }
    }

    /** The array, or a longer one if it is too short. */
    byte[] withRoom(final byte[] array, final int length) {
        return memory.ensureCapacity(array, Math.max(LEAST_BYTES, length));
    }

    /** The key and the nonces for the messages of one epoch of one direction. Not thread-safe: the nonce is one array. */
    static final class EpochKey {
        final long epoch;
        private final SecretKey key;
        private final byte[] base;
        private final byte[] nonce = new byte[Suite.NONCE_BYTES];

        private EpochKey(final Suite suite, final byte[] secret, final long epoch) {
            final byte[] context =
                    ByteBuffer.allocate(Long.BYTES).putLong(epoch).array();
            this.epoch = epoch;
            this.key = new SecretKeySpec(Hkdf.expand(secret, "key", context, Suite.KEY_BYTES), suite.keyAlgorithm);
            this.base = Hkdf.expand(secret, "nonce", context, Suite.NONCE_BYTES);
        }

        /** The nonce of a message: the base, and the number in its last eight bytes (RFC 8446, 5.3). The same array each time. */
        private byte[] nonce(final long number) {
            System.arraycopy(base, 0, nonce, 0, Suite.NONCE_BYTES);
            for (int i = 0; i < Long.BYTES; i++) {
                nonce[Suite.NONCE_BYTES - 1 - i] ^= (byte) (number >>> (i * Byte.SIZE));
            }
            return nonce;
        }
    }
}
