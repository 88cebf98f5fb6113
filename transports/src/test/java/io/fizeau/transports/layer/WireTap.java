package io.fizeau.transports.layer;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** An on-path attacker below an AEAD layer that records and may replace the messages of all clients. */
final class WireTap implements TransformLayer {
    private static final int MAX_GROWTH_BYTES = 1024;

    private final List<byte[]> captured = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<byte[]> attack = UnaryOperator.identity(); // written by the test thread

    /** Returns the messages sent so far, before tampering. */
    List<byte[]> captured() {
        return captured;
    }

    /** Applies the attack to all following messages. */
    void tamper(final UnaryOperator<byte[]> newAttack) {
        attack = newAttack;
    }

    @Override
    public String name() {
        return "tap";
    }

    @Override
    public String description() {
        return "on-path attacker";
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return MAX_GROWTH_BYTES;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        return isClient -> new Transform() {
            @Override
            public int encode(
                    final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
                final byte[] original = new byte[length];
                message.getBytes(offset, original);
                if (!isClient) {
                    target.putBytes(0, original);
                    return length;
                }
                captured.add(original.clone());
                final byte[] sent = attack.apply(original);
                target.putBytes(0, sent);
                return sent.length;
            }

            @Override
            public DecodeResult decode(
                    final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
                message.wrap(encoded, offset, length);
                return DecodeResult.MESSAGE;
            }
        };
    }
}
