package io.fizeau.bench.suite;

import io.fizeau.core.layer.Decoded;
import io.fizeau.core.layer.Opening;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.keys.KeyFolder;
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
 * What does a layer cost a message beside the library call in it?
 *
 * <p>{@link #encoded} turns a message into what travels, from one array into another, and its baseline is {@link #libraryEncoded}, the
 * bare call over the same bytes. {@link #bothEnds} takes it to memory outside the heap, as a transport does, and turns it back; its
 * baseline is {@link #libraryBothEnds}, the bare calls of both ends and the same way between them. Nothing is sent.
 */
@State(Scope.Thread)
@Fork(3)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Measurement(iterations = 3, time = 1)
public class LayerBenchmark extends BaseBenchmark {
    private static final int ROOM_BYTES = 64;
    private static final long SEED = 42;

    /** Which layer. */
    @Param({"crc32c", "aes-gcm", "chacha20"})
    public String layer;

    /** Length of a message, in bytes. */
    @Param({"32", "1024", "16384"})
    public int size;

    private UnsafeBuffer message;
    private UnsafeBuffer encoded;
    private UnsafeBuffer travelled;
    private final UnsafeBuffer decoded = new UnsafeBuffer(0, 0);
    private LibraryCalls library;
    private Transform connecting;
    private Transform accepting;
    private Path folder;

    /**
     * Opens a layer's two ends, one at each side of no transport.
     *
     * @throws IOException if no keys can be made.
     */
    @Setup(Level.Trial)
    public void open() throws IOException {
        final byte[] bytes = new byte[size];
        new Random(SEED).nextBytes(bytes);
        message = new UnsafeBuffer(bytes);
        encoded = new UnsafeBuffer(new byte[size + ROOM_BYTES]);
        travelled = new UnsafeBuffer(ByteBuffer.allocateDirect(size + ROOM_BYTES));
        library = LibraryCalls.of(layer, bytes);
        final TransformLayer measured = (TransformLayer)
                Objects.requireNonNull(Transports.installed().layers().get(layer), "no such layer");
        final Guarantees below = Guarantees.of(
                1 << 20, Guarantee.RELIABLE, Guarantee.ORDERED, Guarantee.KEEPS_BOUNDARIES, Guarantee.DUPLEX);
        final TransformSource source = measured.source(settings(measured.options()), below);
        connecting = source.newTransform(true);
        accepting = source.newTransform(false);
        converse(source.openingBytes());
    }

    /** Removes the keys. */
    @TearDown(Level.Trial)
    public void removeKeys() throws IOException {
        if (folder != null) {
            ScratchDirectory.delete(folder);
        }
    }

    /**
     * The sending end's half of a layer.
     *
     * @return the length of the outcome.
     */
    @Benchmark
    public int encoded() {
        final int length = connecting.encode(message, 0, size, encoded);
        connecting.onAccepted();
        return length;
    }

    /**
     * The library's part of it.
     *
     * @return what the library returned.
     */
    @Benchmark
    public long libraryEncoded() {
        return library.encode();
    }

    /**
     * Both halves of a layer.
     *
     * @return the message's length.
     */
    @Benchmark
    public int bothEnds() {
        final int length = connecting.encode(message, 0, size, encoded);
        connecting.onAccepted();
        travelled.putBytes(0, encoded, 0, length);
        if (accepting.decode(travelled, 0, length, decoded) != Decoded.MESSAGE) {
            throw new IllegalStateException(accepting.complaint());
        }
        return decoded.capacity();
    }

    /**
     * The library's part of both, and the way between them.
     *
     * @return what the library returned last.
     */
    @Benchmark
    public long libraryBothEnds() {
        return library.encode() + library.decode(travelled);
    }

    private Settings settings(final List<Option<?>> options) throws IOException {
        if (!options.contains(KeyFolder.KEYS)) {
            return Settings.of(layer, options, Map.of());
        }
        folder = ScratchDirectory.create("fizeau-keys");
        final Path keys = folder.resolve("keys");
        return Settings.of(layer, options, Map.of(KeyFolder.KEYS.name(), keys.toString()));
    }

    /** Lets both ends say what they have to say before the first message. */
    private void converse(final int openingBytes) {
        final UnsafeBuffer words = new UnsafeBuffer(new byte[openingBytes]);
        Transform speaker = connecting;
        Transform hearer = accepting;
        while (true) {
            final Opening speaking = speaker.opening();
            final Opening hearing = hearer.opening();
            if (speaking == null || hearing == null) {
                return;
            }
            final int length = speaking.words(words);
            hearer.decode(words, 0, length, decoded);
            if (hearing.hear(words, 0, length) == Opening.Step.OPEN) {
                return;
            }
            final Transform heard = hearer;
            hearer = speaker;
            speaker = heard;
        }
    }

    /** The library's calls in a layer, as anyone would make them who has the message in an array. */
    private interface LibraryCalls {
        /**
         * What the sending end calls.
         *
         * @return something that depends on the outcome.
         */
        long encode();

        /**
         * What the receiving end calls, once the outcome has been outside the heap and is back.
         *
         * @param between memory outside the heap.
         * @return something that depends on the outcome.
         */
        long decode(UnsafeBuffer between);

        static LibraryCalls of(final String layer, final byte[] message) {
            return switch (layer) {
                case "crc32c" -> new Checksum(message);
                case "aes-gcm" ->
                    new Encryption(
                            "AES/GCM/NoPadding",
                            "AES",
                            nonce -> new GCMParameterSpec(Encryption.TAG_BYTES * Byte.SIZE, nonce),
                            message);
                case "chacha20" -> new Encryption("ChaCha20-Poly1305", "ChaCha20", IvParameterSpec::new, message);
                default -> throw new IllegalArgumentException("what library is in layer " + layer + "?");
            };
        }

        /** CRC32C. */
        final class Checksum implements LibraryCalls {
            private final CRC32C crc = new CRC32C();
            private final byte[] message;

            Checksum(final byte[] message) {
                this.message = message;
            }

            @Override
            public long encode() {
                crc.reset();
                crc.update(message, 0, message.length);
                return crc.getValue();
            }

            @Override
            public long decode(final UnsafeBuffer between) {
                between.putBytes(0, message);
                crc.reset();
                crc.update(between.byteBuffer().clear().limit(message.length));
                return crc.getValue();
            }
        }

        /** An authenticated encryption of the JDK. */
        final class Encryption implements LibraryCalls {
            static final int TAG_BYTES = 16;

            private static final int NONCE_BYTES = 12;

            private final SecretKey key;
            private final Function<byte[], AlgorithmParameterSpec> parameters;
            private final Cipher sealing;
            private final Cipher opening;
            private final byte[] nonce = new byte[NONCE_BYTES];
            private final byte[] authenticated = new byte[TAG_BYTES];
            private final byte[] message;
            private final byte[] sealed;
            private final byte[] opened;
            private long number;

            Encryption(
                    final String transformation,
                    final String keyAlgorithm,
                    final Function<byte[], AlgorithmParameterSpec> parameters,
                    final byte[] message) {
                this.parameters = parameters;
                this.key = new SecretKeySpec(new byte[2 * TAG_BYTES], keyAlgorithm);
                this.message = message;
                this.sealed = new byte[message.length + TAG_BYTES];
                this.opened = new byte[message.length + TAG_BYTES];
                try {
                    sealing = Cipher.getInstance(transformation);
                    opening = Cipher.getInstance(transformation);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public long encode() {
                number++;
                for (int i = 0; i < Long.BYTES; i++) {
                    nonce[i] = (byte) (number >>> (i * Byte.SIZE));
                }
                try {
                    sealing.init(Cipher.ENCRYPT_MODE, key, parameters.apply(nonce));
                    sealing.updateAAD(authenticated);
                    return sealing.doFinal(message, 0, message.length, sealed, 0);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }

            @Override
            public long decode(final UnsafeBuffer between) {
                between.putBytes(0, sealed);
                between.getBytes(0, sealed);
                try {
                    opening.init(Cipher.DECRYPT_MODE, key, parameters.apply(nonce));
                    opening.updateAAD(authenticated);
                    return opening.doFinal(sealed, 0, sealed.length, opened, 0);
                } catch (final GeneralSecurityException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
