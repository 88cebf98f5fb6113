package io.fizeau.transports.arq.selective;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.arq.stream.RttEstimator;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReorderingThresholdsTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RTT_NS = 20 * MS;

    private final RttEstimator rtt = new RttEstimator(RTT_NS);
    private final ReorderingThresholds reordering = new ReorderingThresholds(0);

    @BeforeEach
    void measure() {
        rtt.onSample(RTT_NS, 0, 0);
    }

    @Test
    void shouldStartWithThresholdsOfRfc9002() {
        assertThat(reordering.packetThreshold()).isEqualTo(3);
        assertThat(reordering.lossDelayNs(rtt, MS)).isEqualTo(RTT_NS * 9 / 8);
    }

    @Test
    void shouldKeepThresholdsWithoutReordering() {
        reordering.onAckEnd(9);
        reordering.onAcknowledged(10, 100 * RTT_NS, rtt, MS);
        reordering.onAcknowledged(30, RTT_NS, rtt, MS);

        assertThat(reordering.packetThreshold()).isEqualTo(3);
        assertThat(reordering.lossDelayNs(rtt, MS)).isEqualTo(RTT_NS * 9 / 8);
    }

    @Test
    void shouldRaiseThresholdsToObservedReordering() {
        reordering.onAckEnd(18);
        reordering.onAcknowledged(10, RTT_NS * 13 / 10, rtt, MS);

        assertThat(reordering.packetThreshold()).isEqualTo(9);
        assertThat(reordering.lossDelayNs(rtt, MS)).isEqualTo(RTT_NS * 3 / 2);
    }

    @Test
    void shouldCapTimeThresholdAtTwoRtts() {
        reordering.onAckEnd(1_000);
        reordering.onAcknowledged(10, 50 * RTT_NS, rtt, MS);

        assertThat(reordering.lossDelayNs(rtt, MS)).isEqualTo(2 * RTT_NS);
    }

    @Test
    void shouldResetAfterSixteenRecoveriesWithoutReordering() {
        reordering.onAckEnd(18);
        reordering.onAcknowledged(10, RTT_NS * 13 / 10, rtt, MS);
        for (int i = 1; i <= 15; i++) {
            reordering.onLost(i * RTT_NS, (i + 1) * RTT_NS - 1);
            reordering.onLost(i * RTT_NS + 1, (i + 1) * RTT_NS - 1); // of the same round trip
        }
        assertThat(reordering.packetThreshold()).isEqualTo(9);

        reordering.onLost(16 * RTT_NS, 17 * RTT_NS);

        assertThat(reordering.packetThreshold()).isEqualTo(3);
        assertThat(reordering.lossDelayNs(rtt, MS)).isEqualTo(RTT_NS * 9 / 8);
    }
}
