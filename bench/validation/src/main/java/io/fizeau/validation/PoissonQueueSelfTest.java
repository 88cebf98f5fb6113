package io.fizeau.validation;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.SendSchedule;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.protocol.ServiceTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A self-test with a server that spins for a mean of 1 ms under Poisson arrivals at 500/s, a utilization of 50%. It
 * compares the response times with the M/D/1 or M/M/1 model, and with Lindley's recursion over the same seeded arrival
 * and service times.
 *
 * <p>In a simulation over 150 seeds, the standard deviation was 1.6% for the M/D/1 mean over 5,000 messages, 1.8% for
 * the M/M/1 mean over 30,000, and 3.8% for its p99. The model's tolerances are thus about 3 standard deviations for the
 * mean, and 2.5 for p99.
 */
final class PoissonQueueSelfTest extends SelfTest {
    private static final double RATE_PER_SECOND = 500;
    private static final double SERVICE_MS = 1;
    private static final double UTILIZATION = RATE_PER_SECOND * SERVICE_MS / 1e3;
    private static final long SEED = 42;
    /** Phase 1 is the payload verification pass, and phase 2 the warm-up. */
    private static final int MEASURED_PHASE = 3;

    private static final double MEAN_TOLERANCE_PERCENT = 5;
    private static final double P99_TOLERANCE_PERCENT = 10;
    /**
     * Allows for other processes taking 1% of the server's time, amplified fourfold by queueing, and for the
     * histogram's resolution.
     */
    private static final double REPLAY_TOLERANCE_PERCENT = 3;

    private static final double MEDIAN = 50;
    private static final double P99 = 99;
    private static final double NS_PER_MS = 1e6;
    private static final String MS = "ms";
    /** The JIT needs a few thousand messages to compile the message path in client and server. */
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(10);

    private static final Duration OVERHEAD_MEASUREMENT_TIME = Duration.ofSeconds(3);

    private final String distribution;
    private final Duration duration;

    private PoissonQueueSelfTest(final String distribution, final Duration duration) {
        super(
                "poisson-" + distribution,
                "a server that spins 1 ms, " + distribution + ", under Poisson arrivals at 500/s",
                duration.plusSeconds(21));
        this.distribution = distribution;
        this.duration = duration;
    }

    /** Returns the self-test with constant service times, an M/D/1 queue. */
    static PoissonQueueSelfTest constant() {
        return new PoissonQueueSelfTest("constant", Duration.ofSeconds(10));
    }

    /** Returns the self-test with exponential service times, an M/M/1 queue. */
    static PoissonQueueSelfTest exponential() {
        return new PoissonQueueSelfTest("exponential", Duration.ofSeconds(60));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final String service = distribution + ":1ms";
        final long overheadNs = measureOverheadNs(runner);
        final Experiment experiment = experiment(service);
        final SelfTestForkResult fork =
                runner.run(name(), experiment, WARM_UP_TIME, duration).fork();
        final LindleyModel lindley = new LindleyModel(
                Arrivals.parse("poisson", RATE_PER_SECOND, SEED), ServiceTime.parse(service), MEASURED_PHASE);
        return evaluate(fork.latency(IterationMetrics.RESPONSE), lindley, fork.messageCount("scheduled"), overheadNs);
    }

    /**
     * Returns the mean response time by the Pollaczek-Khinchine formula: service time plus queueing delay. Exponential
     * service times double the queueing delay of constant ones.
     */
    double expectedMeanMs() {
        final double factor = isExponential() ? 1 : 0.5;
        return SERVICE_MS + factor * SERVICE_MS * UTILIZATION / (1 - UTILIZATION);
    }

    /**
     * Measures the transport's overhead: the median response time with the same schedule and no service time. The same
     * schedule is needed because caches are cold at this low rate.
     */
    private long measureOverheadNs(final SelfTestRunner runner) {
        final Experiment baseline = experiment("none");
        return runner.run(name() + "-idle", baseline, OVERHEAD_MEASUREMENT_TIME, OVERHEAD_MEASUREMENT_TIME)
                .fork()
                .latency(IterationMetrics.RESPONSE)
                .percentileNs(MEDIAN);
    }

    private static Experiment experiment(final String service) {
        return SelfTestExperiments.openLoop(RATE_PER_SECOND, "arrivals=poisson", "service=" + service, "seed=" + SEED);
    }

    private boolean isExponential() {
        return distribution.equals("exponential");
    }

    private List<SelfTestOutcome> evaluate(
            final LatencyDistribution responseTimes,
            final LindleyModel lindley,
            final long messageCount,
            final long overheadNs) {
        final LatencyDistribution lowerBound = lindley.replay(messageCount, 0);
        // The upper bound assumes that the transport's whole overhead occupies the server.
        final LatencyDistribution upperBound = lindley.replay(messageCount, overheadNs);
        final double meanMs = responseTimes.meanNs() / NS_PER_MS;
        final double p99Ms = responseTimes.percentileNs(P99) / NS_PER_MS;
        final String note = "over " + messageCount
                + " messages; median without service time " + overheadNs
                + " ns; the same messages by Lindley's recursion: mean "
                + Expectation.format(lowerBound.meanNs() / NS_PER_MS, MS) + ", p99 "
                + Expectation.format(lowerBound.percentileNs(P99) / NS_PER_MS, MS);
        final double minMeanMs = lowerBound.meanNs() / NS_PER_MS;
        final double maxMeanMs = upperBound.meanNs() / NS_PER_MS;
        final double minP99Ms = lowerBound.percentileNs(P99) / NS_PER_MS;
        final double maxP99Ms = upperBound.percentileNs(P99) / NS_PER_MS;
        final List<SelfTestOutcome> outcomes = new ArrayList<>();
        // The models know no transport, so its overhead may add as much as it does in the replay.
        outcomes.add(between(expectedMeanMs(), expectedMeanMs() + maxMeanMs - minMeanMs, MEAN_TOLERANCE_PERCENT)
                .withSensitivity(StallSensitivity.MEAN_LATENCY)
                .evaluate(name(), "mean response time, by model", meanMs, note));
        if (isExponential()) {
            // The response time of M/M/1 is itself exponential.
            final double expectedP99Ms = expectedMeanMs() * Math.log(100);
            outcomes.add(between(expectedP99Ms, expectedP99Ms + maxP99Ms - minP99Ms, P99_TOLERANCE_PERCENT)
                    .withSensitivity(StallSensitivity.TAIL)
                    .evaluate(name(), "p99 response time, by model", p99Ms, note));
        }
        outcomes.add(between(minMeanMs, maxMeanMs, REPLAY_TOLERANCE_PERCENT)
                .withSensitivity(StallSensitivity.MEAN_LATENCY)
                .evaluate(name(), "mean, by replay of each message", meanMs, note));
        outcomes.add(between(minP99Ms, maxP99Ms, REPLAY_TOLERANCE_PERCENT)
                .withSensitivity(StallSensitivity.TAIL)
                .evaluate(name(), "p99, by replay of each message", p99Ms, note));
        return outcomes;
    }

    private static Expectation between(final double minMs, final double maxMs, final double tolerancePercent) {
        return Expectation.betweenWithinPercent(minMs, maxMs, tolerancePercent, MS);
    }

    /**
     * The response times of a single-server FIFO queue (D. V. Lindley, The theory of queues with a single server,
     * 1952). A message departs at the later of its arrival and the previous departure, plus its service time.
     *
     * @param arrivals the intended send times.
     * @param service the service times.
     * @param phase the phase in which the schedule ran.
     */
    record LindleyModel(Arrivals arrivals, ServiceTime service, int phase) {
        /**
         * Returns the response times of the first messages of the schedule.
         *
         * @param overheadNs the time for which each message occupies the server in addition to its service time, in
         *     nanoseconds.
         */
        LatencyDistribution replay(final long messageCount, final long overheadNs) {
            final LatencyRecorder responseTimes = LatencyRecorder.withEpisodes();
            final SendSchedule schedule = arrivals.newSchedule();
            schedule.restart(phase);
            long departureNs = 0;
            for (long sequence = 0; sequence < messageCount; sequence++) {
                final long intendedNs = schedule.nextOffsetNs();
                departureNs = Math.max(intendedNs, departureNs) + service.serviceTimeNs(sequence) + overheadNs;
                responseTimes.record(departureNs - intendedNs);
            }
            return responseTimes.drain();
        }
    }
}
