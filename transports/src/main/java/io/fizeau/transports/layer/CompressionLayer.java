package io.fizeau.transports.layer;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.UserFiles;
import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.io.IOException;
import java.nio.ByteOrder;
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
 * Compresses each message independently. A message that does not shrink is sent uncompressed after a 1-byte header. A
 * compressed message has a 5-byte header: the value 1 and the original length.
 */
public abstract class CompressionLayer extends NamedLayer implements TransformLayer {
    static final Option<Integer> ZSTD_LEVEL =
            Option.integer("level", 1, -7, 19, "compression level; higher is slower and compresses better");
    static final Option<Integer> DEFLATE_LEVEL =
            Option.integer("level", 6, 1, 9, "compression level; higher is slower and compresses better");
    static final Option<String> DICTIONARY =
            Option.text("dictionary", "", "dictionary file from 'zstd --train'; must match the peer; empty for none");

    CompressionLayer(final String name, final String description, final Option<?>... options) {
        super(name, description, options);
    }

    /** Returns a supplier of the codec for each side of each connection. */
    abstract Supplier<CompressionCodec> codecFactory(Settings settings);

    @Override
    public final TransformSource source(final Settings settings, final Guarantees underlying) {
        final Supplier<CompressionCodec> factory = codecFactory(settings);
        final int maxMessageBytes = underlying.maxMessageBytes();
        final DecodeResult invalidResult =
                underlying.has(Guarantee.RELIABLE) ? DecodeResult.REJECTED : DecodeResult.DROPPED;
        return isClient -> new CompressionTransform(factory.get(), maxMessageBytes, invalidResult);
    }

    @Override
    public final int maxOverheadBytes(final Settings settings, final int messageBytes) {
        return 1;
    }

    /**
     * The compression codec of one side of a connection. Two threads may call {@link #compress} and {@link #decompress}
     * concurrently.
     */
    interface CompressionCodec extends AutoCloseable {
        /** Returns the worst-case compressed length of a message. */
        int maxCompressedLength(int messageBytes);

        /** Compresses a message and returns the compressed length. */
        int compress(byte[] message, int length, byte[] output);

        /**
         * Decompresses a message and returns its length.
         *
         * @throws IOException if the input is malformed or the message exceeds {@code maxLength}.
         */
        int decompress(byte[] compressed, int length, byte[] output, int maxLength) throws IOException;

        /**
         * Returns an upper bound of the native memory, in bytes, that the compressor retains for a message of the given
         * length.
         */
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

    /**
     * The transform of one side of a connection. Each direction has a lock, because any thread may close the transform,
     * which frees the native memory of both directions.
     */
    static final class CompressionTransform implements Transform {
        private static final byte PLAIN = 0;
        private static final byte COMPRESSED = 1;
        private static final int HEADER_BYTES = 1 + Integer.BYTES;

        private final CompressionCodec codec;
        private final int maxMessageBytes;
        private final DecodeResult invalidResult;
        private final MemoryAccount memory = new MemoryAccount();
        private final Object compressLock = new Object();
        private final Object decompressLock = new Object();
        private boolean isClosed; // written under both locks

        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]); // the last encoded message
        private int messageBytes;
        private byte[] compressOutput = new byte[0];
        private byte @Nullable [] pendingTarget; // holds the encoded message until the transport accepts it
        private int encodedBytes;
        private long compressorBytes;

        private byte[] decompressInput = new byte[0];
        private byte[] decompressOutput = new byte[0];
        private boolean isDecompressorReserved;
        private String rejectionReason = "";

        CompressionTransform(
                final CompressionCodec codec, final int maxMessageBytes, final DecodeResult invalidResult) {
            this.codec = codec;
            this.maxMessageBytes = maxMessageBytes;
            this.invalidResult = invalidResult;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // compares array identity
        public int encode(
                final DirectBuffer source, final int offset, final int length, final MutableDirectBuffer output) {
            if (pendingTarget != null
                    && pendingTarget == output.byteArray()
                    && equalsLastMessage(source, offset, length)) {
                return encodedBytes; // retry after back pressure: reuse the encoded message
            }
            if (compressOutput.length == 0 || message.capacity() < length) {
                growCompressor(BitUtil.findNextPositivePowerOfTwo(Math.max(1, length)));
            }
            source.getBytes(offset, message, 0, length);
            messageBytes = length;
            final int compressedBytes = compress(length);
            if (HEADER_BYTES + compressedBytes <= length) {
                output.putByte(0, COMPRESSED);
                output.putInt(1, length, ByteOrder.LITTLE_ENDIAN);
                output.putBytes(HEADER_BYTES, compressOutput, 0, compressedBytes);
                encodedBytes = HEADER_BYTES + compressedBytes;
            } else {
                output.putByte(0, PLAIN);
                output.putBytes(1, message, 0, length);
                encodedBytes = 1 + length;
            }
            pendingTarget = output.byteArray();
            return encodedBytes;
        }

        private void growCompressor(final int capacityBytes) {
            final long requiredBytes = codec.compressorBytes(capacityBytes);
            if (requiredBytes > compressorBytes) {
                memory.reserve(0, requiredBytes - compressorBytes);
                compressorBytes = requiredBytes;
            }
            compressOutput = memory.replace(
                    compressOutput, Math.max(compressOutput.length, codec.maxCompressedLength(capacityBytes)));
            message.wrap(memory.ensureCapacity(message.byteArray(), capacityBytes));
        }

        private int compress(final int length) {
            synchronized (compressLock) {
                return isClosed ? length : codec.compress(message.byteArray(), length, compressOutput);
            }
        }

        private boolean equalsLastMessage(final DirectBuffer source, final int offset, final int length) {
            if (length != messageBytes) {
                return false;
            }
            int index = 0;
            for (; index + Long.BYTES <= length; index += Long.BYTES) {
                if (source.getLong(offset + index) != message.getLong(index)) {
                    return false;
                }
            }
            for (; index < length; index++) {
                if (source.getByte(offset + index) != message.getByte(index)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public void onAccepted() {
            pendingTarget = null;
        }

        @Override
        public DecodeResult decode(
                final DirectBuffer encoded, final int offset, final int length, final DirectBuffer decoded) {
            if (length >= 1 && encoded.getByte(offset) == PLAIN) {
                decoded.wrap(encoded, offset + 1, length - 1);
                return DecodeResult.MESSAGE;
            }
            if (length < HEADER_BYTES || encoded.getByte(offset) != COMPRESSED) {
                return reject("invalid compression header: use the same layers on both sides");
            }
            final int originalBytes = encoded.getInt(offset + 1, ByteOrder.LITTLE_ENDIAN);
            if (originalBytes < 0 || originalBytes > maxMessageBytes) {
                return reject("the declared decompressed length of " + Integer.toUnsignedString(originalBytes)
                        + " bytes" + " exceeds the limit of " + maxMessageBytes);
            }
            final int compressedBytes = length - HEADER_BYTES;
            if (!isDecompressorReserved) {
                memory.reserve(0, codec.decompressorBytes());
                isDecompressorReserved = true;
            }
            decompressInput = memory.ensureCapacity(decompressInput, compressedBytes);
            decompressOutput = memory.ensureCapacity(decompressOutput, originalBytes);
            encoded.getBytes(offset + HEADER_BYTES, decompressInput, 0, compressedBytes);
            try {
                synchronized (decompressLock) {
                    if (isClosed) {
                        return DecodeResult.DROPPED;
                    }
                    if (codec.decompress(decompressInput, compressedBytes, decompressOutput, originalBytes)
                            != originalBytes) {
                        return reject("the decompressed message is shorter than its declared length");
                    }
                }
            } catch (final IOException e) {
                return reject(String.valueOf(e.getMessage()));
            }
            decoded.wrap(decompressOutput, 0, originalBytes);
            return DecodeResult.MESSAGE;
        }

        private DecodeResult reject(final String reason) {
            rejectionReason = reason;
            return invalidResult;
        }

        @Override
        public String rejectionReason() {
            return rejectionReason;
        }

        @Override
        public void close() {
            synchronized (compressLock) {
                synchronized (decompressLock) {
                    if (!isClosed) {
                        isClosed = true;
                        codec.close();
                        memory.close();
                    }
                }
            }
        }
    }

    /** The {@code lz4} layer, which compresses messages with LZ4. */
    public static final class Lz4Layer extends CompressionLayer {
        /** For the service loader. */
        public Lz4Layer() {
            super("lz4", "compresses each message with LZ4, the fastest codec");
        }

        @Override
        public EffectiveSettings effectiveSettings(
                final Settings settings, final Guarantees guarantees, final EffectiveSettings underlying) {
            final boolean isNative = LZ4Factory.fastestInstance() != LZ4Factory.fastestJavaInstance();
            return super.effectiveSettings(settings, guarantees, underlying)
                    .withFallback(isNative ? "" : "lz4 uses its Java port instead of the native library");
        }

        @Override
        Supplier<CompressionCodec> codecFactory(final Settings settings) {
            final LZ4Compressor compressor = LZ4Factory.fastestInstance().fastCompressor();
            final LZ4SafeDecompressor decompressor =
                    LZ4Factory.fastestInstance().safeDecompressor();
            final CompressionCodec sharedCodec = new CompressionCodec() {
                @Override
                public int maxCompressedLength(final int messageBytes) {
                    return compressor.maxCompressedLength(messageBytes);
                }

                @Override
                public int compress(final byte[] message, final int length, final byte[] output) {
                    return compressor.compress(message, 0, length, output, 0, output.length);
                }

                @Override
                public int decompress(
                        final byte[] compressed, final int length, final byte[] output, final int maxLength)
                        throws IOException {
                    try {
                        return decompressor.decompress(compressed, 0, length, output, 0, maxLength);
                    } catch (final LZ4Exception e) {
                        throw new IOException("invalid LZ4 data: " + e.getMessage(), e);
                    }
                }
            };
            return () -> sharedCodec;
        }
    }

    /** The {@code zstd} layer, which compresses messages with Zstandard. */
    public static final class ZstdLayer extends CompressionLayer {
        /** For the service loader. */
        public ZstdLayer() {
            super(
                    "zstd",
                    "compresses each message with Zstandard, optionally with a dictionary",
                    ZSTD_LEVEL,
                    DICTIONARY);
        }

        @Override
        Supplier<CompressionCodec> codecFactory(final Settings settings) {
            final byte[] dictionary = readDictionary(settings.get(DICTIONARY));
            return () -> new ZstdCodec(settings.get(ZSTD_LEVEL), dictionary);
        }

        private static byte[] readDictionary(final String file) {
            if (file.isEmpty()) {
                return new byte[0];
            }
            final byte[] dictionary;
            try {
                dictionary = UserFiles.read(Path.of(file));
            } catch (final IOException e) {
                throw TransportException.badRequest("dictionary=" + file + " cannot be read: " + e, e);
            }
            if (Zstd.getDictIdFromDict(dictionary) == 0) {
                throw TransportException.badRequest("dictionary=" + file
                        + " is not a Zstandard dictionary: create one with: zstd --train MESSAGES... -o " + file);
            }
            return dictionary;
        }
    }

    /** A Zstandard codec. Its native contexts are allocated on first use in each direction. */
    private static final class ZstdCodec implements CompressionCodec {
        // zstd-jni does not expose ZSTD_sizeof_CCtx and ZSTD_sizeof_DCtx. These are upper bounds of the context sizes
        // in libzstd 1.5.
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

        ZstdCodec(final int level, final byte[] dictionary) {
            this.level = level;
            this.dictionary = dictionary;
        }

        @Override
        public int maxCompressedLength(final int messageBytes) {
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
        public int compress(final byte[] message, final int length, final byte[] output) {
            ZstdCompressCtx context = compressor;
            if (context == null) {
                context = new ZstdCompressCtx().setLevel(level);
                if (dictionary.length > 0) {
                    context.loadDict(dictionary);
                }
                compressor = context;
            }
            return context.compressByteArray(output, 0, output.length, message, 0, length);
        }

        @Override
        public int decompress(final byte[] compressed, final int length, final byte[] output, final int maxLength)
                throws IOException {
            ZstdDecompressCtx context = decompressor;
            if (context == null) {
                context = new ZstdDecompressCtx();
                if (dictionary.length > 0) {
                    context.loadDict(dictionary);
                }
                decompressor = context;
            }
            try {
                return context.decompressByteArray(output, 0, maxLength, compressed, 0, length);
            } catch (final ZstdException e) {
                final long requiredId = Zstd.getDictIdFromFrame(compressed);
                final long localId = dictionary.length == 0 ? 0 : Zstd.getDictIdFromDict(dictionary);
                throw new IOException(
                        requiredId == 0 || requiredId == localId
                                ? "invalid Zstandard data: " + e.getMessage()
                                : "the message needs dictionary " + requiredId + ", but this side has "
                                        + (localId == 0 ? "none" : "dictionary " + localId)
                                        + ": use the same dictionary=FILE on both sides",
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

    /** The {@code deflate} layer, which compresses messages with Deflate. */
    public static final class DeflateLayer extends CompressionLayer {
        /** For the service loader. */
        public DeflateLayer() {
            super("deflate", "compresses each message with the JDK's Deflate, the algorithm of gzip", DEFLATE_LEVEL);
        }

        @Override
        Supplier<CompressionCodec> codecFactory(final Settings settings) {
            return () -> new DeflateCodec(settings.get(DEFLATE_LEVEL));
        }
    }

    /** A raw Deflate codec with native state. */
    private static final class DeflateCodec implements CompressionCodec {
        /** The worst-case overhead per 16 KiB block. */
        private static final int OVERHEAD_BYTES = 5;

        private static final int BLOCK_BYTES = 16 << 10;

        // From zlib's zconf.h, for windowBits 15 and memLevel 8, plus the stream state.
        private static final int DEFLATER_BYTES = 264 << 10;
        private static final int INFLATER_BYTES = 40 << 10;

        private final int level;
        private @Nullable Deflater deflater; // created on first use, as is the inflater
        private @Nullable Inflater inflater;

        DeflateCodec(final int level) {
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
        public int maxCompressedLength(final int messageBytes) {
            return messageBytes + OVERHEAD_BYTES * (2 + messageBytes / BLOCK_BYTES);
        }

        @Override
        public int compress(final byte[] message, final int length, final byte[] output) {
            if (deflater == null) {
                deflater = new Deflater(level, true);
            }
            deflater.reset();
            deflater.setInput(message, 0, length);
            deflater.finish();
            final int bytes = deflater.deflate(output, 0, output.length);
            return deflater.finished() ? bytes : output.length;
        }

        @Override
        public int decompress(final byte[] compressed, final int length, final byte[] output, final int maxLength)
                throws IOException {
            if (inflater == null) {
                inflater = new Inflater(true);
            }
            inflater.reset();
            inflater.setInput(compressed, 0, length);
            try {
                final int bytes = inflater.inflate(output, 0, maxLength);
                if (!inflater.finished() && inflater.inflate(new byte[1]) > 0) {
                    throw new IOException("the decompressed message is longer than its declared length");
                }
                return bytes;
            } catch (final DataFormatException e) {
                throw new IOException("invalid Deflate data: " + e.getMessage(), e);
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
