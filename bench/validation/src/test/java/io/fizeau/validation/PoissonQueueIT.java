package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.metric;
import static io.fizeau.validation.KnownAnswerRun.percentileNs;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.SendSchedule;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.results.run.ForkResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A check with an M/D/1 or M/M/1 queue at a utilization of 50%. It compares the response times with Lindley's recursion over
 * the same seeded arrival and service times, which has no sampling error. The service times dwarf a host's usual stalls, and
 * the server spins until a deadline, so a stall during the service does not even lengthen it.
 */
class PoissonQueueIT extends KnownAnswers {
    private static final int RATE_PER_SECOND = 10;
    private static final String SERVICE_TIME = "50ms";
    private static final long SEED = 42;
    /** Phase 1 is the payload verification pass, and phase 2 the warm-up. */
    private static final int MEASURED_PHASE = 3;

    /**
     * Allows for other processes taking 1% of the server's time, amplified fourfold by queueing, and for the
     * histogram's resolution.
     */
    private static final double REPLAY_TOLERANCE_PERCENT = 3;

    private static final double P90 = 90;
    private static final double NS_PER_MS = 1e6;
    private static final String MS = "ms";
    private static final Duration WARM_UP_TIME = Duration.ofSeconds(2);
    private static final Duration TIME = Duration.ofSeconds(30);

    private static final Duration OVERHEAD_MEASUREMENT_TIME = Duration.ofSeconds(3);

    @ParameterizedTest
    @ValueSource(strings = {"constant", "exponential"})
    void shouldAgreeWithLindleysRecursion(final String distribution) throws Exception {
        verify(() -> measure(distribution + ':' + SERVICE_TIME));
    }

    private List<KnownAnswerOutcome> measure(final String service) throws Exception {
        final long overheadNs = measureOverheadNs();
        final ForkResult fork = runFork(service, WARM_UP_TIME, TIME);
        final LindleyModel lindley = new LindleyModel(
                Arrivals.parse("poisson", RATE_PER_SECOND, SEED), ServiceTime.parse(service), MEASURED_PHASE);
        return evaluate(fork, lindley, Math.round(metric(fork, "messages:scheduled")), overheadNs);
    }

    /**
     * Measures the transport's overhead: the median response time with the same schedule and no service time. The same
     * schedule is needed because caches are cold at this low rate.
     */
    private long measureOverheadNs() throws Exception {
        return Math.round(
                percentileNs(runFork("none", OVERHEAD_MEASUREMENT_TIME, OVERHEAD_MEASUREMENT_TIME), "response", 50));
    }

    private ForkResult runFork(final String service, final Duration warmUpTime, final Duration time) throws Exception {
        final String params = " -p arrivals=poisson -p service=" + service + " -p seed=" + SEED;
        return runOnce(openLoop(TCP, RATE_PER_SECOND), times(warmUpTime, time) + params)
                .onlyFork();
    }

    private static List<KnownAnswerOutcome> evaluate(
            final ForkResult fork, final LindleyModel lindley, final long messageCount, final long overheadNs) {
        final LatencyDistribution lowerBound = lindley.replay(messageCount, 0);
        // The upper bound assumes that the transport's whole overhead occupies the server.
        final LatencyDistribution upperBound = lindley.replay(messageCount, overheadNs);
        final String note = "over " + messageCount + " messages; median without service time " + overheadNs + " ns";
        return List.of(
                between(lowerBound.meanNs(), upperBound.meanNs())
                        .evaluate("mean, by Lindley's recursion", metric(fork, "response") / NS_PER_MS, note),
                between((double) lowerBound.percentileNs(P90), (double) upperBound.percentileNs(P90))
                        .evaluate("p90, by Lindley's recursion", percentileNs(fork, "response", 90) / NS_PER_MS, note));
    }

    private static Expectation between(final double minNs, final double maxNs) {
        return Expectation.betweenWithinPercent(minNs / NS_PER_MS, maxNs / NS_PER_MS, REPLAY_TOLERANCE_PERCENT, MS)
                .withSensitivity(StallSensitivity.PROPORTIONAL);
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
