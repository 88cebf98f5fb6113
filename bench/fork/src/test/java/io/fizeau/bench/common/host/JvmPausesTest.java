package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JvmPausesTest {
    @Test
    void shouldCountTheCollectionsOfThisJvm() {
        JvmPauses before = JvmPauses.read();
        System.gc();

        assertThat(JvmPauses.read().since(before).gcCount()).isPositive();
    }

    @Test
    void shouldSubtractTheTotalsOfAnotherProcess() {
        JvmPauses earlier = JvmPauses.parse(new JvmPauses(1, 10, 0.5).format());

        assertThat(new JvmPauses(3, 25, 2).since(earlier)).isEqualTo(new JvmPauses(2, 15, 1.5));
        assertThat(JvmPauses.parse(new JvmPauses(0, 0, Double.NaN).format()).safepointMs())
                .isNaN();
    }
}
