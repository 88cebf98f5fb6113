package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.zip.Deflater;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleDataTest {
    private static final int BYTES = 8_192;

    /** Deflate compresses English prose by about 2.4 to 1. */
    @ParameterizedTest
    @CsvSource({"text, 2.4, 0.3", "ticks, 2.8, 0.3", "1, 1, 0.01", "2, 2, 0.1", "10, 10, 2"})
    void shouldHaveRealisticCompressionRatio(final String kind, final double ratio, final double tolerance) {
        assertThat(ratio(SampleData.generate(kind, BYTES, 7))).isCloseTo(ratio, within(tolerance));
    }

    @Test
    void shouldBeDeterministicForSeed() {
        assertThat(SampleData.generate("text", BYTES, 1))
                .isEqualTo(SampleData.generate("text", BYTES, 1))
                .isNotEqualTo(SampleData.generate("text", BYTES, 2));
    }

    @Test
    void shouldListValidKindsInError() {
        assertThatThrownBy(() -> SampleData.generate("music", BYTES, 1)).hasMessageContaining("text, ticks");
        assertThatThrownBy(() -> SampleData.generate("0.5", BYTES, 1)).hasMessageContaining("from 1 to 100");
    }

    private static double ratio(final byte[] data) {
        final Deflater deflater = new Deflater();
        deflater.setInput(data);
        deflater.finish();
        final int length = deflater.deflate(new byte[2 * data.length]);
        deflater.end();
        return (double) data.length / length;
    }
}
