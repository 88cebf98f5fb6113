package io.fizeau.transports.layer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.Decoded;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Compresses each message by itself. What does not shrink travels as it is, with one byte before it. What has shrunk has five: 1, and the
 * length of the message.
 */
public abstract class CompressionLayer extends NamedLayer implements TransformLayer {
    static final Option<Integer> LEVEL_OF_ZSTD =
            Option.integer("level", 1, -7, 19, "a higher one is slower and compresses better");
    static final Option<Integer> LEVEL_OF_DEFLATE =
            Option.integer("level", 6, 1, 9, "a higher one is slower and compresses better");
    static final Option<String> DICTIONARY = Option.text(
            "dictionary",
            "",
            "a file that 'zstd --train' has made of such messages, the same at both ends; empty for none");

    /** For the layers here. */
    CompressionLayer(final String name, final String description, final Option<?>... options) {
        super(name, description, options);
    }

    /** {@return what makes a method for each end of each connection} */
    abstract Supplier<Method> methods(Settings settings);

    @Override
    public final TransformSource source(final Settings settings, final Guarantees below) {
        final Supplier<Method> maker = methods(settings);
        final int longestBytes = below.maxMessageBytes();
        final Decoded refused = below.has(Guarantee.RELIABLE) ? Decoded.REJECTED : Decoded.DROPPED;
        return isConnecting -> new Compression(maker.get(), longestBytes, refused);
    }

    @Override
    public final int worstGrowthBytes(final Settings settings, final int messageBytes) {
        return 1;
    }

    /** A way to compress, for one end of one connection. {@link #compress} and {@link #decompress} may be used by two threads at once. */
    interface Method extends AutoCloseable {
        /** {@return the longest outcome for so many bytes} */
        int longest(int messageBytes);

        /** {@return the length of the outcome} */
        int compress(byte[] message, int length, byte[] to);

        /** {@return the length of the message} @throws IOException if it is none, or is longer than there is room. */
        int decompress(byte[] compressed, int length, byte[] to, int room) throws IOException;

        /** Returns an upper bound of the native memory that compression of such a message retains, in bytes. */
        default long compressorBytes(final int messageBytes) {
            return 0;
        }

        /** Returns an upper bound of the native memory that decompression retains, in bytes. */
        default long decompressorBytes() {
            return 0;
        }

        @Override
        default void close() {}
    }

    /** One end of a connection. Each direction has a lock, because whoever closes frees the memory of both. */
    static final class Compression implements Transform {
        private static final byte PLAIN = 0;
        private static final byte COMPRESSED = 1;
        private static final int HEADER_BYTES = 1 + Integer.BYTES;

        private final Method method;
        private final int longestBytes;
        private final Decoded refused;
        private final MemoryAccount memory = new MemoryAccount();
        private final Object sending = new Object();
        private final Object receiving = new Object();
        private boolean isClosed; // under both

        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]); // the last one that was sent
        private int messageBytes;
        private byte[] outcome = new byte[0];
        private byte @Nullable [] target; // where the outcome was written to, until it is accepted
        private int encodedBytes;
        private long compressorBytes;

        private byte[] arrived = new byte[0];
        private byte[] opened = new byte[0];
        private boolean isDecompressorReserved;
        private String complaint = "";

        Compression(final Method method, final int longestBytes, final Decoded refused) {
            this.method = method;
            this.longestBytes = longestBytes;
            this.refused = refused;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // whether it is the same memory
        public int encode(final DirectBuffer from, final int offset, final int length, final MutableDirectBuffer to) {
            if (target != null && target == to.byteArray() && isLast(from, offset, length)) {
                return encodedBytes; // the transport did not take it the first time
            }
            if (outcome.length == 0 || message.capacity() < length) {
                growCompressor(BitUtil.findNextPositivePowerOfTwo(Math.max(1, length)));
            }
            from.getBytes(offset, message, 0, length);
            messageBytes = length;
            final int compressedBytes = compress(length);
            if (HEADER_BYTES + compressedBytes <= length) {
                to.putByte(0, COMPRESSED);
                to.putInt(1, length, ByteOrder.LITTLE_ENDIAN);
                to.putBytes(HEADER_BYTES, outcome, 0, compressedBytes);
                encodedBytes = HEADER_BYTES + compressedBytes;
            } else {
                to.putByte(0, PLAIN);
                to.putBytes(1, message, 0, length);
                encodedBytes = 1 + length;
            }
            target = to.byteArray();
            return encodedBytes;
        }

        private void growCompressor(final int capacityBytes) {
            final long neededBytes = method.compressorBytes(capacityBytes);
            if (neededBytes > compressorBytes) {
                memory.reserve(0, neededBytes - compressorBytes);
                compressorBytes = neededBytes;
            }
            outcome = memory.replace(outcome, Math.max(outcome.length, method.longest(capacityBytes)));
            message.wrap(memory.ensureCapacity(message.byteArray(), capacityBytes));
        }

        private int compress(final int length) {
            synchronized (sending) {
                return isClosed ? length : method.compress(message.byteArray(), length, outcome);
            }
        }

        private boolean isLast(final DirectBuffer from, final int offset, final int length) {
            if (length != messageBytes) {
                return false;
            }
            int at = 0;
            for (; at + Long.BYTES <= length; at += Long.BYTES) {
                if (from.getLong(offset + at) != message.getLong(at)) {
                    return false;
                }
            }
            for (; at < length; at++) {
                if (from.getByte(offset + at) != message.getByte(at)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void onAccepted() {
            target = null;
        }

        @Override
        public Decoded decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer decoded) {
            if (length >= 1 && encoded.getByte(offset) == PLAIN) {
                decoded.wrap(encoded, offset + 1, length - 1);
                return Decoded.MESSAGE;
            }
            if (length < HEADER_BYTES || encoded.getByte(offset) != COMPRESSED) {
                return refuse("it is not compressed by this layer: give both ends the same layers");
            }
            final int original = encoded.getInt(offset + 1, ByteOrder.LITTLE_ENDIAN);
            if (original < 0 || original > longestBytes) {
                return refuse("a message claims " + Integer.toUnsignedString(original)
                        + " bytes once it is decompressed," + " and the longest has " + longestBytes);
            }
            final int compressedBytes = length - HEADER_BYTES;
            if (!isDecompressorReserved) {
                memory.reserve(0, method.decompressorBytes());
                isDecompressorReserved = true;
            }
            arrived = memory.ensureCapacity(arrived, compressedBytes);
            opened = memory.ensureCapacity(opened, original);
            encoded.getBytes(offset + HEADER_BYTES, arrived, 0, compressedBytes);
            try {
                synchronized (receiving) {
                    if (isClosed) {
                        return Decoded.DROPPED;
                    }
                    if (method.decompress(arrived, compressedBytes, opened, original) != original) {
                        return refuse("a message is shorter than it claims");
                    }
                }
            } catch (final IOException e) {
                return refuse(String.valueOf(e.getMessage()));
            }
            decoded.wrap(opened, 0, original);
            return Decoded.MESSAGE;
        }

        private Decoded refuse(final String why) {
            complaint = why;
            return refused;
        }

        @Override
        public String complaint() {
            return complaint;
        }

        @Override
        public void close() {
            synchronized (sending) {
                synchronized (receiving) {
                    if (!isClosed) {
                        isClosed = true;
                        method.close();
                        memory.close();
                    }
                }
            }
        }
    }

    /** The layer {@code lz4}. */
    public static final class OfLz4 extends CompressionLayer {
        /** Found by the service loader. */
        public OfLz4() {
            super("lz4", "messages compressed by LZ4, the fastest");
        }

        @Override
        Supplier<Method> methods(final Settings settings) {
            final LZ4Compressor compressor = LZ4Factory.fastestInstance().fastCompressor();
            final LZ4SafeDecompressor decompressor =
                    LZ4Factory.fastestInstance().safeDecompressor();
            final Method shared = new Method() {
                @Override
                public int longest(final int messageBytes) {
                    return compressor.maxCompressedLength(messageBytes);
                }

                @Override
                public int compress(final byte[] message, final int length, final byte[] to) {
                    return compressor.compress(message, 0, length, to, 0, to.length);
                }

                @Override
                public int decompress(final byte[] compressed, final int length, final byte[] to, final int room)
                        throws IOException {
                    try {
                        return decompressor.decompress(compressed, 0, length, to, 0, room);
                    } catch (final LZ4Exception e) {
                        throw new IOException("it is no LZ4: " + e.getMessage(), e);
                    }
                }
            };
            return () -> shared;
        }
    }

    /** The layer {@code zstd}. */
    public static final class OfZstd extends CompressionLayer {
        /** Found by the service loader. */
        public OfZstd() {
            super("zstd", "messages compressed by Zstandard, perhaps with a dictionary", LEVEL_OF_ZSTD, DICTIONARY);
        }

        @Override
        Supplier<Method> methods(final Settings settings) {
            final byte[] dictionary = read(settings.get(DICTIONARY));
            return () -> new ZstdMethod(settings.get(LEVEL_OF_ZSTD), dictionary);
        }

        private static byte[] read(final String file) {
            if (file.isEmpty()) {
                return new byte[0];
            }
            final byte[] dictionary;
            try {
                dictionary = Files.readAllBytes(Path.of(file));
            } catch (final IOException e) {
                throw TransportException.badRequest("dictionary=" + file + " cannot be read: " + e, e);
            }
            if (Zstd.getDictIdFromDict(dictionary) == 0) {
                throw TransportException.badRequest("dictionary=" + file
                        + " is no dictionary of Zstandard: make one by: zstd --train MESSAGES... -o " + file);
            }
            return dictionary;
        }
    }

    /** Its memory lies outside the heap, and is taken with the first message in each direction. */
    private static final class ZstdMethod implements Method {
        // zstd-jni does not expose ZSTD_sizeof_CCtx and ZSTD_sizeof_DCtx. These bounds cover them in libzstd 1.5.
        private static final int MAX_FAST_LEVEL = 2;
        private static final int FAST_CONTEXT_BYTES = 48 << 10;
        private static final int CONTEXT_BYTES = 224 << 10;
        private static final int MAX_FAST_TABLE_BYTES = 1 << 20;
        private static final int MAX_TABLE_BYTES = 96 << 20;
        private static final int TABLE_BYTES_PER_WINDOW_BYTE = 26;
        private static final int DECOMPRESSOR_BYTES = 128 << 10;

        private final int level;
        private final byte[] dictionary;
        private @Nullable ZstdCompressCtx compressor;
        private @Nullable ZstdDecompressCtx decompressor;

        ZstdMethod(final int level, final byte[] dictionary) {
            this.level = level;
            this.dictionary = dictionary;
        }

        @Override
        public int longest(final int messageBytes) {
            return Math.toIntExact(Zstd.compressBound(messageBytes));
        }

        @Override
        public long compressorBytes(final int messageBytes) {
            final long tableBytes = TABLE_BYTES_PER_WINDOW_BYTE
                    * BitUtil.findNextPositivePowerOfTwo((long) messageBytes + dictionary.length);
            final long contextBytes = level != 0 && level <= MAX_FAST_LEVEL // 0 selects the default, level 3
                    ? FAST_CONTEXT_BYTES + Math.min(tableBytes, MAX_FAST_TABLE_BYTES)
                    : CONTEXT_BYTES + Math.min(tableBytes, MAX_TABLE_BYTES);
            return dictionary.length == 0 ? contextBytes : 2 * contextBytes + dictionary.length;
        }

        @Override
        public long decompressorBytes() {
            return (long) DECOMPRESSOR_BYTES + dictionary.length;
        }

        @Override
        public int compress(final byte[] message, final int length, final byte[] to) {
            ZstdCompressCtx own = compressor;
            if (own == null) {
                own = new ZstdCompressCtx().setLevel(level);
                if (dictionary.length > 0) {
                    own.loadDict(dictionary);
                }
                compressor = own;
            }
            return own.compressByteArray(to, 0, to.length, message, 0, length);
        }

        @Override
        public int decompress(final byte[] compressed, final int length, final byte[] to, final int room)
                throws IOException {
            ZstdDecompressCtx own = decompressor;
            if (own == null) {
                own = new ZstdDecompressCtx();
                if (dictionary.length > 0) {
                    own.loadDict(dictionary);
                }
                decompressor = own;
            }
            try {
                return own.decompressByteArray(to, 0, room, compressed, 0, length);
            } catch (final ZstdException e) {
                final long needed = Zstd.getDictIdFromFrame(compressed);
                final long had = dictionary.length == 0 ? 0 : Zstd.getDictIdFromDict(dictionary);
                throw new IOException(
                        needed == 0 || needed == had
                                ? "it is no Zstandard: " + e.getMessage()
                                : "it needs dictionary " + needed + ", and this end has "
                                        + (had == 0 ? "none" : "dictionary " + had)
                                        + ": give both ends the same dictionary=FILE",
                        e);
            }
        }

        @Override
        public void close() {
            if (compressor != null) {
                compressor.close();
            }
            if (decompressor != null) {
                decompressor.close();
            }
        }
    }

    /** The layer {@code deflate}. */
    public static final class OfDeflate extends CompressionLayer {
        /** Found by the service loader. */
        public OfDeflate() {
            super("deflate", "messages compressed by the JDK's Deflate, the method of gzip", LEVEL_OF_DEFLATE);
        }

        @Override
        Supplier<Method> methods(final Settings settings) {
            return () -> new DeflateMethod(settings.get(LEVEL_OF_DEFLATE));
        }
    }

    /** Its memory lies outside the heap. */
    private static final class DeflateMethod implements Method {
        /** For each block of 16 KiB, and in any case. */
        private static final int OVERHEAD_BYTES = 5;

        private static final int BLOCK_BYTES = 16 << 10;

        // From zlib's zconf.h, for windowBits 15 and memLevel 8, plus the stream state.
        private static final int DEFLATER_BYTES = 264 << 10;
        private static final int INFLATER_BYTES = 40 << 10;

        private final int level;
        private @Nullable Deflater deflater; // created on first use, as is the inflater
        private @Nullable Inflater inflater;

        DeflateMethod(final int level) {
            this.level = level;
        }

        @Override
        public long compressorBytes(final int messageBytes) {
            return DEFLATER_BYTES;
        }

        @Override
        public long decompressorBytes() {
            return INFLATER_BYTES;
        }

        @Override
        public int longest(final int messageBytes) {
            return messageBytes + OVERHEAD_BYTES * (2 + messageBytes / BLOCK_BYTES);
        }

        @Override
        public int compress(final byte[] message, final int length, final byte[] to) {
            if (deflater == null) {
                deflater = new Deflater(level, true);
            }
            deflater.reset();
            deflater.setInput(message, 0, length);
            deflater.finish();
            final int bytes = deflater.deflate(to, 0, to.length);
            return deflater.finished() ? bytes : to.length;
        }

        @Override
        public int decompress(final byte[] compressed, final int length, final byte[] to, final int room)
                throws IOException {
            if (inflater == null) {
                inflater = new Inflater(true);
            }
            inflater.reset();
            inflater.setInput(compressed, 0, length);
            try {
                final int bytes = inflater.inflate(to, 0, room);
                if (!inflater.finished() && inflater.inflate(new byte[1]) > 0) {
                    throw new IOException("a message is longer than it claims");
                }
                return bytes;
            } catch (final DataFormatException e) {
                throw new IOException("it is no Deflate: " + e.getMessage(), e);
            }
        }

        @Override
        public void close() {
            if (deflater != null) {
                deflater.end();
            }
            if (inflater != null) {
                inflater.end();
            }
        }
    }
}
