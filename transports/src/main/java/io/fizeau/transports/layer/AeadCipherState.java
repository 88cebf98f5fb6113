package io.fizeau.transports.layer;

import io.fizeau.core.memory.MemoryAccount;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.DirectBuffer;

/**
 * The cipher state of one direction of a connection. An <em>epoch</em> is a range of sequence numbers that share one
 * key; see {@link AeadLimits}. Not thread-safe.
 */
abstract class AeadCipherState {
    private static final int MIN_BUFFER_BYTES = 256;

    final AeadLimits limits;
    final MemoryAccount memory;

    /** The key of the current epoch. */
    EpochKey key;

    /** The number of messages accepted so far. */
    long messageCount;

    private final int mode;
    private final AeadCipherSuite suite;
    private final boolean isOrdered;
    private final byte[] secret;
    private final byte[] associatedData = new byte[2 * Long.BYTES];
    private Cipher cipher;
    private byte[] inputCopy = new byte[0];

    /**
     * Creates the state for epoch 0.
     *
     * @param mode the {@link Cipher} mode, encrypt or decrypt.
     * @param secret the traffic secret of this direction.
     * @param memory the connection's memory account.
     */
    AeadCipherState(final int mode, final AeadConfig config, final byte[] secret, final MemoryAccount memory) {
        this.memory = memory;
        this.mode = mode;
        this.suite = config.suite();
        this.limits = config.limits();
        this.isOrdered = config.isOrdered();
        this.secret = secret;
        this.cipher = suite.newCipher();
        this.key = new EpochKey(suite, secret, 0);
    }

    EpochKey deriveKey(final long epoch) {
        return new EpochKey(suite, secret, epoch);
    }

    /**
     * Encrypts or decrypts a message and returns the output length. The associated data is the header and, on an
     * ordered transport, the number of preceding messages.
     */
    int runCipher(
            final EpochKey epochKey,
            final long header,
            final DirectBuffer source,
            final int offset,
            final int length,
            final byte[] output,
            final int outputOffset)
            throws GeneralSecurityException {
        AeadWireFormat.putLong(associatedData, 0, header);
        AeadWireFormat.putLong(associatedData, Long.BYTES, isOrdered ? messageCount : 0);
        byte[] in = source.byteArray();
        int inOffset = source.wrapAdjustment() + offset;
        if (in == null) {
            inputCopy = ensureCapacity(inputCopy, length);
            source.getBytes(offset, inputCopy, 0, length);
            in = inputCopy;
            inOffset = 0;
        }
        try {
            cipher.init(mode, epochKey.key, suite.parameters(epochKey.nonce(AeadWireFormat.sequence(header))));
            cipher.updateAAD(associatedData);
            return cipher.doFinal(in, inOffset, length, output, outputOffset);
        } catch (final GeneralSecurityException e) {
            // The cipher rejects the same nonce twice in a row, but the peer's genuine message with this nonce may
            // still arrive.
            cipher = suite.newCipher();
            throw e;
        }
    }

    /** Returns the array, or a larger one if it is too short. */
    byte[] ensureCapacity(final byte[] array, final int length) {
        return memory.ensureCapacity(array, Math.max(MIN_BUFFER_BYTES, length));
    }
}
