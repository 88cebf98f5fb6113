package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.ZstdDictTrainer;
import io.fizeau.core.layer.DecodeResult;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionLayerTest {
    private static final int MAX_MESSAGE_BYTES = 10_000;
    private static final UnsafeBuffer TEXT = text(0);

    private final UnsafeBuffer sent = new UnsafeBuffer(new byte[2 * MAX_MESSAGE_BYTES]);
    private final UnsafeBuffer received = new UnsafeBuffer(0, 0);

    private static UnsafeBuffer text(final int seed) {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < 60; i++) {
            text.append("order ")
                    .append(SplitMix64.mix(seed + i) >>> 52)
                    .append(" of client ")
                    .append(i % 7);
        }
        return new UnsafeBuffer(text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static Transform open(final String name, final Map<String, String> options) {
        final TransformLayer layer =
                (TransformLayer) Transports.installed().layers().get(name);
        return layer.source(
                        Settings.of(name, layer.options(), options),
                        Guarantees.of(MAX_MESSAGE_BYTES, Guarantee.RELIABLE, Guarantee.KEEPS_BOUNDARIES))
                .newTransform(true);
    }

    private static String bytes(final UnsafeBuffer buffer) {
        return buffer.getStringWithoutLengthAscii(0, buffer.capacity());
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "zstd", "deflate"})
    void shouldCompressTextAndPassIncompressibleDataThrough(final String name) {
        try (Transform transform = open(name, Map.of())) {
            final int textBytes = transform.encode(TEXT, 0, TEXT.capacity(), sent);
            assertThat(textBytes).isLessThan(TEXT.capacity() / 2);
            assertThat(transform.decode(sent, 0, textBytes, received)).isEqualTo(DecodeResult.MESSAGE);
            assertThat(bytes(received)).isEqualTo(bytes(TEXT));
            transform.onAccepted();

            final UnsafeBuffer noise = new UnsafeBuffer(new byte[800]);
            for (int i = 0; i < noise.capacity(); i += Long.BYTES) {
                noise.putLong(i, SplitMix64.mix(i));
            }
            final int noiseBytes = transform.encode(noise, 0, noise.capacity(), sent);
            assertThat(noiseBytes).isEqualTo(noise.capacity() + 1);
            assertThat(transform.decode(sent, 0, noiseBytes, received)).isEqualTo(DecodeResult.MESSAGE);
            assertThat(bytes(received)).isEqualTo(bytes(noise));
        }
    }

    /** Corrupts the output, so that an unchanged byte proves that it was not rewritten. */
    @Test
    void shouldNotRecompressBackPressuredMessage() {
        try (Transform transform = open("lz4", Map.of())) {
            final int length = transform.encode(TEXT, 0, TEXT.capacity(), sent);
            sent.putByte(length - 1, (byte) ~sent.getByte(length - 1));
            final byte corrupted = sent.getByte(length - 1);

            assertThat(transform.encode(text(0), 0, TEXT.capacity(), sent)).isEqualTo(length);
            assertThat(sent.getByte(length - 1)).isEqualTo(corrupted);

            transform.encode(text(1), 0, text(1).capacity(), sent); // a different message
            final int again = transform.encode(TEXT, 0, TEXT.capacity(), sent);
            assertThat(transform.decode(sent, 0, again, received)).isEqualTo(DecodeResult.MESSAGE);
            assertThat(bytes(received)).isEqualTo(bytes(TEXT));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lz4", "zstd", "deflate"})
    void shouldRejectDecompressionBombAndCorruptInput(final String name) {
        try (Transform transform = open(name, Map.of())) {
            final int length = transform.encode(TEXT, 0, TEXT.capacity(), sent);
            for (final int claimed : new int[] {-1, MAX_MESSAGE_BYTES + 1, TEXT.capacity() - 1, TEXT.capacity() + 1}) {
                sent.putInt(1, claimed, ByteOrder.LITTLE_ENDIAN);
                assertThat(transform.decode(sent, 0, length, received))
                        .as("%s bytes claimed", claimed)
                        .isEqualTo(DecodeResult.REJECTED);
                assertThat(transform.rejectionReason()).isNotEmpty();
            }
            sent.putInt(1, TEXT.capacity(), ByteOrder.LITTLE_ENDIAN);
            assertThat(transform.decode(sent, 0, length / 2, received)).isEqualTo(DecodeResult.REJECTED);
            assertThat(transform.decode(sent, 0, 0, received)).isEqualTo(DecodeResult.REJECTED);
        }
    }

    @Test
    void shouldUseDictionaryAndReportMissingOne(@TempDir final Path directory) throws IOException {
        final ZstdDictTrainer trainer = new ZstdDictTrainer(1 << 20, 4 << 10);
        for (int i = 0; i < 500; i++) {
            trainer.addSample(text(i).byteArray());
        }
        final Path file = Files.write(directory.resolve("orders.dictionary"), trainer.trainSamples());
        try (Transform with = open("zstd", Map.of("dictionary", file.toString()));
                Transform without = open("zstd", Map.of())) {
            final int plain = without.encode(TEXT, 0, TEXT.capacity(), sent);
            final int length = with.encode(TEXT, 0, TEXT.capacity(), sent);
            assertThat(length).isLessThan(plain);
            assertThat(with.decode(sent, 0, length, received)).isEqualTo(DecodeResult.MESSAGE);

            assertThat(without.decode(sent, 0, length, received)).isEqualTo(DecodeResult.REJECTED);
            assertThat(without.rejectionReason())
                    .contains("the message needs dictionary ")
                    .contains("this side has none");
        }
        final Path other = Files.writeString(directory.resolve("text"), "no dictionary");
        assertThatThrownBy(() -> open("zstd", Map.of("dictionary", other.toString())))
                .hasMessageContaining("zstd --train");
    }

    @ParameterizedTest
    @CsvSource({"zstd, 30000, 95000", "deflate, 262144, 32768"})
    void shouldCountNativeContextsUntilClosed(
            final String name, final long compressorBytes, final long decompressorBytes) {
        final MemoryBudget offHeap = MemoryBudget.ofProcess(true);
        final long baselineBytes = offHeap.usedBytes();
        try (Transform transform = open(name, Map.of())) {
            final int length = transform.encode(TEXT, 0, TEXT.capacity(), sent);
            final long usedBytes = offHeap.usedBytes();
            assertThat(usedBytes - baselineBytes).isGreaterThan(compressorBytes);
            transform.decode(sent, 0, length, received);
            assertThat(offHeap.usedBytes() - usedBytes).isGreaterThan(decompressorBytes);
        }
        assertThat(offHeap.usedBytes()).isEqualTo(baselineBytes);
    }

    @Test
    void shouldNotUseCodecAfterClose() {
        final Transform transform = open("deflate", Map.of());
        final int length = transform.encode(TEXT, 0, TEXT.capacity(), sent);
        transform.close();
        transform.close();

        assertThat(transform.decode(sent, 0, length, received)).isEqualTo(DecodeResult.DROPPED);
        transform.onAccepted();
        assertThat(transform.encode(TEXT, 0, TEXT.capacity(), sent)).isEqualTo(TEXT.capacity() + 1);
    }
}
