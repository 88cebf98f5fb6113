package io.fizeau.studies.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.ThreadMXBean;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.results.suite.Metrics;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the policies against queueing theory in virtual time. Service times are exponential, and their mean is the
 * time unit.
 */
@Tag("ci")
class BalancingQueueingModelTest {
    private static final double SERVICE_NS = 1e6;

    /**
     * Ten servers. Random is M/M/1; the other expected values come from an independent simulator with 30 million
     * arrivals.
     */
    @ParameterizedTest
    @CsvSource({
        "random, 0.5, 1, 2.00",
        "random, 0.8, 1, 5.00",
        "random, 0.9, 1, 10.0",
        "two-choices, 0.5, 1, 1.29",
        "two-choices, 0.8, 1, 2.08",
        "two-choices, 0.9, 1, 2.98",
        "two-choices?of=3, 0.5, 1, 1.15",
        "two-choices?of=3, 0.8, 1, 1.73",
        "two-choices?of=3, 0.9, 1, 2.46",
        "two-choices, 0.9, 10, 4.42",
        "two-choices, 0.9, 100, 7.15"
    })
    void shouldMatchPredictedMeanLatency(final String policy, final double load, final int clients, final double mean) {
        final BalancingResult outcome = new Simulation(policy, 10, clients, 0).run(load, 2_000_000);

        assertThat(outcome.latencies().meanNs() / SERVICE_NS).isCloseTo(mean, Percentage.withPercentage(4));
        assertThat(outcome.expectedNs()).isCloseTo(outcome.latencies().meanNs(), Percentage.withPercentage(0.1));
    }

    /** Each client sends only five requests, from which it could not estimate a p95. */
    @Test
    void shouldHedgeOneInTwentyRequestsWithManyClients() {
        final BalancingResult outcome = new Simulation("hedged", 10, 10_000, 0).run(0.5, 50_000);

        assertThat((double) outcome.duplicates() / outcome.requests()).isCloseTo(0.05, within(0.01));
    }

    /** P(T > t) = S(t) S(t - d): with d = p95, p99 falls from 4.61 to 3.80 and p99.9 from 6.91 to 4.95. */
    @Test
    void shouldShortenTheTailByHedging() {
        final BalancingResult outcome = new Simulation("hedged?budget=100", 100, 1, 0).run(0.01, 300_000);

        assertThat(outcome.latencies().percentileNs(99) / SERVICE_NS).isCloseTo(3.80, within(0.15));
        assertThat(outcome.latencies().percentileNs(99.9) / SERVICE_NS).isCloseTo(4.95, within(0.25));
        assertThat((double) outcome.duplicates() / outcome.requests()).isCloseTo(0.05, within(0.005));
    }

    /** The mean is that of an independent simulator. If the losing copy stayed queued, it would be more than twice as high. */
    @Test
    void shouldCancelTheLosingCopyOfAHedgedRequest() {
        final BalancingResult outcome = new Simulation("hedged", 10, 1, 0).run(0.9, 2_000_000);

        assertThat(outcome.latencies().meanNs() / SERVICE_NS).isCloseTo(8.4, Percentage.withPercentage(5));
        assertThat(outcome.expectedNs()).isNaN();
    }

    @ParameterizedTest
    @CsvSource({
        "random, 0.9, 1, false",
        "random, 0.5, 3, true",
        "round-robin, 0.4, 3, true",
        "least-outstanding, 0.5, 3, false"
    })
    void shouldFindOneOverloadedServer(
            final String policy, final double load, final int slowdown, final boolean isSaturated) {
        final Simulation simulation = new Simulation(policy, 10, 1, 0);
        simulation.firstSlowdown = slowdown;

        assertThat(simulation.run(load, 50_000).standingQueueFraction() > Metrics.MAX_STANDING_QUEUE)
                .isEqualTo(isSaturated);
    }

    @ParameterizedTest
    @CsvSource({"10, 0.3", "10, 0.8", "1, 0.7", "100, 0.8"})
    void shouldPlanIterationsWithoutBiasAndWithTheStatedError(final int servers, final double load) {
        // With a service time of 1 s, the seconds are service times.
        final long serviceTimes = QueueTimes.of(new LoadBalancingSettings(
                        "random", servers, ServerFault.NONE, 1, 0, ServiceTime.parse("exponential:1s"), load, 32, 0))
                .iteration()
                .toSeconds();
        final Simulation simulation = new Simulation("random", servers, 1, 0);
        final double[] errors = new double[100];
        for (int i = 0; i < errors.length; i++) {
            simulation.balancer.recordFrom(
                    (long) (simulation.nowNs + QueueTimes.LEAD_IN_FRACTION * serviceTimes * SERVICE_NS));
            errors[i] = simulation
                                    .run(load, (int) (serviceTimes * load * servers))
                                    .latencies()
                                    .meanNs()
                            * (1 - load)
                            / SERVICE_NS
                    - 1;
        }

        assertThat(DoubleStream.of(errors).average().orElseThrow()).isCloseTo(0, within(0.025));
        assertThat(Math.sqrt(DoubleStream.of(errors)
                        .map(error -> error * error)
                        .average()
                        .orElseThrow()))
                .isLessThan(0.08);
    }

    /** A hit ratio of 50% reduces the load from 0.9 to 0.45, and the mean from 10 to 0.91. */
    @Test
    void shouldReduceQueueingWithCache() {
        final Simulation simulation = new Simulation("random", 10, 1, 0);
        simulation.hitRatio = 0.5;

        assertThat(simulation.run(0.9, 500_000).latencies().meanNs() / SERVICE_NS)
                .isCloseTo(0.91, Percentage.withPercentage(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"random", "round-robin", "least-outstanding", "two-choices", "hedged", "tied"})
    void shouldAllocateNothing(final String policy) {
        final Simulation simulation = new Simulation(policy, 10, 1, 0);
        simulation.run(0.8, 50_000);
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        simulation.offer(0.8, 50_000);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50_000);
    }

    @Test
    void shouldNeedLongerIfThePolicyPrefersAServer() {
        final LoadBalancingSettings settings = new LoadBalancingSettings(
                "random", 2, ServerFault.NONE, 1, 0, ServiceTime.parse("exponential:1ms"), 0.5, 32, 0);

        assertThat(QueueTimes.of(settings, List.of(5_100L, 4_900L))).isEqualTo(QueueTimes.of(settings));
        assertThat(QueueTimes.of(settings, List.of(9_500L, 500L)).iteration())
                .isGreaterThan(QueueTimes.of(settings).iteration().multipliedBy(50));
    }

    @Test
    void shouldServeTiedRequestOnce() {
        final BalancingResult tied = new Simulation("tied", 10, 1, 0).run(0.8, 200_000);

        // Equivalent to joining the shorter of two queues, measured by remaining work instead of queue length.
        assertThat(tied.latencies().meanNs() / SERVICE_NS).isBetween(1.5, 2.08);
        assertThat(tied.workNs() / SERVICE_NS / tied.requests()).isCloseTo(1, within(0.05));
    }

    /** Stale counts cause herding on the server that had the shortest queue. */
    @Test
    void shouldSufferFromStaleCounts() {
        final double fresh = new Simulation("least-outstanding", 10, 1, 0)
                .run(0.8, 200_000)
                .latencies()
                .meanNs();
        final double stale = new Simulation("least-outstanding", 10, 1, (long) (10 * SERVICE_NS))
                .run(0.8, 200_000)
                .latencies()
                .meanNs();
        final double random =
                new Simulation("random", 10, 1, 0).run(0.8, 200_000).latencies().meanNs();

        assertThat(fresh).isLessThan(random / 3);
        assertThat(stale).isGreaterThan(random);
    }

    @Test
    void shouldRerouteRequestsOfKilledServer() {
        final Simulation simulation = new Simulation("round-robin", 3, 1, 0);
        simulation.kill(1, 1_000);
        final BalancingResult outcome = simulation.run(0.9, 10_000);

        assertThat(outcome.latencies().count()).isEqualTo(10_000);
        assertThat(outcome.rerouted()).isPositive();
        assertThat(outcome.lost()).isZero();

        simulation.kill(0, 1_000);
        simulation.kill(2, 2_000);
        final BalancingResult afterAllKilled = simulation.run(0.1, 10_000);
        assertThat(afterAllKilled.latencies().count() + afterAllKilled.lost()).isEqualTo(10_000);
        assertThat(afterAllKilled.lost()).isPositive();
    }

    @Test
    void shouldListPoliciesForUnknownName() {
        assertThatThrownBy(() -> BalancingPolicies.newSelectors("best", 1, 1))
                .hasMessageContaining("random, round-robin, least-outstanding, two-choices, hedged, tied");
    }

    /** Clients and servers on a virtual clock. */
    private static final class Simulation implements RequestDispatcher, ServerQueueListener {
        private static final double STEP_NS = SERVICE_NS / 50; // granularity of duplicate sends

        private final SplittableRandom random = new SplittableRandom(5);
        private final ServerQueue[] servers;
        private final int clients;
        private final LoadBalancer balancer;
        private final int[] killedAfter;
        private double nowNs = 1;
        private double hitRatio;
        private int firstSlowdown = 1;

        Simulation(final String policy, final int servers, final int clients, final long maxStalenessNs) {
            this.servers = new ServerQueue[servers];
            this.killedAfter = new int[servers];
            for (int i = 0; i < servers; i++) {
                this.servers[i] = new ServerQueue(this);
            }
            this.clients = clients;
            this.balancer =
                    new LoadBalancer(BalancingPolicies.newSelectors(policy, clients, 7), servers, maxStalenessNs, this);
        }

        void kill(final int server, final int afterRequests) {
            killedAfter[server] = afterRequests;
        }

        BalancingResult run(final double load, final int requests) {
            offer(load, requests);
            while (balancer.hasOutstandingRequests()) {
                advance(nowNs + SERVICE_NS);
            }
            return balancer.drainResults((long) (100 * SERVICE_NS));
        }

        void offer(final double load, final int requests) {
            double intendedNs = nowNs;
            for (int i = 1; i <= requests; i++) {
                intendedNs += exponential() / load / servers.length;
                advance(intendedNs);
                for (int server = 0; server < servers.length; server++) {
                    if (killedAfter[server] == i) {
                        servers[server].clear();
                        balancer.onDown(server, (long) intendedNs);
                    }
                }
                if (hitRatio > 0 && random.nextDouble() < hitRatio) {
                    balancer.recordCacheHit((long) intendedNs, (long) intendedNs);
                    continue;
                }
                final int client = random.nextInt(clients);
                balancer.sendRequest(
                        client, (long) intendedNs, (long) exponential(), (long) exponential(), (long) intendedNs);
            }
        }

        private double exponential() {
            return -Math.log(1 - random.nextDouble()) * SERVICE_NS;
        }

        private void advance(final double untilNs) {
            while (nowNs < untilNs) {
                nowNs = Math.min(untilNs, nowNs + STEP_NS);
                for (final ServerQueue server : servers) {
                    server.advance((long) nowNs);
                }
                balancer.sendExpiredDuplicates((long) nowNs);
            }
        }

        @Override
        public void send(final int server, final long attemptId, final boolean isTied, final long serviceNs) {
            servers[server].add(attemptId, isTied, server == 0 ? firstSlowdown * serviceNs : serviceNs, (long) nowNs);
        }

        @Override
        public void cancel(final int server, final long attemptId) {
            if (servers[server].cancel(attemptId)) {
                balancer.onCancelled(attemptId);
            }
        }

        @Override
        public void onStarted(final long attemptId) {
            balancer.cancelOther(attemptId);
        }

        @Override
        public void onCompleted(final long attemptId, final long completionNs) {
            balancer.onResponse(attemptId, completionNs);
        }
    }
}
