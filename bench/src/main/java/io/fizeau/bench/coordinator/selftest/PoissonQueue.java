package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.selftest.ForkSeries.ForkResults.ForkFigures;
import io.fizeau.bench.coordinator.selftest.ForkSeries.Measuring;
import io.fizeau.bench.coordinator.selftest.Outcome.Expectation;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.fork.fixture.OpenLoopTrial;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.fork.load.Arrivals.Schedule;
import io.fizeau.bench.fork.load.OpenLoop;
import io.fizeau.bench.fork.load.PhaseReport;
import io.fizeau.bench.jmh.LatencyFigures;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.latency.LatencyDistribution;
import io.fizeau.core.latency.LatencyRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A server that spins for 1 ms in the mean, under Poisson arrivals at 500/s, so that it is busy for half of the time. What theory
 * says of the mean of all such runs, and what Lindley's recursion says of just these messages, whose arrivals and services follow
 * from a seed.
 *
 * <p>How long: simulated over 150 seeds, the mean of M/D/1 over 5 000 messages strays by 1.6 % (one standard deviation), that of M/M/1
 * over 30 000 by 1.8 %, its p99 by 3.8 %. So the tolerances of theory are about three, and two and a half, deviations.
 */
final class PoissonQueue extends SelfTest {
    private static final double RATE_PER_SECOND = 500;
    private static final double SERVICE_MS = 1;
    private static final double BUSY = RATE_PER_SECOND * SERVICE_MS / 1e3;
    private static final long SEED = 42;
    /** One is the pass that checks bytes, two the warm-up. */
    private static final int MEASURED_PHASE = 3;

    private static final double MEAN_PERCENT = 5;
    private static final double P99_PERCENT = 10;
    /** What other programs may take from the server: a hundredth of its time, four times over by queueing, and the histogram's step. */
    private static final double REPLAY_PERCENT = 3;

    private static final double MEDIAN = 50;
    private static final double P99 = 99;
    private static final double NS_PER_MS = 1e6;
    private static final String MS = "ms";
    /** Some thousand messages, for so many it takes until the JVMs at both ends have compiled what a message runs through. */
    private static final Duration WARMUP = Duration.ofSeconds(10);

    private static final Duration IDLE_TIME = Duration.ofSeconds(3);

    private final String kind;
    private final Duration time;

    private PoissonQueue(final String kind, final Duration time) {
        super(
                "poisson-" + kind,
                "a server that spins 1 ms, " + kind + ", under Poisson arrivals at 500/s",
                time.plusSeconds(21));
        this.kind = kind;
        this.time = time;
    }

    /** M/D/1. */
    static PoissonQueue constant() {
        return new PoissonQueue("constant", Duration.ofSeconds(10));
    }

    /** M/M/1. */
    static PoissonQueue exponential() {
        return new PoissonQueue("exponential", Duration.ofSeconds(60));
    }

    @Override
    public List<Outcome> run(final SelfTestRunner runner) {
        final String service = kind + ":1ms";
        final long ownNs = ownNs(runner);
        final Row row = row(service);
        final ForkFigures fork =
                runner.run(ForkSeries.once(name(), row, WARMUP, time)).first(row);
        final Lindley lindley = new Lindley(
                Arrivals.parse("poisson", RATE_PER_SECOND, SEED), ServiceTime.parse(service), MEASURED_PHASE);
        return judge(fork.responseLowerBound(), lindley, fork.ledger("due"), ownNs);
    }

    /**
     * Pollaczek and Khinchine's mean response: the service, and the wait for what is left of others'. An exponential service waits
     * twice as long as a constant one.
     */
    double expectedMeanMs() {
        final double factor = isExponential() ? 1 : 0.5;
        return SERVICE_MS + factor * SERVICE_MS * BUSY / (1 - BUSY);
    }

    /** What a message takes under the same schedule at a server that has nothing to do: at so low a rate caches are cold. */
    private long ownNs(final SelfTestRunner runner) {
        final Row idle = row("none");
        return runner.run(ForkSeries.once(name() + "-idle", idle, IDLE_TIME, IDLE_TIME))
                .first(idle)
                .latency(LatencyFigures.RESPONSE)
                .percentileNs(MEDIAN);
    }

    private static Row row(final String service) {
        return ForkSeries.open("rate=500", "arrivals=poisson", "service=" + service, "seed=" + SEED);
    }

    private boolean isExponential() {
        return kind.equals("exponential");
    }

    private List<Outcome> judge(
            final LatencyDistribution response, final Lindley lindley, final long messages, final long ownNs) {
        final LatencyDistribution least = lindley.replay(messages, 0);
        // Whatever part of the transport's own time the server is busy with: it is no more than all of it.
        final LatencyDistribution most = lindley.replay(messages, ownNs);
        final double meanMs = response.meanNs() / NS_PER_MS;
        final double p99Ms = response.percentileNs(P99) / NS_PER_MS;
        final String note = "stall-corrected (lower bound), of " + messages
                + " messages; without service half of them take up to " + ownNs
                + " ns; the same messages by Lindley's recursion: mean "
                + Expectation.text(least.meanNs() / NS_PER_MS, MS) + ", p99 "
                + Expectation.text(least.percentileNs(P99) / NS_PER_MS, MS);
        final List<Outcome> outcomes = new ArrayList<>();
        outcomes.add(Expectation.withinPercent(expectedMeanMs(), MEAN_PERCENT, MS)
                .judge(name(), "mean response, by theory", meanMs, note));
        if (isExponential()) {
            // The response time of M/M/1 is itself exponential.
            outcomes.add(Expectation.withinPercent(expectedMeanMs() * Math.log(100), P99_PERCENT, MS)
                    .judge(name(), "p99 of response, by theory", p99Ms, note));
        }
        outcomes.add(Expectation.betweenWithPercent(
                        least.meanNs() / NS_PER_MS, most.meanNs() / NS_PER_MS, REPLAY_PERCENT, MS)
                .judge(name(), "mean, by replay of each message", meanMs, note));
        outcomes.add(Expectation.betweenWithPercent(
                        least.percentileNs(P99) / NS_PER_MS, most.percentileNs(P99) / NS_PER_MS, REPLAY_PERCENT, MS)
                .judge(name(), "p99, by replay of each message", p99Ms, note));
        return outcomes;
    }

    /**
     * What each message's response time must be at a server that works on one after the other, from when it falls due and how long it
     * is worked on (D. V. Lindley, The theory of queues with a single server, 1952): it is done at the later of when it fell due and
     * when the one before it was done, plus its service.
     *
     * @param arrivals when messages fall due.
     * @param service how long each is worked on.
     * @param phase the phase in which the schedule was run.
     */
    record Lindley(Arrivals arrivals, ServiceTime service, int phase) {
        /**
         * The response times.
         *
         * @param messages how many.
         * @param beside how much longer than its service each message holds the server, in nanoseconds.
         * @return their distribution.
         */
        LatencyDistribution replay(final long messages, final long beside) {
            final LatencyRecorder response = LatencyRecorder.withEpisodes();
            final Schedule due = arrivals.newSchedule();
            due.restart(phase);
            long freeNs = 0;
            for (long sequence = 0; sequence < messages; sequence++) {
                final long dueNs = due.nextOffsetNs();
                freeNs = Math.max(dueNs, freeNs) + service.ofMessageNs(sequence) + beside;
                response.record(freeNs - dueNs);
            }
            return response.take();
        }
    }

    /**
     * Little's law: with a fixed number of messages under way, the rate times the mean latency is that number, whatever the
     * distributions are. The rate is a count over a time, the latency a histogram's mean; they share nothing but the clock.
     *
     * <p>The server works for 100 us on each message, so that what the client needs to send the next one is small beside it. Done in this
     * JVM, over both ends of a trial.
     */
    static final class LittlesLaw extends SelfTest {
        private static final int[] WINDOWS = {1, 2, 4, 8, 16, 32, 64};
        private static final String SERVICE = "exponential:100us";
        private static final double TOLERANCE_PERCENT = 2;
        private static final long WARMUP_NS = Duration.ofMillis(500).toNanos();
        private static final long TIME_NS = Duration.ofMillis(1_500).toNanos();
        private static final double NS_PER_SECOND = 1e9;

        LittlesLaw() {
            super("window", "Little's law for windows of 1 to 64 messages, in this JVM", Duration.ofSeconds(13));
        }

        @Override
        public List<Outcome> run(final SelfTestRunner runner) {
            return runner.here(this::measure);
        }

        private List<Outcome> measure() {
            final List<Outcome> outcomes = new ArrayList<>();
            final OpenLoopTrial trial = OpenLoopTrial.parse("10k", "constant", 1, "auto", "1s", 1);
            try (BenchmarkFixture ends = Measuring.ends(SERVICE);
                    OpenLoop loop = ends.connectOpenLoop(trial)) {
                run(loop, 1, WARMUP_NS);
                for (final int window : WINDOWS) {
                    outcomes.add(judge(window, run(loop, window, TIME_NS)));
                }
            }
            return outcomes;
        }

        private Outcome judge(final int window, final PhaseReport report) {
            final double ratePerSecond = report.counts().accepted() * NS_PER_SECOND / report.tookNs();
            final double meanNs = report.response().meanNs();
            return Expectation.withinPercent(window, TOLERANCE_PERCENT, "")
                    .judge(
                            name(),
                            "rate * mean, " + window + " under way",
                            ratePerSecond * meanNs / NS_PER_SECOND,
                            "rate " + Expectation.text(ratePerSecond, "/s") + ", mean "
                                    + Expectation.text(meanNs, "ns"));
        }

        private static PhaseReport run(final OpenLoop loop, final int window, final long timeNs) {
            loop.begin(Check.SEQUENCE);
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < timeNs) {
                loop.sendWithin(window);
            }
            return loop.end();
        }
    }
}
