package io.fizeau.core.layer;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A layer that drops the first messages on each side and removes the guarantees that this violates. */
final class LossyLayer implements TransformLayer {
    private static final Option<Integer> LOST =
            Option.integer("lost", 2, 0, 100, "the number of messages dropped on each side");

    @Override
    public String name() {
        return "lossy";
    }

    @Override
    public String description() {
        return "drops the first messages";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(LOST);
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees below) {
        return TransformLayer.super.guarantees(settings, below).without(Guarantee.RELIABLE, Guarantee.ORDERED);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 0;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final int lost = settings.get(LOST);
        return isClient -> new Transform() {
            private int remaining = lost;

            @Override
            public int encode(
                    final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
                target.putBytes(0, message, offset, length);
                return length;
            }

            @Override
            public DecodeResult decode(
                    final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
                message.wrap(encoded, offset, length);
                return remaining-- > 0 ? DecodeResult.DROPPED : DecodeResult.MESSAGE;
            }
        };
    }
}
