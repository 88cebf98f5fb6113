package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpSelfTestsTest {
    private static final double[] WARM_US = {280, 300, 290};

    private final WarmUpSelfTest warmUp = new WarmUpSelfTest("http2");
    private final IdleStallsSelfTest idleStalls = new IdleStallsSelfTest("aeron-udp");

    @Test
    void shouldFailColdMedianUnlessUnsettled() {
        assertThat(warmUp.evaluate(325, false, WARM_US).verdict()).isEqualTo(SelfTestVerdict.OK);
        assertThat(warmUp.evaluate(335, false, WARM_US).verdict()).isEqualTo(SelfTestVerdict.FAILED);
        assertThat(warmUp.evaluate(Double.NaN, false, WARM_US).verdict()).isEqualTo(SelfTestVerdict.FAILED);
        assertThat(warmUp.evaluate(703, true, WARM_US).verdict()).isEqualTo(SelfTestVerdict.OK);
        assertThat(warmUp.evaluate(200, false, WARM_US).verdict()).isEqualTo(SelfTestVerdict.OK);
    }

    @Test
    void shouldEvaluateMedianExcessOfStalls() {
        assertThat(idleStalls.evaluate(new double[] {9, 0.2, 0.9}, "").verdict())
                .isEqualTo(SelfTestVerdict.OK);
        assertThat(idleStalls.evaluate(new double[] {9, 0.2, 1.1}, "").verdict())
                .isEqualTo(SelfTestVerdict.FAILED);
        assertThat(idleStalls.evaluate(new double[] {-9, 0.2, -2}, "").verdict())
                .isEqualTo(SelfTestVerdict.HOST_TOO_NOISY);
    }

    @Test
    void shouldRunLongSelfTestsOnlyOnRequest() {
        assertThat(SelfTests.named(List.of()))
                .extracting(SelfTest::name)
                .noneMatch(name -> name.startsWith("warm-up") || name.startsWith("idle-stalls"));
        assertThat(SelfTests.named(List.of("warm-up")))
                .extracting(SelfTest::name)
                .contains("warm-up/tcp-nio", "warm-up/http2")
                .doesNotContain("warm-up/inproc");
        assertThat(SelfTests.named(List.of("idle-stalls/aeron-ipc")))
                .extracting(SelfTest::name)
                .containsExactly("idle-stalls/aeron-ipc");
    }
}
