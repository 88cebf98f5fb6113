package io.fizeau.transports.layer;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.transports.layer.SealLayer.Sealing;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Opens what the peer sealed, each number once. What cannot be opened costs at most the derivation of a key and one decryption. By
 * the delivering thread.
 */
final class Unsealer extends SealedWay {
    /** What became of something that claims to be sealed. */
    enum Outcome {
        OPENED,
        /** Its number was seen before, or is too far behind. */
        REPEATED,
        /** It was altered, sealed with another key, or is not the next one where messages arrive in order. */
        FORGED
    }

    private final ReplayWindow window = new ReplayWindow();
    private @Nullable EpochKey before;
    private byte[] plain = new byte[0];

    Unsealer(final Sealing sealing, final byte[] secret, final MemoryAccount memory) {
        super(Cipher.DECRYPT_MODE, sealing, secret, memory);
    }

    Outcome open(
            final long header,
            final DirectBuffer encoded,
            final int offset,
            final int length,
            final DirectBuffer message) {
        final int sealedBytes = length - Wire.HEADER_BYTES;
        final long number = Wire.number(header);
        if (sealedBytes < Suite.TAG_BYTES || number > limits.lastNumber()) {
            return Outcome.FORGED;
        }
        if (window.isSeen(number)) {
            return Outcome.REPEATED;
        }
        final EpochKey used = known(limits.epochOf(number));
        if (plain.length < sealedBytes) {
            final long oldBytes = MemoryBudget.arrayBytes(plain.length);
            plain = withRoom(plain, sealedBytes);
            // An AEAD cipher may buffer the ciphertext and retain that buffer; the JDK's ChaCha20-Poly1305 does.
            memory.reserve(MemoryBudget.arrayBytes(plain.length) - oldBytes, 0);
        }
        final int plainBytes;
        try {
            plainBytes = apply(used, header, encoded, offset + Wire.HEADER_BYTES, sealedBytes, plain, 0);
        } catch (final GeneralSecurityException e) {
            return Outcome.FORGED;
        }
        if (used.epoch > key.epoch) { // only now it is known that the peer has come so far
            before = key;
            key = used;
        }
        window.see(number);
        passed++;
        message.wrap(plain, 0, plainBytes);
        return Outcome.OPENED;
    }

    private EpochKey known(final long epoch) {
        if (epoch == key.epoch) {
            return key;
        }
        final EpochKey earlier = before;
        return earlier != null && epoch == earlier.epoch ? earlier : keyOf(epoch);
    }

    /**
     * Which numbers were seen, among the last {@value #SIZE} below the highest: the sliding window of RFC 6479, whose blocks of bits are
     * reused in turn. What is older counts as seen. Not thread-safe.
     */
    static final class ReplayWindow {
        /** How far behind the highest a number may come. */
        static final int SIZE = 1024;

        private static final int BLOCKS =
                2 * SIZE / Long.SIZE; // more than the window, so that a block is empty when it begins
        private static final long NONE = -1;

        private final long[] seen = new long[BLOCKS];
        private long highest = NONE;

        /** Whether a number was seen, or is too old to tell. */
        boolean isSeen(final long number) {
            if (number > highest) {
                return false;
            }
            return highest - number >= SIZE || (seen[blockOf(number)] & bitOf(number)) != 0;
        }

        /** Notes a number that was not seen. */
        void see(final long number) {
            if (number > highest) {
                final long from = highest >> 6;
                final long to = number >> 6;
                final long blocks = Math.min(to - from, BLOCKS);
                for (long i = 1; i <= blocks; i++) {
                    seen[(int) ((from + i) & (BLOCKS - 1))] = 0;
                }
                highest = number;
            }
            seen[blockOf(number)] |= bitOf(number);
        }

        private static int blockOf(final long number) {
            return (int) (number >> 6) & (BLOCKS - 1);
        }

        private static long bitOf(final long number) {
            return 1L << (number & (Long.SIZE - 1));
        }
    }
}
