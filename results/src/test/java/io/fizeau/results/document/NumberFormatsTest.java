package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.stats.Summary;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NumberFormatsTest {
    @Test
    void shouldWriteThreeSignificantDigits() {
        assertThat(NumberFormats.significant(8.304)).isEqualTo("8.30");
        assertThat(NumberFormats.significant(0.018149)).isEqualTo("0.0181");
        assertThat(NumberFormats.significant(9.996)).isEqualTo("10.0");
        assertThat(NumberFormats.significant(2823.4)).isEqualTo("2820");
        assertThat(NumberFormats.significant(1)).isEqualTo("1.00");
        assertThat(NumberFormats.significant(0)).isEqualTo("0");
        assertThat(NumberFormats.significant(Double.NaN)).isEqualTo("-");
    }

    @Test
    void shouldChooseAUnitByTheRoundedValue() {
        assertThat(NumberFormats.duration(118)).isEqualTo("118 ns");
        assertThat(NumberFormats.duration(999.4)).isEqualTo("999 ns");
        assertThat(NumberFormats.duration(999.6)).isEqualTo("1.00 us");
        assertThat(NumberFormats.duration(8312)).isEqualTo("8.31 us");
        assertThat(NumberFormats.duration(4.13e6)).isEqualTo("4.13 ms");
        assertThat(NumberFormats.duration(2e9)).isEqualTo("2.00 s");
        assertThat(NumberFormats.duration(Double.POSITIVE_INFINITY)).isEqualTo("-");
    }

    @Test
    void shouldWriteARangeInTheUnitOfTheMedian() {
        assertThat(NumberFormats.durationRange(new Summary(6, 8310, 890, 12_345)))
                .isEqualTo("0.890-12.3");
        assertThat(NumberFormats.durationRange(new Summary(6, 7910, 7370, 31.7e6)))
                .isEqualTo("7.37-31.7ms");
        assertThat(NumberFormats.durationRange(Summary.of(5))).isEmpty();
    }

    @Test
    void shouldWriteRatesWithASuffix() {
        assertThat(NumberFormats.count(950)).isEqualTo("950");
        assertThat(NumberFormats.count(9_999)).isEqualTo("10.0k");
        assertThat(NumberFormats.count(203_400)).isEqualTo("203k");
        assertThat(NumberFormats.count(999_900)).isEqualTo("1.00M");
        assertThat(NumberFormats.count(88_123_456)).isEqualTo("88.1M");
        assertThat(NumberFormats.count(3.2e9)).isEqualTo("3.20G");
    }

    @Test
    void shouldRoundNegligibleAllocationToZero() {
        assertThat(NumberFormats.bytesPerOp(0.0041)).isEqualTo("0");
        assertThat(NumberFormats.bytesPerOp(0.26)).isEqualTo("0.26");
        assertThat(NumberFormats.bytesPerOp(16.0004)).isEqualTo("16");
        assertThat(NumberFormats.bytesPerOp(-0.0001)).isEqualTo("0");
        assertThat(NumberFormats.bytesPerOp(Double.NaN)).isEqualTo("-");
    }

    @Test
    void shouldGiveAnIntervalTheDecimalsOfItsRatio() {
        assertThat(NumberFormats.withPrecisionOf(0.9, 0.8312)).isEqualTo("0.900");
        assertThat(NumberFormats.withPrecisionOf(0.01765, 0.0181)).isEqualTo("0.0177");
        assertThat(NumberFormats.withPrecisionOf(123.4, 118)).isEqualTo("123");
        assertThat(NumberFormats.withPrecisionOf(Double.NaN, 1)).isEqualTo("-");
    }

    @Test
    void shouldWritePercentWithTwoDigits() {
        assertThat(NumberFormats.percent(0.0237)).isEqualTo("2.4 %");
        assertThat(NumberFormats.percent(0.1249)).isEqualTo("12 %");
        assertThat(NumberFormats.percent(1.5)).isEqualTo("150 %");
        assertThat(NumberFormats.percent(2_445_759.37)).isEqualTo(">999 %");
        assertThat(NumberFormats.interval(0.7123, 1.119, 0.911)).isEqualTo("0.712-1.119");
        assertThat(NumberFormats.interval(2.3e-6, 99_002.967, 0.23)).isEqualTo("<0.001->999");
        assertThat(NumberFormats.interval(17_238, 18_900, 18_100)).isEqualTo("17238-18900");
    }

    @Test
    void shouldRoundLongEstimatesToMinutes() {
        assertThat(NumberFormats.estimate(Duration.ofSeconds(119))).isEqualTo("119 s");
        assertThat(NumberFormats.estimate(Duration.ofSeconds(125))).isEqualTo("2 min");
        assertThat(NumberFormats.estimate(Duration.ofSeconds(150))).isEqualTo("3 min");
    }

    @Test
    void shouldFormatSizesExactly() {
        assertThat(NumberFormats.bytes(1_500)).isEqualTo("1500 B");
        assertThat(NumberFormats.bytes(1_536 << 10)).isEqualTo("1536 KiB");
        assertThat(NumberFormats.bytes(16 << 20)).isEqualTo("16 MiB");
    }
}
