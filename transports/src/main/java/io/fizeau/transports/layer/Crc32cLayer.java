package io.fizeau.transports.layer;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Trailer;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Appends a CRC32C (RFC 3720, appendix B.4) to each message. A corrupt message closes the connection on a reliable
 * transport, and is dropped and counted otherwise. A checksum does not protect against an attacker, so the layer adds
 * no guarantees.
 */
public final class Crc32cLayer extends NamedLayer implements TransformLayer {
    /** For the service loader. */
    public Crc32cLayer() {
        super("crc32c", "appends a CRC32C to each message and verifies it on receipt");
    }

    @Override
    public boolean mayCompress() {
        return false;
    }

    @Override
    public TransformSource source(final Settings settings, final Guarantees underlying) {
        final boolean isReliable = underlying.has(Guarantee.RELIABLE);
        return isClient -> new Crc32cTrailer(isReliable);
    }

    @Override
    public int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return Crc32cTrailer.BYTES;
    }

    /** Appends and verifies the little-endian checksum. Decoding does not copy the message. */
    static final class Crc32cTrailer implements Transform {
        /** Length of the checksum. */
        static final int BYTES = Trailer.BYTES;

        private final Checksum sendChecksum = new Checksum();
        private final Checksum receiveChecksum = new Checksum();
        private final DecodeResult invalidResult;

        /**
         * Creates the transform of one side of a connection.
         *
         * @param isReliable whether the underlying transport is reliable, so that a corrupt message closes the
         *     connection instead of being dropped.
         */
        Crc32cTrailer(final boolean isReliable) {
            this.invalidResult = isReliable ? DecodeResult.REJECTED : DecodeResult.DROPPED;
        }

        @Override
        public int encode(
                final DirectBuffer message, final int offset, final int length, final MutableDirectBuffer target) {
            target.putBytes(0, message, offset, length);
            target.putInt(length, sendChecksum.compute(target, 0, length), ByteOrder.LITTLE_ENDIAN);
            return length + BYTES;
        }

        @Override
        public Optional<Trailer> trailer() {
            return Optional.of(sendChecksum);
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer message) {
            final int messageBytes = length - BYTES;
            if (messageBytes < 0
                    || encoded.getInt(offset + messageBytes, ByteOrder.LITTLE_ENDIAN)
                            != receiveChecksum.compute(encoded, offset, messageBytes)) {
                return invalidResult;
            }
            message.wrap(encoded, offset, messageBytes);
            return DecodeResult.MESSAGE;
        }
    }

    /**
     * Computes the checksums of one direction; the two directions may run concurrently. The JDK accepts off-heap memory
     * only as a {@link ByteBuffer}. To avoid allocating a view per message, the views of the last two buffers are
     * cached, which covers a connection's steady state.
     */
    private static final class Checksum implements Trailer {
        private static final int CHUNK_BYTES = 4 << 10;

        private final CRC32C crc = new CRC32C();
        // The references are weak, because the transport may release a buffer and return its memory to the budget.
        private WeakReference<View> recentView = new WeakReference<>(null);
        private WeakReference<View> previousView = recentView;
        private byte @Nullable [] chunk;

        @Override
        public int valueOf(final ByteBuffer message) {
            crc.reset();
            crc.update(message);
            return (int) crc.getValue();
        }

        /** Returns the checksum of the given range. */
        int compute(final DirectBuffer buffer, final int offset, final int length) {
            crc.reset();
            final byte[] array = buffer.byteArray();
            final ByteBuffer source = buffer.byteBuffer();
            if (array != null) {
                crc.update(array, buffer.wrapAdjustment() + offset, length);
            } else if (source != null) {
                final int start = buffer.wrapAdjustment() + offset;
                crc.update(viewOf(source).limit(start + length).position(start));
            } else {
                updateFromAddress(buffer, offset, length);
            }
            return (int) crc.getValue();
        }

        @SuppressWarnings("ReferenceEquality") // compares buffer identity, not contents
        private ByteBuffer viewOf(final ByteBuffer source) {
            final View recent = recentView.get();
            if (recent != null && source == recent.source) {
                return recent.bytes;
            }
            final View previous = previousView.get();
            if (previous != null && source == previous.source) {
                return previous.bytes;
            }
            final View view = new View(source, source.duplicate().clear());
            previousView = recentView;
            recentView = new WeakReference<>(view);
            return view.bytes;
        }

        /** Handles raw-address buffers by copying chunks that fit in the L1 cache. */
        private void updateFromAddress(final DirectBuffer buffer, final int offset, final int length) {
            byte[] copy = chunk;
            if (copy == null) {
                copy = new byte[CHUNK_BYTES];
                chunk = copy;
            }
            for (int processedBytes = 0; processedBytes < length; ) {
                final int chunkBytes = Math.min(CHUNK_BYTES, length - processedBytes);
                buffer.getBytes(offset + processedBytes, copy, 0, chunkBytes);
                crc.update(copy, 0, chunkBytes);
                processedBytes += chunkBytes;
            }
        }

        /** A buffer and a duplicate of it with an independent position. */
        private record View(ByteBuffer source, ByteBuffer bytes) {}
    }
}
