package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the open loop against queueing models with known results, in virtual time. */
class VirtualTimeTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long SEED = 42;
    /** The resolution of a histogram with three significant digits. */
    private static final Percentage HISTOGRAM_RESOLUTION = Percentage.withPercentage(0.11);

    @Test
    void shouldMeasureStallWithoutCoordinatedOmission() {
        // A stall of 200 ms every 1.2 s delays a sixth of the messages, uniformly by 0 to 200 ms.
        final VirtualServer server = new VirtualServer(sequence -> 0).startingAt(VirtualTimeTest::afterStall);
        final PhaseReport report = run(server, Arrivals.parse("constant", 2_000, SEED), 2_400 * 20, DEADLINE_NS);
        assertThat(report.responseTime().percentileNs(90)).isCloseTo(80 * MS, within(MS / 2));
        assertThat(report.responseTime().percentileNs(99)).isCloseTo(188 * MS, within(MS / 2));
        assertThat(report.responseTime().percentileNs(99.9)).isCloseTo(198_800_000L, within(MS / 2));
        assertThat(report.scheduleLag().maxNs())
                .as("the generator is not to blame")
                .isZero();
        assertThat(report.counts().onTime()).isEqualTo(2_400 * 20);
        // Each stall is one episode, regardless of how many messages it delayed.
        assertThat(report.responseTime().episodesAbove(100 * MS)).isEqualTo(20);
    }

    @Test
    void shouldCountOnlyResponsesAfterDeadlineAsLate() {
        // Late are the messages scheduled in the first half of each 200 ms stall, excluding the one at exactly 100 ms.
        final VirtualServer server = new VirtualServer(sequence -> 0).startingAt(VirtualTimeTest::afterStall);
        final PhaseReport report = run(server, Arrivals.parse("constant", 2_000, SEED), 2_400 * 20, 100 * MS);
        assertThat(report.counts().late()).isEqualTo(200 * 20);
        assertThat(report.counts().onTime()).isEqualTo(2_200 * 20);
        assertThat(report.counts().lost()).isZero();
        assertThat(report.responseTime().count()).isEqualTo(2_400 * 20);
        assertThat(report.responseTime().maxNs()).as("they keep their own time").isCloseTo(200 * MS, within(MS / 2));
    }

    @Test
    void shouldEndAPhaseInALongGapOfTheScheduleWithoutSending() {
        final VirtualServer server = new VirtualServer(sequence -> MS);
        final PacedSender sender = new PacedSender(
                new SendSchedule() {
                    @Override
                    public void restart(final int phase) {}

                    @Override
                    public long nextOffsetNs() {
                        return 600_000 * MS;
                    }
                },
                1,
                DEADLINE_NS,
                server,
                server);
        sender.setPlannedDuration(2_000 * MS);
        sender.begin(1);

        assertThat(sender.sendNext()).isNegative();
        assertThat(server.nanoTime()).isBetween(2_000 * MS, 3_000 * MS);
        assertThat(sender.accepted()).isZero();
    }

    @Test
    void shouldMatchMeanOfMD1Queue() {
        // Pollaczek-Khinchine: at 50% utilization, the mean wait is half the service time.
        final PhaseReport report =
                run(new VirtualServer(sequence -> MS), Arrivals.parse("poisson", 500, SEED), 400_000, DEADLINE_NS);
        assertThat(report.responseTime().meanNs()).isCloseTo(1.5 * MS, Percentage.withPercentage(1));
    }

    @Test
    void shouldMatchMeanAndTailOfMM1Queue() {
        final PhaseReport report =
                run(new VirtualServer(exponential(1e6)), Arrivals.parse("poisson", 500, SEED), 400_000, DEADLINE_NS);
        assertThat(report.responseTime().meanNs()).isCloseTo(2.0 * MS, Percentage.withPercentage(2));
        // The response time of M/M/1 is exponential: p99 = mean * ln 100.
        assertThat((double) report.responseTime().percentileNs(99))
                .isCloseTo(2.0 * Math.log(100) * MS, Percentage.withPercentage(3));
    }

    @Test
    void shouldAgreeWithLindleysRecursionMessageByMessage() {
        final int messages = 20_000;
        final LongUnaryOperator service = exponential(1e6);
        final VirtualServer server = new VirtualServer(service);
        final PhaseReport report = run(server, Arrivals.parse("poisson", 700, SEED), messages, DEADLINE_NS);
        final LatencyRecorder expected = LatencyRecorder.withoutEpisodes();
        final SendSchedule schedule = Arrivals.parse("poisson", 700, SEED).newSchedule();
        schedule.restart(1);
        long freeNs = 0;
        for (int i = 0; i < messages; i++) {
            final long intendedNs = schedule.nextOffsetNs();
            freeNs = Math.max(intendedNs, freeNs) + service.applyAsLong(i);
            assertThat(server.completionNs().get(i)).as("message %d", i).isEqualTo(freeNs);
            expected.record(freeNs - intendedNs);
        }
        assertThat(report.responseTime().histogram())
                .as("what was recorded")
                .isEqualTo(expected.drain().histogram());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 16, 64})
    void shouldObeyLittlesLawForAWindow(final int window) {
        final VirtualServer server = new VirtualServer(exponential(1e6));
        final PacedSender sender = new PacedSender(
                Arrivals.parse("constant", 1_000, SEED).newSchedule(), 1_000, DEADLINE_NS, server, server);
        final ResponseTracker tracker = new ResponseTracker(sender, 1, 1);
        server.deliverTo(tracker);
        sender.begin(1);
        tracker.open();
        final int messages = 50_000;
        while (sender.accepted() < messages) {
            if (sender.accepted() - tracker.responseCount() < window) {
                sender.sendNow();
            } else {
                server.idle(Long.MAX_VALUE);
            }
        }
        while (tracker.responseCount() < messages) {
            server.idle(Long.MAX_VALUE);
        }
        tracker.close();
        final long elapsedNs = server.nanoTime();
        final LatencyDistribution response =
                PhaseReport.of(sender, 0, List.of(tracker), 0, 0, elapsedNs).responseTime();
        assertThat(messages * response.meanNs() / elapsedNs).isCloseTo(window, Percentage.withPercentage(0.3));
    }

    @Test
    void shouldReportUnreachableRate() {
        // With a service time of 1 ms, only half of 2,000 msg/s can be accepted.
        final VirtualServer server = new VirtualServer(sequence -> MS).withCapacity(16);
        final PacedSender sender =
                new PacedSender(Arrivals.parse("constant", 2_000, SEED).newSchedule(), 2_000, 200 * MS, server, server);
        final ResponseTracker tracker = new ResponseTracker(sender, 1, 1);
        server.deliverTo(tracker);
        sender.begin(1);
        tracker.open();
        while (server.nanoTime() < 4_000 * MS) {
            sender.sendNext();
        }
        final long endNs = server.nanoTime();
        final long unsent = sender.finish(endNs, endNs + 200 * MS);
        tracker.close();
        final PhaseReport report = PhaseReport.of(sender, unsent, List.of(tracker), 0, 0, endNs);
        assertThat(report.counts().scheduled()).isCloseTo(8_000, within(2L));
        assertThat(report.counts().accepted()).isLessThan(4_300);
        assertThat(report.counts().backPressured()).isPositive();
        assertThat(report.scheduleLag().percentileNs(99))
                .as("it is not the generator")
                .isZero();
        assertThat(report.sendLag().percentileNs(99)).isGreaterThan(1_000 * MS);
    }

    @Test
    void shouldAttributeLagToSlowGenerator() {
        // The sending thread pauses for 1 ms before each message, which is twice the send interval.
        final VirtualServer server = new VirtualServer(sequence -> 0).withSendCost(1_000);
        final PhaseReport report = run(server, Arrivals.parse("constant", 2_000, SEED), 4_000, DEADLINE_NS, MS);
        final double scheduleLagNs = report.scheduleLag().meanNs();
        assertThat(scheduleLagNs).isCloseTo(report.responseTime().meanNs(), Percentage.withPercentage(1));
        assertThat(report.sendLag().meanNs()).isLessThan(scheduleLagNs / 100);
    }

    @Test
    void shouldAttributeLagToSlowSend() {
        final VirtualServer server = new VirtualServer(sequence -> 0).withSendCost(MS);
        final PhaseReport report = run(server, Arrivals.parse("constant", 2_000, SEED), 4_000, DEADLINE_NS, 1_000);
        assertThat(report.scheduleLag().meanNs())
                .isLessThan(report.responseTime().meanNs() / 100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"constant", "poisson", "burst:16"})
    void shouldDecomposeResponseTimeExactly(final String arrivals) {
        final VirtualServer server = new VirtualServer(exponential(0.25e6)).withSendCost(30_000);
        final PhaseReport report = run(server, Arrivals.parse(arrivals, 2_500, SEED), 20_000, DEADLINE_NS, 50_000);
        final double parts = report.scheduleLag().meanNs()
                + report.sendLag().meanNs()
                + report.flightTime().meanNs();
        assertThat(parts).isCloseTo(report.responseTime().meanNs(), HISTOGRAM_RESOLUTION);
        assertThat(report.scheduleLag().meanNs() > 0)
                .as("only constant intervals of 400 us absorb a pause of 50 us")
                .isEqualTo(!arrivals.equals("constant"));
        assertThat(report.serviceTime().meanNs())
                .isLessThanOrEqualTo(report.responseTime().meanNs());
    }

    @Test
    void shouldBeDeterministicForSeed() {
        final PhaseReport one =
                run(new VirtualServer(exponential(1e6)), Arrivals.parse("poisson", 500, 7), 10_000, DEADLINE_NS);
        final PhaseReport two =
                run(new VirtualServer(exponential(1e6)), Arrivals.parse("poisson", 500, 7), 10_000, DEADLINE_NS);
        assertThat(two.responseTime().histogram()).isEqualTo(one.responseTime().histogram());
        final PhaseReport other =
                run(new VirtualServer(exponential(1e6)), Arrivals.parse("poisson", 500, 8), 10_000, DEADLINE_NS);
        assertThat(other.responseTime().histogram())
                .isNotEqualTo(one.responseTime().histogram());
    }

    private static PhaseReport run(
            final VirtualServer server, final Arrivals arrivals, final int messages, final long deadlineNs) {
        return run(server, arrivals, messages, deadlineNs, 0);
    }

    private static PhaseReport run(
            final VirtualServer server,
            final Arrivals arrivals,
            final int messages,
            final long deadlineNs,
            final long generatorPauseNs) {
        final PacedSender sender =
                new PacedSender(arrivals.newSchedule(), arrivals.ratePerSecond(), deadlineNs, server, server);
        final ResponseTracker tracker = new ResponseTracker(sender, 1, 1);
        server.deliverTo(tracker);
        sender.begin(1);
        tracker.open();
        for (int i = 0; i < messages; i++) {
            assertThat(sender.sendNext()).isEqualTo(i);
            server.pauseGenerator(generatorPauseNs);
        }
        final long elapsedNs = server.nanoTime();
        while (tracker.responseCount() < messages) {
            server.idle(Long.MAX_VALUE);
        }
        tracker.close();
        return PhaseReport.of(sender, 0, List.of(tracker), 0, 0, elapsedNs);
    }

    private static long afterStall(final long nowNs) {
        final long periodNs = 1_200 * MS;
        final long inPeriodNs = nowNs % periodNs;
        return inPeriodNs >= 1_000 * MS ? nowNs - inPeriodNs + periodNs : nowNs;
    }

    /** Returns exponential service times that are deterministic per sequence number. */
    private static LongUnaryOperator exponential(final double meanNs) {
        return sequence -> (long) (-Math.log(1 - new SplittableRandom(sequence).nextDouble()) * meanNs);
    }
}
