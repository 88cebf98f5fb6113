package io.fizeau.transports.link.impair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.error.TransportException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImpairedPathTest {
    private static final long MS = 1_000_000;
    /** Close to {@code Long.MAX_VALUE}, so that the clock overflows during a test. */
    private static final long START_NS = Long.parseLong("9223372036800000000");

    private static final String ALL_IMPAIRMENTS =
            "loss=2%:burst=3:drops=5;700:blackout=20ms+3ms:delay=5ms:jitter=2ms:reorder=5%"
                    + ":distance=3:duplicate=3%:corrupt=4%:rate=20mbit:queue=8k";

    /** Enough for 80 ms at 100 000 packets per second, with up to 2 KiB each: 16 MiB. */
    private static final PathLimits LIMITS = new PathLimits(8192, 2048, 0, 0);

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[4096]);

    /** Releases each packet exactly at its due time, in virtual time. */
    private final class Simulation {
        private final ImpairedPath path;
        private final List<Integer> order = new ArrayList<>();
        private final List<Long> times = new ArrayList<>();
        private final List<String> contents = new ArrayList<>();
        private int index;
        private long clockNs;

        Simulation(final String text) {
            this(text, LIMITS);
        }

        Simulation(final String text, final PathLimits limits) {
            path = Impairment.parse(text).newPath(LinkDirection.TO_SERVER, limits);
        }

        PacketDisposition offer(final long nowNs, final int length) {
            drain(nowNs);
            packet.setMemory(0, length, (byte) 0);
            packet.putInt(0, index++);
            return path.offer(nowNs, packet, 0, length);
        }

        void drain(final long untilNs) {
            while (path.nextReleaseNs() <= untilNs) {
                clockNs = path.nextReleaseNs();
                path.poll(clockNs, (buffer, offset, length) -> {
                    order.add(buffer.getInt(offset));
                    times.add(clockNs);
                    final byte[] bytes = new byte[length];
                    buffer.getBytes(offset, bytes);
                    contents.add(Arrays.toString(bytes));
                    return true;
                });
            }
        }

        void finish() {
            drain(Long.MAX_VALUE - 1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "loss=1%:seed=42",
                "loss=1%:burst=4:seed=42",
                "loss=1%:delay=3ms:jitter=1ms:reorder=2%:duplicate=5%:corrupt=5%:rate=1gbit:seed=42"
            })
    void shouldLosePredictedPacketsRegardlessOfOtherImpairments(final String text) {
        final Simulation simulation = new Simulation(text);
        final List<Integer> lost = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            if (simulation.offer(i * 50_000L, 64) == PacketDisposition.LOST) {
                lost.add(i);
            }
        }
        final int[] predicted = Impairment.parse(text).lostIndices(LinkDirection.TO_SERVER, 20_000);
        assertThat(lost.stream().mapToInt(Integer::intValue).toArray()).isEqualTo(predicted);
        assertThat(simulation.path.counts().lostByLoss()).isEqualTo(predicted.length);
        if (!text.contains("burst")) {
            assertThat(predicted).hasSize(212);
        }
    }

    @Test
    void shouldLoseTheSamePacketsAfterABlackoutAsWithoutIt() {
        final Simulation plain = new Simulation("gilbert=0.05/0.2:drops=900:seed=5");
        final Simulation withBlackout = new Simulation("gilbert=0.05/0.2:drops=900:seed=5:blackout=100ms+200ms");
        for (int i = 0; i < 2_000; i++) {
            final PacketDisposition disposition = plain.offer(i * MS, 64);
            final boolean isInBlackout = i >= 100 && i < 300;
            assertThat(withBlackout.offer(i * MS, 64))
                    .as("packet %d", i)
                    .isEqualTo(isInBlackout ? PacketDisposition.BLACKOUT : disposition);
        }
        assertThat(plain.path.counts().lostByLoss()).isGreaterThan(200);
    }

    @Test
    void shouldDelayExactly() {
        final Simulation simulation = new Simulation("delay=5ms");
        for (int i = 0; i < 1_000; i++) {
            assertThat(simulation.offer(i * 137L, 100)).isEqualTo(PacketDisposition.QUEUED);
        }
        simulation.finish();
        for (int i = 0; i < 1_000; i++) {
            assertThat(simulation.order.get(i)).isEqualTo(i);
            assertThat(simulation.times.get(i)).isEqualTo(i * 137L + 5 * MS);
        }
        final PathCounts counts = simulation.path.counts();
        assertThat(meanActualDelayNs(counts)).isEqualTo(5 * MS);
        assertThat(counts.delayed()).isEqualTo(1_000);
        assertThat(counts.maxDelayErrorNs()).isZero();
    }

    @Test
    void shouldMeasureDelayErrorOfLatePoll() {
        final ImpairedPath path = Impairment.parse("delay=2ms").newPath(LinkDirection.TO_CLIENT, LIMITS);
        path.offer(0, packet, 0, 10);
        path.offer(1 * MS, packet, 0, 10);
        assertThat(path.poll(2 * MS - 1, (b, o, l) -> true)).isZero();
        assertThat(path.nextReleaseNs()).isEqualTo(2 * MS);
        assertThat(path.poll(4 * MS, (b, o, l) -> true)).isEqualTo(2);
        assertThat(path.counts().delayErrorNs()).isEqualTo(3 * MS);
        assertThat(path.counts().maxDelayErrorNs()).isEqualTo(2 * MS);
        assertThat(meanIntendedDelayNs(path.counts())).isEqualTo(2 * MS);
        assertThat(path.nextReleaseNs()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 500, 1_000, 5_000})
    void shouldJitterAlikeAtEveryPacketRate(final int packetsPerSecond) {
        checkJitter(10_000, 5_000, 42, 1_000 * MS / packetsPerSecond);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void shouldJitterAlikeOnDrawnLinks(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int delayUs = random.nextInt(100, 100_000);
        final int jitterUs = random.nextInt(delayUs / 10, delayUs + 1);
        checkJitter(delayUs, jitterUs, seed, Math.round(1_000.0 * jitterUs * Math.pow(10, random.nextDouble(-1.3, 1))));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200, 1_000, 3_000, 6_000, 12_000})
    void shouldJitterAlikeIfThePathIsSometimesEmpty(final int intervalUs) {
        checkJitter(5_000, 5_000, 7, 1_000L * intervalUs);
        checkJitter(5_000, 4_000, 8, 1_000L * intervalUs);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 8, 10})
    void shouldGiveAClosedLoopTheMeanDelay(final int jitterMs) {
        final DelayProcess delays = new DelayProcess(
                Impairment.parse("delay=10ms:jitter=" + jitterMs + "ms").toServer(), jitterMs);
        final int count = 20_000;
        long nowNs = 0;
        for (int i = 0; i < count; i++) {
            nowNs += delays.nextDelayNs(nowNs);
        }

        assertThat((double) nowNs / count).isCloseTo(10.0 * MS, within(0.02 * jitterMs * MS));
    }

    /** Sends for 4,000 times the range of the delay, so that the mean is within about 1% of the jitter. */
    private void checkJitter(final int delayUs, final int jitterUs, final long seed, final long intervalNs) {
        final Simulation simulation = new Simulation("delay=" + delayUs + "us:jitter=" + jitterUs + "us:seed=" + seed);
        final int count = (int) Math.max(4_000, 8_000_000L * jitterUs / intervalNs);
        for (int i = 0; i < count; i++) {
            simulation.offer(i * intervalNs, 4);
        }
        simulation.finish();
        final double[] deviations = IntStream.range(0, count)
                .mapToDouble(i -> ((simulation.times.get(i) - i * intervalNs) / 1e3 - delayUs) / jitterUs)
                .sorted()
                .toArray();

        assertThat(simulation.order).hasSize(count).isSorted();
        assertThat(deviations[0]).isBetween(-1.0001, -0.98);
        assertThat(deviations[count - 1]).isBetween(0.98, 1.0001);
        assertThat(Arrays.stream(deviations).average().orElseThrow()).isCloseTo(0, within(0.03));
        for (int decile = 1; decile < 10; decile++) {
            assertThat(deviations[count * decile / 10]).isCloseTo(decile / 5.0 - 1, within(0.05));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 64})
    void shouldReorderByExactDistance(final int distance) {
        final Simulation simulation = new Simulation("reorder=3%:distance=" + distance + ":hold=10s:seed=11");
        final int count = 10_000;
        for (int i = 0; i < count; i++) {
            simulation.offer(i, 10);
        }
        simulation.finish();
        final PathCounts counts = simulation.path.counts();
        assertThat(simulation.order).hasSize(count).doesNotHaveDuplicates();
        final int[] overtakers = new int[count];
        for (int at = 0; at < count; at++) {
            for (int before = Math.max(0, at - 4 * distance); before < at; before++) {
                overtakers[simulation.order.get(at)] += simulation.order.get(before) > simulation.order.get(at) ? 1 : 0;
            }
        }
        int overtaken = 0;
        for (int i = 0; i < count; i++) {
            if (overtakers[i] != 0) {
                overtaken++;
                if (i < count - 4 * distance) {
                    assertThat(overtakers[i]).as("packet %d", i).isEqualTo(distance);
                }
            }
        }
        assertThat(counts.reordered()).isCloseTo(300, Percentage.withPercentage(20));
        assertThat((long) overtaken).isBetween(counts.reordered(), counts.reordered() + counts.reorderTimeouts());
    }

    @Test
    void shouldReleaseHeldPacketWhenHoldExpires() {
        final Simulation simulation = new Simulation("reorder=50%:distance=1:hold=10ms:delay=2ms:seed=1");
        for (int i = 0; i < 100; i++) {
            simulation.offer(i * (100 * MS), 10);
        }
        simulation.finish();
        assertThat(simulation.order).hasSize(100).isSorted();
        assertThat(simulation.path.counts().reordered()).isZero();
        assertThat(simulation.path.counts().reorderTimeouts()).isBetween(30L, 70L);
        for (int i = 0; i < 100; i++) {
            assertThat(simulation.times.get(i) - i * (100 * MS)).isIn(2 * MS, 12 * MS);
        }
    }

    @Test
    void shouldEndAHoldBeforeAPacketThatIsDueLater() {
        final Simulation simulation = new Simulation("reorder=50%:distance=1:hold=1ms:delay=20ms:seed=1");
        for (int i = 0; i < 100; i++) {
            simulation.offer(i * (5 * MS), 10);
        }
        simulation.finish();
        assertThat(simulation.order).hasSize(100).isSorted();
        assertThat(simulation.path.counts().reorderTimeouts()).isBetween(30L, 70L);
        for (int i = 0; i < 100; i++) {
            assertThat(simulation.times.get(i) - i * (5 * MS)).isIn(20 * MS, 21 * MS);
        }
        assertThat(simulation.path.counts().maxDelayErrorNs()).isZero();
    }

    @Test
    void shouldLimitRateAndTailDrop() {
        final Simulation simulation = new Simulation("rate=8mbit:queue=10000");
        for (int i = 0; i < 30; i++) {
            assertThat(simulation.offer(0, 1_000))
                    .isEqualTo(i < 10 ? PacketDisposition.QUEUED : PacketDisposition.TAIL_DROP);
        }
        assertThat(simulation.offer(MS, 1_000)).as("one has left").isEqualTo(PacketDisposition.QUEUED);
        assertThat(simulation.offer(MS, 1_000)).isEqualTo(PacketDisposition.TAIL_DROP);
        simulation.finish();
        for (int i = 0; i < 11; i++) {
            assertThat(simulation.times.get(i)).isEqualTo((i + 1) * MS);
        }
        assertThat(simulation.path.counts().lostByQueue()).isEqualTo(21);
    }

    @Test
    void shouldNotDriftFromARateThatDividesUnevenly() {
        final Simulation simulation = new Simulation("rate=7mbit:queue=256m", new PathLimits(8192, 2048, 0, 14));
        long sent = 0;
        for (int i = 0; i < 8_000; i++) {
            simulation.offer(0, 1_500);
            sent += 1_514;
        }
        simulation.finish();
        assertThat(simulation.times.get(7_999)).isEqualTo(sent * 8_000 / 7);
    }

    @Test
    void shouldLoseAllInABlackoutAndNothingElse() {
        final Simulation simulation = new Simulation("blackout=20ms+30ms");
        simulation.path.blackout(START_NS + 70 * MS, START_NS + 80 * MS);
        for (int i = 0; i < 100; i++) {
            final boolean isInBlackout = (i >= 20 && i < 50) || (i >= 70 && i < 80);
            assertThat(simulation.path.offer(START_NS + i * MS, packet, 0, 10))
                    .as("at %d ms, across the clock overflow", i)
                    .isEqualTo(isInBlackout ? PacketDisposition.BLACKOUT : PacketDisposition.QUEUED);
        }
        assertThat(simulation.path.counts().lostByBlackout()).isEqualTo(40);
        assertThatThrownBy(() -> simulation.path.blackout(5, 5))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("must end after it begins");
    }

    @Test
    void shouldDuplicateAndCorruptAtConfiguredRates() {
        final Simulation simulation = new Simulation("duplicate=5%:corrupt=3%:seed=8", new PathLimits(16, 256, 20, 0));
        final int count = 20_000;
        int flipped = 0;
        for (int i = 0; i < count; i++) {
            simulation.offer(i, 200);
            simulation.drain(i);
        }
        simulation.finish();
        for (int at = 0; at < simulation.contents.size(); at++) {
            final boolean isClean = simulation
                    .contents
                    .get(at)
                    .replaceFirst("(-?\\d+, ){20}", "")
                    .matches("\\[(0, )*0\\]");
            flipped += isClean ? 0 : 1;
        }
        final PathCounts counts = simulation.path.counts();
        assertThat(counts.duplicated()).isCloseTo(1_000, Percentage.withPercentage(10));
        assertThat(counts.corrupted()).isCloseTo(600, Percentage.withPercentage(12));
        assertThat((long) flipped).isBetween(counts.corrupted(), counts.corrupted() + 100);
        assertThat(simulation.order)
                .as("the first 20 bytes are protected")
                .isSorted()
                .hasSize((int) counts.passed());
    }

    @Test
    void shouldFlipOneBit() {
        final ImpairedPath path = Impairment.parse("corrupt=100%").newPath(LinkDirection.TO_SERVER, LIMITS);
        final UnsafeBuffer zeros = new UnsafeBuffer(new byte[64]);
        for (int i = 0; i < 1_000; i++) {
            path.offer(i, zeros, 0, 64);
            path.poll(i, (buffer, offset, length) -> {
                int bits = 0;
                for (int b = 0; b < length; b++) {
                    bits += Integer.bitCount(buffer.getByte(offset + b) & 0xff);
                }
                assertThat(bits).isEqualTo(1);
                return true;
            });
        }
        assertThat(path.counts().corrupted()).isEqualTo(1_000);
    }

    @Test
    void shouldBeDeterministicForSameSeed() {
        final Simulation one = simulateAll(5);
        final Simulation two = simulateAll(5);
        assertThat(two.order).isEqualTo(one.order);
        assertThat(two.times).isEqualTo(one.times);
        assertThat(two.contents).isEqualTo(one.contents);
        assertThat(two.path.counts()).isEqualTo(one.path.counts());
        assertThat(simulateAll(6).order).isNotEqualTo(one.order);
    }

    private Simulation simulateAll(final long seed) {
        final Simulation simulation = new Simulation(ALL_IMPAIRMENTS + ":seed=" + seed);
        for (int i = 0; i < 3_000; i++) {
            simulation.offer(i * 100_000L, 200);
        }
        simulation.finish();
        return simulation;
    }

    @Test
    void shouldAccountForEachPacketAtAnyTime() {
        final long seed = 99;
        final Random random = new Random(seed);
        final ImpairedPath path = Impairment.parse(ALL_IMPAIRMENTS + ":seed=4")
                .newPath(LinkDirection.TO_CLIENT, new PathLimits(64, 1_500, 0, 0));
        long nowNs = START_NS;
        long released = 0;
        for (int i = 0; i < 20_000; i++) {
            nowNs += random.nextInt(200_000) + (i % 500 == 499 ? 30 * MS : 0);
            path.offer(nowNs, packet, 0, 64 + random.nextInt(1_500));
            if (random.nextBoolean()) {
                released += path.poll(nowNs, (b, o, l) -> random.nextInt(4) != 0);
            }
            final PathCounts counts = path.counts();
            assertThat(isBalanced(counts))
                    .as("seed %d, step %d: %s", seed, i, counts)
                    .isTrue();
            assertThat(counts.held()).isBetween(0L, 64L);
            assertThat(counts.passed()).isEqualTo(released);
        }
        final PathCounts counts = path.counts();
        assertThat(counts.toMap().values())
                .as("each cause happened: %s", counts)
                .allMatch(value -> value > 0);
    }

    @Test
    void shouldCountOverflowBeyondCapacity() {
        final ImpairedPath path =
                Impairment.parse("delay=1s").newPath(LinkDirection.TO_SERVER, new PathLimits(10, 100, 0, 0));
        for (int i = 0; i < 15; i++) {
            assertThat(path.offer(0, packet, 0, 100))
                    .isEqualTo(i < 10 ? PacketDisposition.QUEUED : PacketDisposition.OVERFLOW);
        }
        path.poll(1_000 * MS, (b, o, l) -> true);
        assertThat(path.offer(1_000 * MS, packet, 0, 101)).as("too long").isEqualTo(PacketDisposition.OVERFLOW);
        assertThat(path.offer(1_000 * MS, packet, 0, 100)).isEqualTo(PacketDisposition.QUEUED);
        assertThat(path.counts().lostByOverflow()).isEqualTo(6);
        assertThatThrownBy(() -> new PathLimits(0, 100, 0, 0))
                .isInstanceOf(TransportException.class)
                .hasMessage("packets=0 must be from 1 to 1048576");
    }

    @Test
    void shouldKeepAPacketThatTheSinkRefuses() {
        final ImpairedPath path = Impairment.parse("duplicate=100%").newPath(LinkDirection.TO_SERVER, LIMITS);
        path.offer(0, packet, 0, 10);
        assertThat(path.poll(0, (b, o, l) -> false)).isZero();
        assertThat(path.counts().held()).isEqualTo(1);
        final boolean[] takesOne = {true};
        assertThat(path.poll(0, (b, o, l) -> {
                    final boolean takes = takesOne[0];
                    takesOne[0] = false;
                    return takes;
                }))
                .isEqualTo(1);
        assertThat(isBalanced(path.counts())).isTrue();
        assertThat(path.nextReleaseNs()).as("the duplicate is still due").isZero();
        assertThat(path.poll(0, (b, o, l) -> true)).isEqualTo(1);
        assertThat(path.counts().duplicated()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", ALL_IMPAIRMENTS, "loss=1%:burst=4ms", "loss=1%:delay=2ms"})
    void shouldAllocateNothingForAPacket(final String text) {
        Assumptions.assumeTrue(
                ManagementFactory.getThreadMXBean() instanceof ThreadMXBean,
                "this JVM does not count allocation by thread");
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final ImpairedPath path = Impairment.parse(text).newPath(LinkDirection.TO_SERVER, LIMITS);
        final PacketSink sink = (buffer, offset, length) -> true;
        final long id = Thread.currentThread().getId();
        final int count = 20_000;
        long nowNs = 0;
        double minBytesPerPacket = Double.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            final long before = bean.getThreadAllocatedBytes(id);
            for (int i = 0; i < count; i++) {
                nowNs += 20_000;
                path.offer(nowNs, packet, 0, 200);
                path.poll(nowNs, sink);
            }
            minBytesPerPacket =
                    Math.min(minBytesPerPacket, (bean.getThreadAllocatedBytes(id) - before) / (double) count);
        }
        assertThat(path.counts().passed()).isPositive();
        assertThat(minBytesPerPacket).as("bytes a packet").isLessThan(0.1);
    }

    private static double meanIntendedDelayNs(final PathCounts counts) {
        return counts.intendedDelayNs() / (double) counts.delivered();
    }

    private static double meanActualDelayNs(final PathCounts counts) {
        return (counts.intendedDelayNs() + counts.delayErrorNs()) / (double) counts.delivered();
    }

    /** Returns whether every offered packet is accounted for. */
    private static boolean isBalanced(final PathCounts counts) {
        return counts.seen() == counts.delivered() + counts.lost() + counts.held();
    }
}
