package io.fizeau.bench.common.stall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A FIFO queue in virtual time. The same workload without stalls gives the known answer. */
class LatencyBoundsTest {
    private static final int MESSAGES = 20_000;
    private static final long INTERVAL_NS = 500_000;
    private static final long DURATION_NS = MESSAGES * INTERVAL_NS;
    private static final long SERVICE_NS = 10_000;
    private static final long DEADLINE_NS = 1_000_000_000;
    private static final long DROP = -1;

    @ParameterizedTest
    @CsvSource({"300, 0.05", "300, 0.6", "2000, 0.05", "2000, 0.25", "2000, 0.6", "15000, 0.05", "15000, 0.25"})
    void shouldBracketTheTailOfSlowOperations(final long slowUs, final double stalledFraction) {
        final IntToLongFunction service = i -> i % 50 == 0 ? 1_000 * slowUs : SERVICE_NS;
        final long knownNs = simulate(service, new long[0], 0).high().percentileNs(99);

        final LatencyBounds bounds = simulate(service, randomStalls(stalledFraction), 0);

        // The lower bound is tight only while stalls miss most slow operations.
        assertThat(bounds.low().percentileNs(99)).isBetween(stalledFraction < 0.5 ? knownNs * 3 / 4 : 0, knownNs);
        assertThat(bounds.high().percentileNs(99)).isGreaterThanOrEqualTo(knownNs);
        assertThat(bounds.independence().orElseThrow().hasFailed()).isFalse();
    }

    @Test
    void shouldRemoveStallsFromTheTailOfAFastTransport() {
        final LatencyBounds bounds = simulate(i -> SERVICE_NS, randomStalls(0.1), 0);

        assertThat(bounds.low().percentileNs(99)).isCloseTo(SERVICE_NS, withinPercentage(1));
        assertThat(bounds.high().percentileNs(99)).isCloseTo(SERVICE_NS, withinPercentage(1));
        assertThat(bounds.excludedFraction()).isBetween(0.1, 0.2);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.3, 0.8})
    void shouldPreserveTheLossRate(final double stalledFraction) {
        final LatencyBounds bounds = simulate(i -> i % 250 == 0 ? DROP : SERVICE_NS, randomStalls(stalledFraction), 0);

        assertThat(bounds.high().percentileNs(99)).isLessThan(DEADLINE_NS);
        assertThat(bounds.high().percentileNs(99.9)).isGreaterThanOrEqualTo(DEADLINE_NS);
        assertThat(bounds.low().percentileNs(99.9)).isGreaterThanOrEqualTo(DEADLINE_NS);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.8})
    void shouldNotCountLossThatStallsCauseInTheLowerBound(final double stalledFraction) {
        final long[] stalls = randomStalls(stalledFraction);
        final StallLog log = new StallLog(stalls, 0);

        final LatencyBounds bounds = simulate(i -> log.contains(i * INTERVAL_NS) ? DROP : SERVICE_NS, stalls, 0);

        assertThat(bounds.low().maxNs()).isLessThan(DEADLINE_NS);
    }

    @Test
    void shouldKeepStallsThatBackgroundThreadsCanExplain() {
        final LatencyBounds bounds = simulate(i -> SERVICE_NS, randomStalls(0.05), DURATION_NS / 20);

        assertThat(bounds.high().percentileNs(99)).isGreaterThan(100 * SERVICE_NS);
    }

    @Test
    void shouldExcludeNothingIfMessagesTriggerTheStalls() {
        final long[] stalls = LongStream.range(1, MESSAGES / 200)
                .map(i -> 200 * i * INTERVAL_NS + SERVICE_NS / 2)
                .flatMap(startNs -> LongStream.of(startNs, startNs + 8 * INTERVAL_NS))
                .toArray();

        final LatencyBounds bounds = simulate(i -> SERVICE_NS, stalls, 0);

        assertThat(bounds.independence().orElseThrow().hasFailed()).isTrue();
        assertThat(bounds.excludedFraction()).isZero();
    }

    @Test
    void shouldSubtractOverlappingStallsOnceInAClosedLoop() {
        final LatencyRecorder raw = LatencyRecorder.withEpisodes();
        raw.record(10);
        raw.record(1_000);
        final MessageLog slow = new MessageLog();
        slow.reserve(1);
        slow.onResponse(slow.onSend(100), 1_100);
        final StallLog server = StallLog.decode(new StallLog(new long[] {300, 400, 500, 700}, 20).encode());
        final StallLog client = new StallLog(new long[] {200, 600, 1_000, 1_500}, 180);
        final StallWindow window = new StallWindow(StallLog.union(client, server, false), 0, 2_000);

        final LatencyBounds bounds = LatencyBounds.ofClosedLoop(raw.drain(), slow, window);

        assertThat(bounds.low().maxNs()).isEqualTo(400);
        assertThat(bounds.high().maxNs()).isEqualTo(1_000);
        assertThat(window.stalledFraction()).isEqualTo(0.5);
        assertThat(window.backgroundFraction()).isEqualTo(0.1);
    }

    private static long[] randomStalls(final double fraction) {
        final SplittableRandom random = new SplittableRandom(42);
        final long stallNs = 4_000_000;
        final LongStream.Builder stalls = LongStream.builder();
        for (long nowNs = 0; nowNs < DURATION_NS; nowNs += stallNs) {
            nowNs += (long) (random.nextExponential() * stallNs * (1 - fraction) / fraction);
            stalls.add(nowNs).add(nowNs + stallNs);
        }
        return stalls.build().toArray();
    }

    private static LatencyBounds simulate(
            final IntToLongFunction service, final long[] stalls, final long backgroundNs) {
        final MessageLog messages = new MessageLog();
        messages.reserve(MESSAGES);
        long doneNs = 0;
        int next = 0;
        for (int i = 0; i < MESSAGES; i++) {
            messages.onSend(i * INTERVAL_NS);
            if (service.applyAsLong(i) != DROP) {
                final long startNs = Math.max(doneNs, i * INTERVAL_NS);
                doneNs = startNs + service.applyAsLong(i);
                for (; next < stalls.length && stalls[next] < doneNs; next += 2) {
                    doneNs += Math.max(0, stalls[next + 1] - Math.max(startNs, stalls[next]));
                }
                messages.onResponse(i, doneNs);
            }
        }
        return LatencyBounds.ofOpenLoop(
                messages, DEADLINE_NS, new StallWindow(new StallLog(stalls, backgroundNs), 0, DURATION_NS));
    }
}
