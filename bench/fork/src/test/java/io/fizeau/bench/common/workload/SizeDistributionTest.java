package io.fizeau.bench.common.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.suite.SizeClass;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeDistributionTest {
    private static final int MESSAGES = 100_000;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200/4KiB | 200/4096 | 200 B requests, 4 KiB responses",
                "200B/1k-1MiB | 200/1024-1048576 | 200 B requests, 1 KiB-1 MiB responses",
                "64/64@99.50%+64k/64@0.5%:seed=7 | 64@99.5%+65536/64@0.5%:seed=7 | 99.5% 64 B + 0.5% 64 KiB/64 B, seed=7",
                "64-100:seed=42 | 64-100 | 64 B-100 B"
            })
    void shouldHaveOneCanonicalTextAndAReadableLabel(String text, String canonical, String label) {
        assertThat(SizeDistribution.parse(text).text()).isEqualTo(canonical);
        assertThat(SizeDistribution.parse(canonical).text()).isEqualTo(canonical);
        assertThat(WorkloadLabel.of(Map.of("workload", canonical))).isEqualTo(label);
    }

    @Test
    void shouldTreatEqualSizesAsAPlainSize() {
        assertThat(SizeDistribution.parse("4k/4096").singleSizeBytes()).hasValue(4096);
        assertThat(SizeDistribution.parse("4k/4095").singleSizeBytes()).isEmpty();
    }

    @Test
    void shouldDrawEachComponentWithItsWeightAndKeepItsSizesTogether() {
        SizeDistribution mix = SizeDistribution.parse("64@90%+5000/100@10%");

        assertThat(LongStream.range(0, MESSAGES)
                        .filter(i -> mix.requestBytes(i) == 5000)
                        .count())
                .isCloseTo(MESSAGES / 10, within(400L));
        assertThat(LongStream.range(0, MESSAGES)
                        .allMatch(i -> mix.responseBytes(i) == (mix.requestBytes(i) == 64 ? 64 : 100)))
                .isTrue();
        assertThat(mix.bounds().classes()).containsExactly(SizeClass.UP_TO_64, SizeClass.UP_TO_16K);
    }

    @Test
    void shouldDrawARangeLogUniformlyAndReproduciblyFromTheSeed() {
        int[] sizes = responses("32/100-10000");

        assertThat(responses("32/100-10000")).isEqualTo(sizes);
        assertThat(responses("32/100-10000:seed=1")).isNotEqualTo(sizes);
        Arrays.sort(sizes);
        assertThat(sizes[0]).isEqualTo(100);
        assertThat(sizes[MESSAGES / 2]).isCloseTo(1_000, within(30));
        assertThat(sizes[MESSAGES - 1]).isBetween(9_990, 10_000);
    }

    private static int[] responses(String text) {
        return LongStream.range(0, MESSAGES)
                .mapToInt(SizeDistribution.parse(text)::responseBytes)
                .toArray();
    }

    @ParameterizedTest
    @CsvSource({"1, UP_TO_64", "64, UP_TO_64", "65, UP_TO_256", "256, UP_TO_256", "257, UP_TO_1K", "67108864, UP_TO_64M"
    })
    void shouldClassifyByTheLargerSize(int bytes, SizeClass expected) {
        assertThat(SizeClass.of(bytes, 1)).isEqualTo(expected);
        assertThat(SizeClass.of(1, bytes)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "200/, is malformed",
        "4kb, is malformed",
        "200/16, below 32 B",
        "200/65m, must be from 1 to 67108864",
        "64+128, add up to 100",
        "64@100%+128@0%, above 0",
        "900-100, must not exceed",
        "200/4k:seed=1, has no effect"
    })
    void shouldRejectWithTheReason(String text, String reason) {
        assertThatThrownBy(() -> SizeDistribution.parse(text)).hasMessageContainingAll(text, reason);
    }
}
