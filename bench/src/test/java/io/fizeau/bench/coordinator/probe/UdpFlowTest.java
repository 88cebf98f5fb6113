package io.fizeau.bench.coordinator.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UdpFlowTest {
    private static final long MS = 1_000_000;

    @Test
    void shouldFindTheRateTheQueueAndTheLossOfDrawnPathsWithoutFloodingThem() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            long roundTripNs = (long) (MS * Math.pow(200, random.nextDouble()));
            double mbit = 2 * Math.pow(150, random.nextDouble());
            double bdpBytes = mbit * roundTripNs / 8e3;
            long queueBytes = (long) Math.max(32 << 10, bdpBytes / 2 * Math.pow(16, random.nextDouble()));
            double loss = random.nextBoolean() ? 0 : 0.01;
            SimulatedPath path = new SimulatedPath(roundTripNs, mbit, queueBytes, loss, seed);
            String name =
                    "seed " + seed + ": " + roundTripNs + " ns, " + mbit + " Mbit/s, " + queueBytes + " B, " + loss;

            FlowResult result = new UdpFlow(path, roundTripNs).measure();

            assertThat(result.isBottleneck()).as(name).isTrue();
            assertThat(result.bitsPerSecond() / 1e6).as(name).isCloseTo(mbit, withinPercentage(5));
            double neededBytes =
                    Math.min((double) queueBytes, Math.min(1.6 * bdpBytes + (128 << 10), mbit * 125 * 250));
            assertThat((double) result.queueBytes()).as(name).isBetween(0.85 * neededBytes, (double) queueBytes);
            assertThat(result.lossPpm()).as(name).isLessThanOrEqualTo(loss == 0 ? 0 : 40_000);
            assertThat(path.lostFraction()).as(name).isLessThan(0.2);
        }
    }

    @ParameterizedTest
    @CsvSource({"0.01", "0.05", "0.15"})
    void shouldTellRandomLossFromThatOfTheFullQueue(double loss) throws IOException {
        FlowResult result = new UdpFlow(new SimulatedPath(20 * MS, 100, 250_000, loss, 1), 20 * MS).measure();

        assertThat(result.lossPpm() / 1e6).isCloseTo(loss, withinPercentage(40));
    }

    @ParameterizedTest
    @CsvSource({"1, 20000", "1, 2000000", "20, 100000", "20, 3000000", "60, 500000"})
    void shouldNotTakeAPolicerForABottleneck(long roundTripMs, long bucketBytes) throws IOException {
        SimulatedPath path = new SimulatedPath(roundTripMs * MS, 10_000, 1 << 20, 0, 1).withPolicer(50, bucketBytes);

        FlowResult result = new UdpFlow(path, roundTripMs * MS).measure();

        assertThat(result.isBottleneck()).isFalse();
        assertThat(result.queueBytes()).isZero();
        assertThat(path.lostFraction()).isLessThan(0.34);
    }

    @Test
    void shouldReportOnlyALowerBoundIfTheSenderIsTheLimit() throws IOException {
        SimulatedPath path = new SimulatedPath(MS, 1_000, 1 << 20, 0, 1).withSendCost(50_000);

        FlowResult result = new UdpFlow(path, MS).measure();

        assertThat(result.isBottleneck()).isFalse();
        assertThat(result.bitsPerSecond()).isBetween(100_000_000L, 240_000_000L);
    }

    @Test
    void shouldGiveUpOnAPathThatDropsAllLongDatagrams() throws IOException {
        SimulatedPath path = new SimulatedPath(MS, 100, 1 << 20, 1, 1);

        assertThat(new UdpFlow(path, MS).measure()).isEqualTo(FlowResult.NONE);
        assertThat(path.nextSequence()).isLessThan(500);
    }
}
