package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlowSharesTest {
    @Test
    void shouldConvergeOnlyOnceTheLastPeriodHasOneShare() {
        FlowShares shares = new FlowShares(10);
        shares.add(0, 0, 0);
        shares.add(5, 20, 80);
        shares.add(10, 70, 130);
        assertThat(shares.hasConverged()).isFalse();

        shares.add(15, 120, 180);
        assertThat(shares.hasConverged()).isTrue();
        assertThat(shares.lastPeriod()).isEqualTo(new FlowShares.Progress(10, 100, 100));
    }
}
