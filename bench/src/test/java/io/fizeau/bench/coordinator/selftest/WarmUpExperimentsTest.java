package io.fizeau.bench.coordinator.selftest;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.selftest.Outcome.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpExperimentsTest {
    private static final double[] WARM_US = {280, 300, 290};

    private final WarmUpExperiment warmUp = new WarmUpExperiment("http2");
    private final IdleStallsExperiment idleStalls = new IdleStallsExperiment("aeron-udp");

    @Test
    void shouldFailAColdMedianUnlessItIsMarked() {
        assertThat(warmUp.judge(325, false, WARM_US).verdict()).isEqualTo(Verdict.OK);
        assertThat(warmUp.judge(335, false, WARM_US).verdict()).isEqualTo(Verdict.OFF);
        assertThat(warmUp.judge(Double.NaN, false, WARM_US).verdict()).isEqualTo(Verdict.OFF);
        assertThat(warmUp.judge(703, true, WARM_US).verdict()).isEqualTo(Verdict.UNDETERMINED);
        assertThat(warmUp.judge(200, false, WARM_US).verdict()).isEqualTo(Verdict.UNDETERMINED);
    }

    @Test
    void shouldJudgeTheMedianExcessOfStalls() {
        assertThat(idleStalls.judge(new double[] {9, 0.2, 0.9}, "").verdict()).isEqualTo(Verdict.OK);
        assertThat(idleStalls.judge(new double[] {9, 0.2, 1.1}, "").verdict()).isEqualTo(Verdict.OFF);
        assertThat(idleStalls.judge(new double[] {-9, 0.2, -2}, "").verdict()).isEqualTo(Verdict.UNDETERMINED);
    }

    @Test
    void shouldRunLongExperimentsOnlyOnRequest() {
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
