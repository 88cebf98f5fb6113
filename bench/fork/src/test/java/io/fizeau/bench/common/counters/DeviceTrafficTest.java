package io.fizeau.bench.common.counters;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeviceTrafficTest {
    /** The device received 100 full packets, and sent one of 10 segments. */
    private static final String DEVICES = """
            Inter-|   Receive                                                |  Transmit
             face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
              eth0:  151400     100    0    0    0     0          0         0    14546       1    0    0    0     0       0          0
            """;

    @Test
    void shouldAddTheHeadersOfOffloadedSegments() {
        DeviceTraffic traffic = DeviceTraffic.parse(DEVICES, "eth0", 1500).orElseThrow();

        assertThat(traffic.receivedBytes()).isEqualTo(100 * 1514);
        assertThat(traffic.sentBytes()).isEqualTo(10 * 1514);
    }

    @Test
    void shouldKnowNothingOfAnUnlistedDevice() {
        assertThat(DeviceTraffic.parse(DEVICES, "eth1", 1500)).isEmpty();
    }
}
