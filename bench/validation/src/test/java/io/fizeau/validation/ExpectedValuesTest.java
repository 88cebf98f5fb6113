package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.ServiceTime;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the expected values of the known-answer tests, without measuring. */
@Tag("ci")
class ExpectedValuesTest {
    private static final double NS_PER_MS = 1e6;

    @Test
    void shouldPredictOpenLoopPercentilesOfStallingServer() {
        assertThat(StallingServerIT.expectedMs(90)).isCloseTo(80, within(1e-6));
        assertThat(StallingServerIT.expectedMs(99)).isCloseTo(188, within(1e-6));
        assertThat(StallingServerIT.expectedMs(99.9)).isCloseTo(198.8, within(1e-6));
        assertThat(StallingServerIT.expectedMs(50)).isZero();
    }

    @Test
    void shouldMatchQueueingModelInReplay() {
        final LatencyDistribution constant = replay("constant:1ms", 400_000);
        assertThat(constant.meanNs()).isCloseTo(1.5 * NS_PER_MS, Percentage.withPercentage(1));
        final LatencyDistribution exponential = replay("exponential:1ms", 400_000);
        assertThat(exponential.meanNs()).isCloseTo(2 * NS_PER_MS, Percentage.withPercentage(2));
        assertThat((double) exponential.percentileNs(99))
                .isCloseTo(2 * Math.log(100) * NS_PER_MS, Percentage.withPercentage(3));
    }

    @Test
    void shouldAddOverheadToServiceTime() {
        final PoissonQueueIT.LindleyModel model =
                new PoissonQueueIT.LindleyModel(Arrivals.parse("constant", 1, 1), ServiceTime.parse("constant:1ms"), 1);
        assertThat(model.replay(10, 0).maxNs()).isCloseTo(1_000_000, within(1_000L));
        assertThat(model.replay(10, 500_000).maxNs()).isCloseTo(1_500_000, within(1_500L));
    }

    private static LatencyDistribution replay(final String service, final int messages) {
        return new PoissonQueueIT.LindleyModel(Arrivals.parse("poisson", 500, 42), ServiceTime.parse(service), 3)
                .replay(messages, 0);
    }
}
