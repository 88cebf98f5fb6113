package io.fizeau.bench.suite;

import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.HandshakeAction;
import io.fizeau.core.layer.LayerHandshake;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.keys.KeyDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.spec.AlgorithmParameterSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the per-message overhead of a layer, compared with the library call that it wraps.
 *
 * <p>{@link #encodeBuffer} encodes a message from one array into another. Its baseline is {@link #libraryEncoded}, the
 * direct library call on the same bytes. {@link #encodeDecode} also copies the result off-heap, as a transport does, and
 * decodes it. Its baseline is {@link #libraryEncodeDecode}. Nothing is sent.
 */
@State(Scope.Thread)
@Fork(3)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Measurement(iterations = 3, time = 1)
public class LayerBenchmark extends BaseBenchmark {
    private static final int HEADROOM_BYTES = 64;
    private static final long SEED = 42;

    /** The name of the layer. */
    @Param({"crc32c", "aes-gcm", "chacha20"})
    public String layer;

    /** Length of a message, in bytes. */
    @Param({"32", "1024", "16384"})
    public int size;

    private UnsafeBuffer message;
    private UnsafeBuffer encodeBuffer;
    private UnsafeBuffer wireBuffer;
    private final UnsafeBuffer decoded = new UnsafeBuffer(0, 0);
    private LibraryCalls library;
    private Transform clientTransform;
    private Transform serverTransform;
    private Path keyDirectory;

    /**
     * Creates the layer's client and server transforms, without a transport.
     *
     * @throws IOException if the keys cannot be created.
     */
    @Setup(Level.Trial)
    public void open() throws IOException {
        final byte[] bytes = new byte[size];
        new Random(SEED).nextBytes(bytes);
        message = new UnsafeBuffer(bytes);
        encodeBuffer = new UnsafeBuffer(new byte[size + HEADROOM_BYTES]);
        wireBuffer = new UnsafeBuffer(ByteBuffer.allocateDirect(size + HEADROOM_BYTES));
        library = LibraryCalls.of(layer, bytes);
        final TransformLayer transformLayer = (TransformLayer)
                Objects.requireNonNull(Transports.installed().layers().get(layer), "no such layer");
        final Guarantees underlyingGuarantees = Guarantees.of(
                1 << 20, Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.KEEPS_BOUNDARIES, Guarantee.DUPLEX);
        final TransformSource source = transformLayer.source(settings(transformLayer.options()), underlyingGuarantees);
        clientTransform = source.newTransform(true);
        serverTransform = source.newTransform(false);
        handshake(source.maxHandshakeBytes());
    }

    /** Deletes the keys. */
    @TearDown(Level.Trial)
    public void deleteKeys() throws IOException {
        if (keyDirectory != null) {
            ScratchDirectory.delete(keyDirectory);
        }
    }

    /** Encodes a message with the layer and returns the encoded length. */
    @Benchmark
    public int encoded() {
        final int length = clientTransform.encode(message, 0, size, encodeBuffer);
        clientTransform.onAccepted();
        return length;
    }

    /** Encodes a message with direct library calls. */
    @Benchmark
    public long libraryEncoded() {
        return library.encode();
    }

    /** Encodes, copies and decodes a message with the layer. Returns the decoded length. */
    @Benchmark
    public int encodeDecode() {
        final int length = clientTransform.encode(message, 0, size, encodeBuffer);
        clientTransform.onAccepted();
        wireBuffer.putBytes(0, encodeBuffer, 0, length);
        if (serverTransform.decode(wireBuffer, 0, length, decoded) != DecodeResult.MESSAGE) {
            throw new IllegalStateException(serverTransform.rejectionReason());
        }
        return decoded.capacity();
    }

    /** Encodes, copies and decodes a message with direct library calls. */
    @Benchmark
    public long libraryEncodeDecode() {
        return library.encode() + library.decode(wireBuffer);
    }

    private Settings settings(final List<Option<?>> options) throws IOException {
        if (!options.contains(KeyDirectory.KEYS)) {
            return Settings.of(layer, options, Map.of());
        }
        keyDirectory = ScratchDirectory.create("fizeau-keys");
        final Path keysPath = keyDirectory.resolve("keys");
        return Settings.of(layer, options, Map.of(KeyDirectory.KEYS.name(), keysPath.toString()));
    }

    /** Runs the layer's handshake, if it has one. */
    private void handshake(final int handshakeBytes) {
        final UnsafeBuffer handshakeMessage = new UnsafeBuffer(new byte[handshakeBytes]);
        Transform sender = clientTransform;
        Transform receiver = serverTransform;
        while (true) {
            final LayerHandshake senderHandshake = sender.handshake();
            final LayerHandshake receiverHandshake = receiver.handshake();
            if (senderHandshake == null || receiverHandshake == null) {
                return;
            }
            final int length = senderHandshake.encodeMessage(handshakeMessage);
            receiver.decode(handshakeMessage, 0, length, decoded);
            if (receiverHandshake.onMessage(handshakeMessage, 0, length) == HandshakeAction.OPEN) {
                return;
            }
            final Transform nextSender = receiver;
            receiver = sender;
            sender = nextSender;
        }
    }

    /** The direct library calls that a layer wraps, for a message in a byte array. */
    private interface LibraryCalls {
        /** Makes the sender's calls and returns a value that depends on their result. */
        long encode();

        /**
         * Copies the encoded message off-heap, makes the receiver's calls, and returns a value that depends on their
         * result.
         *
         * @param wireBuffer an off-heap buffer.
         */
        long decode(UnsafeBuffer wireBuffer);

        static LibraryCalls of(final String layer, final byte[] message) {
            return switch (layer) {
                case "crc32c" -> new ChecksumLibraryCalls(message);
                case "aes-gcm" ->
                    new AeadLibraryCalls(
                            "AES/GCM/NoPadding",
                            "AES",
                            nonce -> new GCMParameterSpec(AeadLibraryCalls.TAG_BYTES * Byte.SIZE, nonce),
                            message);
                case "chacha20" -> new AeadLibraryCalls("ChaCha20-Poly1305", "ChaCha20", IvParameterSpec::new, message);
                default -> throw new IllegalArgumentException("no library baseline for layer " + layer);
            };
        }

        /** The JDK's CRC32C checksum. */
        final class ChecksumLibraryCalls implements LibraryCalls {
            private final CRC32C crc = new CRC32C();
            private final byte[] message;

            ChecksumLibraryCalls(final byte[] message) {
                this.message = message;
            }

            @Override
            public long encode() {
                crc.reset();
                crc.update(message, 0, message.length);
                return crc.getValue();
            }

            @Override
            public long decode(final UnsafeBuffer wireBuffer) {
                wireBuffer.putBytes(0, message);
                crc.reset();
                crc.update(wireBuffer.byteBuffer().clear().limit(message.length));
                return crc.getValue();
            }
        }

        /** An AEAD cipher of the JDK. */
        final class AeadLibraryCalls implements LibraryCalls {
            static final int TAG_BYTES = 16;

            private static final int NONCE_BYTES = 12;

            private final SecretKey key;
            private final Function<byte[], AlgorithmParameterSpec> parameterFactory;
            private final Cipher encryptor;
            private final Cipher decryptor;
            private final byte[] nonce = new byte[NONCE_BYTES];
            private final byte[] aad = new byte[TAG_BYTES];
            private final byte[] message;
            private final byte[] ciphertext;
            private final byte[] plaintext;
            private long nonceCounter;

            AeadLibraryCalls(
                    final String transformation,
                    final String keyAlgorithm,
                    final Function<byte[], AlgorithmParameterSpec> parameterFactory,
                    final byte[] message) {
                this.parameterFactory = parameterFactory;
                this.key = new SecretKeySpec(new byte[2 * TAG_BYTES], keyAlgorithm);
                this.message = message;
                this.ciphertext = new byte[message.length + TAG_BYTES];
                this.plaintext = new byte[message.length + TAG_BYTES];
                try {
                    encryptor = Cipher.getInstance(transformation);
                    decryptor = Cipher.getInstance(transformation);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public long encode() {
                nonceCounter++;
                for (int i = 0; i < Long.BYTES; i++) {
                    nonce[i] = (byte) (nonceCounter >>> (i * Byte.SIZE));
                }
                try {
                    encryptor.init(Cipher.ENCRYPT_MODE, key, parameterFactory.apply(nonce));
                    encryptor.updateAAD(aad);
                    return encryptor.doFinal(message, 0, message.length, ciphertext, 0);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public long decode(final UnsafeBuffer wireBuffer) {
                wireBuffer.putBytes(0, ciphertext);
                wireBuffer.getBytes(0, ciphertext);
                try {
                    decryptor.init(Cipher.DECRYPT_MODE, key, parameterFactory.apply(nonce));
                    decryptor.updateAAD(aad);
                    return decryptor.doFinal(ciphertext, 0, ciphertext.length, plaintext, 0);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
