package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Test;

class LatencyCourseTest {
    private final LatencyCourse course = new LatencyCourse();

    private void add(int count, long latencyNs) {
        for (int i = 0; i < count; i++) {
            course.add(latencyNs);
        }
    }

    @Test
    void shouldReportTheMedianOfEachCompleteBlock() {
        add(1, 20_000_000);
        add(9, 500);
        add(90, 50);
        add(899, 5);

        assertThat(List.of(1, 10, 100)).map(course::blockMedianNs).containsExactly(2e7, 500.0, 50.0);
        assertThat(course.blockMedianNs(1_000)).isNaN();
    }

    @Test
    void shouldSettleAfterTheLastSlowStretchAndIgnoreSingleStalls() {
        add(100, 1_000);
        add(2_000, 100);
        add(50_000, 250);
        final long slowNs = course.elapsedNs();
        for (int i = 0; i < 100; i++) {
            add(10_000, 100);
            add(1, 10_000);
        }

        assertThat(course.steadyNs()).isEqualTo(100);
        assertThat(course.settlingNs()).isCloseTo(slowNs, withinPercentage(6));
        assertThat(course.isImproving()).isFalse();
    }

    @Test
    void shouldBeSettledFromTheStartIfTheLinkDominates() {
        add(20, 50_000_000);

        assertThat(course.settlingNs()).isZero();
        assertThat(course.completesBlockWithin(5_000_000_000L)).isTrue();
        assertThat(course.completesBlockWithin(4_999_999_999L)).isFalse();
    }

    @Test
    void shouldBeImprovingWhileTheLatencyFalls() {
        add(6_000, 100);
        add(8_000, 50);

        assertThat(course.isImproving()).isTrue();
        assertThat(course.completesBlockWithin(Long.MAX_VALUE)).isFalse();
    }
}
