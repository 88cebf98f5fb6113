package io.fizeau.transports.layer;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.transports.layer.SealLayer.Sealing;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Seals the messages of one direction. Each sealing has a number of its own, also of a message that the transport does not take: so
 * no nonce is ever used twice. Where messages arrive in order, their place among those that were taken is authenticated too, so that
 * none can be taken out on the way. By the sending thread.
 */
final class Sealer extends SealedWay {
    private long number;

    Sealer(final Sealing sealing, final byte[] secret, final MemoryAccount memory) {
        super(Cipher.ENCRYPT_MODE, sealing, secret, memory);
    }

    int seal(final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
        final long sealing = number;
        if (sealing > limits.lastNumber()) {
            throw new TransportException(
                    NextStep.RETRY,
                    "this connection has sealed " + sealing + " messages, which is its limit: open a new one");
        }
        number = sealing + 1;
        if (limits.epochOf(sealing) != key.epoch) {
            key = keyOf(limits.epochOf(sealing));
        }
        final long header = Wire.header(Wire.SEALED, sealing);
        target.putLong(0, header, Wire.ORDER);
        final int start = target.wrapAdjustment() + Wire.HEADER_BYTES;
        try {
            return Wire.HEADER_BYTES + apply(key, header, message, offset, length, target.byteArray(), start);
        } catch (final GeneralSecurityException e) {
            throw new TransportException(NextStep.FAIL_RUN, "cannot seal a message of " + length + " bytes", e);
        }
    }

    /** The transport has taken what was sealed last. */
    void onTaken() {
        passed++;
    }
}
