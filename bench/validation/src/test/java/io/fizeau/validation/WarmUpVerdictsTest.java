package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpVerdictsTest {
    private static final double[] WARM_US = {280, 300, 290};

    @Test
    void shouldFailColdMedianUnlessUnsettled() {
        assertThat(WarmUpLengthIT.evaluate(325, false, WARM_US).verdict()).isEqualTo(KnownAnswerVerdict.OK);
        assertThat(WarmUpLengthIT.evaluate(335, false, WARM_US).verdict()).isEqualTo(KnownAnswerVerdict.FAILED);
        assertThat(WarmUpLengthIT.evaluate(Double.NaN, false, WARM_US).verdict())
                .isEqualTo(KnownAnswerVerdict.FAILED);
        assertThat(WarmUpLengthIT.evaluate(703, true, WARM_US).verdict()).isEqualTo(KnownAnswerVerdict.OK);
        assertThat(WarmUpLengthIT.evaluate(200, false, WARM_US).verdict()).isEqualTo(KnownAnswerVerdict.OK);
    }

    @Test
    void shouldEvaluateMedianExcessOfStalls() {
        assertThat(IdleStallsIT.evaluate(new double[] {9, 0.2, 0.9}, "").verdict())
                .isEqualTo(KnownAnswerVerdict.OK);
        assertThat(IdleStallsIT.evaluate(new double[] {9, 0.2, 1.1}, "").verdict())
                .isEqualTo(KnownAnswerVerdict.FAILED);
        assertThat(IdleStallsIT.evaluate(new double[] {-9, 0.2, -2}, "").verdict())
                .isEqualTo(KnownAnswerVerdict.HOST_TOO_NOISY);
    }
}
