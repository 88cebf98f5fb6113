package io.fizeau.transports.layer;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.memory.MemoryAccount;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Encrypts the messages of one direction. Every attempt uses a new sequence number, even if the transport does not
 * accept the message, so a nonce is never reused. On an ordered transport, the position among accepted messages is also
 * authenticated, which detects removed messages. Confined to the sending thread.
 */
final class AeadEncryptor extends AeadCipherState {
    private long nextSequence;

    AeadEncryptor(final AeadConfig config, final byte[] secret, final MemoryAccount memory) {
        super(Cipher.ENCRYPT_MODE, config, secret, memory);
    }

    int encrypt(final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
        final long sequence = nextSequence;
        if (sequence > limits.maxSequence()) {
            throw new TransportException(
                    RecoveryAction.RETRY,
                    "this connection has reached its limit of " + sequence + " encrypted messages: open a new one");
        }
        nextSequence = sequence + 1;
        if (limits.epochOf(sequence) != key.epoch) {
            key = deriveKey(limits.epochOf(sequence));
        }
        final long header = AeadWireFormat.header(AeadWireFormat.ENCRYPTED, sequence);
        target.putLong(0, header, AeadWireFormat.ORDER);
        final int start = target.wrapAdjustment() + AeadWireFormat.HEADER_BYTES;
        try {
            return AeadWireFormat.HEADER_BYTES
                    + runCipher(key, header, message, offset, length, target.byteArray(), start);
        } catch (final GeneralSecurityException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot encrypt a message of " + length + " bytes", e);
        }
    }

    /** Records that the transport accepted the last encrypted message. */
    void onAccepted() {
        messageCount++;
    }
}
