package example;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A layer that appends a checksum to each message, so that corrupted messages are not delivered. */
public final class PlainSum implements TransformLayer {
    @Override
    public String name() {
        return "plain-sum";
    }

    @Override
    public String description() {
        return "appends a 4-byte checksum to each message";
    }

    @Override
    public int maxOverheadBytes(Settings settings, int messageBytes) {
        return Integer.BYTES;
    }

    @Override
    public TransformSource source(Settings settings, Guarantees below) {
        // On a reliable transport, a corrupted message closes the connection. Otherwise it counts as lost.
        DecodeResult onMismatch = below.has(Guarantee.RELIABLE) ? DecodeResult.REJECTED : DecodeResult.DROPPED;
        return isClient -> new Sum(onMismatch);
    }

    /** The transform of one connection. It is stateless, so one thread may encode while another decodes. */
    private record Sum(DecodeResult onMismatch) implements Transform {
        @Override
        public int encode(DirectBuffer message, int offset, int length, MutableDirectBuffer target) {
            target.putBytes(0, message, offset, length);
            target.putInt(length, sum(message, offset, length));
            return length + Integer.BYTES;
        }

        @Override
        public DecodeResult decode(DirectBuffer encoded, int offset, int length, DirectBuffer message) {
            int messageBytes = length - Integer.BYTES;
            if (messageBytes < 0 || encoded.getInt(offset + messageBytes) != sum(encoded, offset, messageBytes)) {
                return onMismatch;
            }
            message.wrap(encoded, offset, messageBytes); // decode in place, without a copy
            return DecodeResult.MESSAGE;
        }

        private static int sum(DirectBuffer buffer, int offset, int length) {
            int sum = 1;
            for (int i = 0; i < length; i++) {
                sum = 31 * sum + buffer.getByte(offset + i);
            }
            return sum;
        }
    }
}
