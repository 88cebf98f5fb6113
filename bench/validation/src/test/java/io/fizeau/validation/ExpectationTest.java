package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectationTest {
    @ParameterizedTest
    @CsvSource({"76.9, FAILED", "77, OK", "80, OK", "83, OK", "83.1, FAILED", "NaN, FAILED", "Infinity, FAILED"})
    void shouldApplyAbsoluteTolerance(final double measured, final KnownAnswerVerdict verdict) {
        final KnownAnswerOutcome outcome = Expectation.within(80, 3, "ms").evaluate("open p90", measured, "");
        assertThat(outcome.verdict()).isEqualTo(verdict);
        assertThat(outcome.text()).endsWith("expected 80 ms +-3 ms");
    }

    @ParameterizedTest
    @CsvSource({"1.42, FAILED", "1.43, OK", "1.57, OK", "1.58, FAILED"})
    void shouldApplyRelativeTolerance(final double measured, final KnownAnswerVerdict verdict) {
        final KnownAnswerOutcome outcome =
                Expectation.withinPercent(1.5, 5, "ms").evaluate("mean", measured, "");
        assertThat(outcome.verdict()).isEqualTo(verdict);
        assertThat(outcome.text()).endsWith("+-5 %");
    }

    @ParameterizedTest
    @CsvSource({"1.93, FAILED", "1.95, OK", "2.05, OK", "2.12, OK", "2.15, FAILED"})
    void shouldApplyRelativeToleranceToBothBounds(final double measured, final KnownAnswerVerdict verdict) {
        final KnownAnswerOutcome outcome =
                Expectation.betweenWithinPercent(2.0, 2.08, 3, "ms").evaluate("mean", measured, "");
        assertThat(outcome.verdict()).isEqualTo(verdict);
        assertThat(outcome.text()).contains("2 to 2.08 ms");
    }

    @Test
    void shouldFormatFourSignificantDigits() {
        assertThat(Expectation.format(198.76543, "ms")).isEqualTo("198.8 ms");
        assertThat(Expectation.format(0.0012345678, "")).isEqualTo("0.001235");
        assertThat(Expectation.format(123_456, "/s")).isEqualTo("123500 /s");
        assertThat(Expectation.format(0, "us")).isEqualTo("0 us");
        assertThat(Expectation.format(Double.NaN, "us")).isEqualTo("none us");
    }
}
