package io.fizeau.bench.coordinator.probe;

import io.fizeau.bench.fork.fixture.NetworkPath;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Measures the RTT by repeated pings. Stateless. */
final class Pings {
    /** How long a path may stay silent. TCP retransmits a lost SYN after 1 and 3 s. */
    static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(4_000);

    private static final long DURATION_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int MIN_COUNT = 4;
    private static final int MAX_COUNT = 1_000;

    private Pings() {}

    /** One round trip. */
    interface Ping {
        /** Blocks for a response, and returns its RTT in nanoseconds; 0 if none arrived in time. */
        long roundTripNs() throws IOException;
    }

    /**
     * Returns the lower quartile of the RTTs in nanoseconds, which neither stalls nor the jitter's extremes move; 0 after {@link
     * #TIMEOUT_NS} without a response. If the path has no delay of its own, only the hosts' wake-ups vary, so it returns the minimum.
     */
    static long roundTripNs(final Ping ping) throws IOException {
        final long startNs = System.nanoTime();
        final long[] roundTripsNs = new long[MAX_COUNT];
        int count = 0;
        while (count < MAX_COUNT && System.nanoTime() - startNs < (count < MIN_COUNT ? TIMEOUT_NS : DURATION_NS)) {
            final long roundTripNs = ping.roundTripNs();
            if (roundTripNs > 0) {
                roundTripsNs[count++] = roundTripNs;
            }
        }
        Arrays.sort(roundTripsNs, 0, count);
        return roundTripsNs[roundTripsNs[0] < NetworkPath.MIN_DELAY.toNanos() ? 0 : count / 4];
    }
}
