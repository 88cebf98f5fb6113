package io.fizeau.core.layer;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A layer that prepends and verifies a sequence number, so that a duplicate or missing encode or decode closes the
 * connection. It decodes in place or into its own buffer.
 */
final class NumberedLayer implements TransformLayer {
    static final Option<Boolean> COPIES = Option.flag("copies", false, "whether decode copies");
    static final Option<Boolean> DROPS = Option.flag("drops", false, "whether an invalid message is only dropped");

    @Override
    public String name() {
        return "numbered";
    }

    @Override
    public String description() {
        return "prepends a sequence number to each message";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(COPIES, DROPS);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return Long.BYTES + messageBytes / 100;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final boolean copies = settings.get(COPIES);
        final DecodeResult invalidResult = settings.get(DROPS) ? DecodeResult.DROPPED : DecodeResult.REJECTED;
        return isClient -> new Transform() {
            private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
            private long sent;
            private long received;

            @Override
            public int encode(
                    final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
                target.putLong(0, sent);
                target.putBytes(Long.BYTES, message, offset, length);
                return Long.BYTES + length;
            }

            @Override
            public void onAccepted() {
                sent++;
            }

            @Override
            public DecodeResult decode(
                    final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
                if (length < Long.BYTES || encoded.getLong(offset) != received++) {
                    return invalidResult;
                }
                if (copies) {
                    copy.putBytes(0, encoded, offset + Long.BYTES, length - Long.BYTES);
                    message.wrap(copy, 0, length - Long.BYTES);
                } else {
                    message.wrap(encoded, offset + Long.BYTES, length - Long.BYTES);
                }
                return DecodeResult.MESSAGE;
            }
        };
    }
}
