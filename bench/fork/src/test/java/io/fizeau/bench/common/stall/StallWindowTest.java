package io.fizeau.bench.common.stall;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallWindowTest {
    @Test
    void shouldCountOverlappingStallsOfClientAndServerOnce() {
        final StallLog server = StallLog.decode(new StallLog(new long[] {300, 400, 500, 800}).encode());
        final StallLog client = new StallLog(new long[] {200, 600, 1_000, 1_400});

        final StallWindow window = new StallWindow(StallLog.union(client, server), 0, 2_000);

        assertThat(window.stalledFraction()).isEqualTo(0.5);
        assertThat(window.maxStallNs()).isEqualTo(600);
        assertThat(window.stallsPerSecond()).isEqualTo(1e6);
    }

    @Test
    void shouldIgnoreStallsBetweenSlices() {
        final StallLog log = new StallLog(new long[] {900, 5_300});

        final StallWindow window = StallWindow.ofSlices(log, 0, 1_000, 5_000, 6_000);

        assertThat(window.stalledFraction()).isEqualTo(0.2);
        assertThat(window.maxStallNs()).isEqualTo(300);
    }

    @Test
    void shouldEncodeALogWithoutStallsAsText() {
        // An empty reply of the server means that it does not detect stalls.
        final String line = new StallLog(new long[0]).encode();

        assertThat(line).isNotEmpty();
        assertThat(StallLog.decode(line).intervalsNs()).isEmpty();
    }

    @Test
    void shouldKeepOnlyTheStalledTimeOutsidePauses() {
        final StallLog stalls = new StallLog(new long[] {0, 50, 100, 400, 500, 600, 900, 950});

        assertThat(stalls.without(new StallLog(new long[] {150, 300, 500, 700})).intervalsNs())
                .containsExactly(0, 50, 100, 150, 300, 400, 900, 950);
    }
}
