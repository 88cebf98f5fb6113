package io.fizeau.transports.layer;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decrypts the messages of one direction and rejects replays. An invalid message costs at most one key derivation and
 * one decryption. Confined to the delivering thread.
 */
final class AeadDecryptor extends AeadCipherState {

    private final ReplayWindow window = new ReplayWindow();
    private @Nullable EpochKey previousKey;
    private byte[] plaintext = new byte[0];

    AeadDecryptor(final AeadConfig config, final byte[] secret, final MemoryAccount memory) {
        super(Cipher.DECRYPT_MODE, config, secret, memory);
    }

    DecryptResult decrypt(
            final long header,
            final DirectBuffer encoded,
            final int offset,
            final int length,
            final DirectBuffer message) {
        final int ciphertextBytes = length - AeadWireFormat.HEADER_BYTES;
        final long sequence = AeadWireFormat.sequence(header);
        if (ciphertextBytes < AeadCipherSuite.TAG_BYTES || sequence > limits.maxSequence()) {
            return DecryptResult.FORGED;
        }
        if (window.isSeen(sequence)) {
            return DecryptResult.REPLAYED;
        }
        final EpochKey epochKey = keyForEpoch(limits.epochOf(sequence));
        if (plaintext.length < ciphertextBytes) {
            final long oldBytes = MemoryBudget.arrayBytes(plaintext.length);
            plaintext = ensureCapacity(plaintext, ciphertextBytes);
            // An AEAD cipher may buffer the ciphertext and retain that buffer; the JDK's ChaCha20-Poly1305 does.
            memory.reserve(MemoryBudget.arrayBytes(plaintext.length) - oldBytes, 0);
        }
        final int plaintextBytes;
        try {
            plaintextBytes = runCipher(
                    epochKey, header, encoded, offset + AeadWireFormat.HEADER_BYTES, ciphertextBytes, plaintext, 0);
        } catch (final GeneralSecurityException e) {
            return DecryptResult.FORGED;
        }
        if (epochKey.epoch > key.epoch) { // advance the epoch only after authentication
            previousKey = key;
            key = epochKey;
        }
        window.markSeen(sequence);
        messageCount++;
        message.wrap(plaintext, 0, plaintextBytes);
        return DecryptResult.DECRYPTED;
    }

    private EpochKey keyForEpoch(final long epoch) {
        if (epoch == key.epoch) {
            return key;
        }
        final EpochKey previous = previousKey;
        return previous != null && epoch == previous.epoch ? previous : deriveKey(epoch);
    }

    /**
     * The anti-replay sliding window of RFC 6479, a ring of bitmap blocks covering {@value #SIZE} sequence numbers.
     * Older numbers count as seen. Not thread-safe.
     */
    static final class ReplayWindow {
        /** The window size in sequence numbers. */
        static final int SIZE = 1024;

        private static final int BLOCKS =
                2 * SIZE / Long.SIZE; // larger than the window, so that a block can be cleared before reuse
        private static final long NONE = -1;

        private final long[] bitmap = new long[BLOCKS];
        private long highestSequence = NONE;

        /** Returns whether the sequence number was seen or is older than the window. */
        boolean isSeen(final long sequence) {
            if (sequence > highestSequence) {
                return false;
            }
            return highestSequence - sequence >= SIZE || (bitmap[blockOf(sequence)] & bitOf(sequence)) != 0;
        }

        /** Records a new sequence number. */
        void markSeen(final long sequence) {
            if (sequence > highestSequence) {
                final long highestBlock = highestSequence >> 6;
                final long newBlock = sequence >> 6;
                final long blocksToClear = Math.min(newBlock - highestBlock, BLOCKS);
                for (long i = 1; i <= blocksToClear; i++) {
                    bitmap[(int) ((highestBlock + i) & (BLOCKS - 1))] = 0;
                }
                highestSequence = sequence;
            }
            bitmap[blockOf(sequence)] |= bitOf(sequence);
        }

        private static int blockOf(final long sequence) {
            return (int) (sequence >> 6) & (BLOCKS - 1);
        }

        private static long bitOf(final long sequence) {
            return 1L << (sequence & (Long.SIZE - 1));
        }
    }
}
