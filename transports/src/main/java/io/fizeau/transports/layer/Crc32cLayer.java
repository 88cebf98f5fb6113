package io.fizeau.transports.layer;

import io.fizeau.core.layer.Decoded;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A CRC32C (RFC 3720, appendix B.4) behind each message. A message that was altered on the way is not delivered: where the
 * transport is reliable its connection closes, elsewhere it is dropped and counted. Against an adversary it does not help, so nothing is
 * added to the guarantees.
 */
public final class Crc32cLayer extends NamedLayer implements TransformLayer {
    /** Found by the service loader. */
    public Crc32cLayer() {
        super("crc32c", "a CRC32C behind each message, checked at the other end");
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees below) {
        final boolean isReliable = below.has(Guarantee.RELIABLE);
        return isConnecting -> new Crc32cTrailer(isReliable);
    }

    @Override
    public int worstGrowthBytes(final Settings settings, final int messageBytes) {
        return Crc32cTrailer.BYTES;
    }

    /** Writes the checksum behind a message, little-endian, and checks it. The message itself stays where it is. */
    static final class Crc32cTrailer implements Transform {
        /** Length of the checksum. */
        static final int BYTES = Integer.BYTES;

        private final Checksum sent = new Checksum();
        private final Checksum received = new Checksum();
        private final Decoded refused;

        /**
         * One end of a connection.
         *
         * @param isReliable whether the transport below loses and alters nothing by itself, so that an altered message ends the
         *     connection; else it is dropped, as a lost one.
         */
        Crc32cTrailer(final boolean isReliable) {
            this.refused = isReliable ? Decoded.REJECTED : Decoded.DROPPED;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            target.putBytes(0, message, offset, length);
            target.putInt(length, sent.of(target, 0, length), ByteOrder.LITTLE_ENDIAN);
            return length + BYTES;
        }

        @Override
        public Decoded decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            final int messageBytes = length - BYTES;
            if (messageBytes < 0
                    || encoded.getInt(offset + messageBytes, ByteOrder.LITTLE_ENDIAN)
                            != received.of(encoded, offset, messageBytes)) {
                return refused;
            }
            message.wrap(encoded, offset, messageBytes);
            return Decoded.MESSAGE;
        }
    }

    /**
     * The checksum of one direction: the two may be computed by two threads at once. The JDK takes memory outside the heap as a {@link
     * ByteBuffer} only, and a new view of it for each message would be garbage; so the views of the last two buffers are kept, of which a
     * connection has no more on its steady path.
     */
    private static final class Checksum {
        private static final int CHUNK_BYTES = 4 << 10;

        private final CRC32C crc = new CRC32C();
        // Weak, because the transport may return the memory to the budget.
        private WeakReference<View> newer = new WeakReference<>(null);
        private WeakReference<View> older = newer;
        private byte @Nullable [] chunk;

        /** The checksum of some bytes. */
        int of(final DirectBuffer buffer, final int offset, final int length) {
            crc.reset();
            final byte[] array = buffer.byteArray();
            final ByteBuffer memory = buffer.byteBuffer();
            if (array != null) {
                crc.update(array, buffer.wrapAdjustment() + offset, length);
            } else if (memory != null) {
                final int start = buffer.wrapAdjustment() + offset;
                crc.update(viewOf(memory).limit(start + length).position(start));
            } else {
                updateFromAddress(buffer, offset, length);
            }
            return (int) crc.getValue();
        }

        @SuppressWarnings("ReferenceEquality") // which memory it is, not what it holds
        private ByteBuffer viewOf(final ByteBuffer memory) {
            final View first = newer.get();
            if (first != null && memory == first.memory) {
                return first.bytes;
            }
            final View second = older.get();
            if (second != null && memory == second.memory) {
                return second.bytes;
            }
            final View view = new View(memory, memory.duplicate().clear());
            older = newer;
            newer = new WeakReference<>(view);
            return view.bytes;
        }

        /** Memory that is known by its address only. A copy of a few KiB stays in the first-level cache. */
        private void updateFromAddress(final DirectBuffer buffer, final int offset, final int length) {
            byte[] copy = chunk;
            if (copy == null) {
                copy = new byte[CHUNK_BYTES];
                chunk = copy;
            }
            for (int done = 0; done < length; ) {
                final int step = Math.min(CHUNK_BYTES, length - done);
                buffer.getBytes(offset + done, copy, 0, step);
                crc.update(copy, 0, step);
                done += step;
            }
        }

        /** A buffer, and its bytes with a position of our own. */
        private record View(ByteBuffer memory, ByteBuffer bytes) {}
    }
}
