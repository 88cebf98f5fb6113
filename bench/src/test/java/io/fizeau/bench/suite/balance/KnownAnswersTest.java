package io.fizeau.bench.suite.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.SplittableRandom;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Policies in virtual time, against queueing theory. Times are in service times, which are exponential. */
class KnownAnswersTest {
    private static final double SERVICE_NS = 1e6;

    /** Ten servers. Random is M/M/1; the others were simulated by somebody else's program with 30 million arrivals. */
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
    void shouldTakeTheMeanTimeThatTheorySays(
            final String policy, final double load, final int clients, final double mean) {
        final Outcome outcome = new Simulation(policy, 10, clients, 0).run(load, 2_000_000);

        assertThat(outcome.latencies().meanNs() / SERVICE_NS).isCloseTo(mean, Percentage.withPercentage(4));
        assertThat(outcome.expectedNs()).isCloseTo(outcome.latencies().meanNs(), Percentage.withPercentage(0.1));
    }

    /** P(T > t) = S(t) S(t - d): with d = p95, p99 falls from 4.61 to 3.80 and p99.9 from 6.91 to 4.95. */
    @Test
    void shouldShortenTheTailByHedging() {
        final Outcome outcome = new Simulation("hedged?budget=100", 100, 1, 0).run(0.01, 300_000);

        assertThat(outcome.latencies().percentileNs(99) / SERVICE_NS).isCloseTo(3.80, within(0.15));
        assertThat(outcome.latencies().percentileNs(99.9) / SERVICE_NS).isCloseTo(4.95, within(0.25));
        assertThat((double) outcome.copies() / outcome.requests()).isCloseTo(0.05, within(0.005));
    }

    /** Two M/M/1 queues with twice the load each, of which the faster one counts: it pays below a load of 1/3. */
    @ParameterizedTest
    @CsvSource({"0.2, 0.83", "0.4, 2.50"})
    void shouldSendEverythingTwice(final double load, final double mean) {
        final Outcome outcome = new Simulation("hedged?after=0ns&budget=100", 50, 1, 0).run(load, 500_000);

        assertThat(outcome.latencies().meanNs() / SERVICE_NS).isCloseTo(mean, Percentage.withPercentage(5));
        assertThat(outcome.copies()).isEqualTo(outcome.requests());
    }

    /** At a load of 0.9, half of the requests leave queues of 0.45: the mean falls from 10 to 0.91. */
    @Test
    void shouldShortenTheQueuesByACache() {
        final Simulation simulation = new Simulation("random", 10, 1, 0);
        simulation.cachedShare = 0.5;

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
    void shouldWorkOnceOnATiedRequest() {
        final Outcome tied = new Simulation("tied", 10, 1, 0).run(0.8, 200_000);

        // As if each request joined the shorter one of two queues, by the work in them and not by the number of
        // requests.
        assertThat(tied.latencies().meanNs() / SERVICE_NS).isBetween(1.5, 2.08);
        assertThat(tied.workNs() / SERVICE_NS / tied.requests()).isCloseTo(1, within(0.05));
    }

    /** All clients run to the server that was the shortest some time ago. */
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
    void shouldAnswerElsewhereWhatADeadServerHad() {
        final Simulation simulation = new Simulation("round-robin", 3, 1, 0);
        simulation.kill(1, 1_000);
        final Outcome outcome = simulation.run(0.9, 10_000);

        assertThat(outcome.latencies().count()).isEqualTo(10_000);
        assertThat(outcome.moved()).isPositive();
        assertThat(outcome.lost()).isZero();

        simulation.kill(0, 1_000);
        simulation.kill(2, 2_000);
        final Outcome without = simulation.run(0.1, 10_000);
        assertThat(without.latencies().count() + without.lost()).isEqualTo(10_000);
        assertThat(without.lost()).isPositive();
    }

    @Test
    void shouldNameThePolicies() {
        assertThatThrownBy(() -> Policies.choosers("best", 1, 1))
                .hasMessageContaining("random, round-robin, least-outstanding, two-choices, hedged, tied");
    }

    /** Clients and servers on a clock of their own. */
    private static final class Simulation implements Balancer.Carrier, ServerQueue.Events {
        private static final double STEP_NS = SERVICE_NS / 50; // at which late copies leave

        private final SplittableRandom random = new SplittableRandom(5);
        private final ServerQueue[] servers;
        private final int clients;
        private final Balancer balancer;
        private final int[] killedAfter;
        private double nowNs = 1;
        private double cachedShare;

        Simulation(final String policy, final int servers, final int clients, final long staleNs) {
            this.servers = new ServerQueue[servers];
            this.killedAfter = new int[servers];
            for (int i = 0; i < servers; i++) {
                this.servers[i] = new ServerQueue(this);
            }
            this.clients = clients;
            this.balancer = new Balancer(Policies.choosers(policy, clients, 7), servers, staleNs, this);
        }

        void kill(final int server, final int afterRequests) {
            killedAfter[server] = afterRequests;
        }

        Outcome run(final double load, final int requests) {
            offer(load, requests);
            while (balancer.isAnyOpen()) {
                advance(nowNs + SERVICE_NS);
            }
            return balancer.take();
        }

        void offer(final double load, final int requests) {
            double dueNs = nowNs;
            for (int i = 1; i <= requests; i++) {
                dueNs += exponential() / load / servers.length;
                advance(dueNs);
                for (int server = 0; server < servers.length; server++) {
                    if (killedAfter[server] == i) {
                        servers[server].clear();
                        balancer.onDown(server, (long) dueNs);
                    }
                }
                if (cachedShare > 0 && random.nextDouble() < cachedShare) {
                    balancer.answerHere((long) dueNs, (long) dueNs);
                    continue;
                }
                final int client = random.nextInt(clients);
                balancer.request(client, (long) dueNs, (long) exponential(), (long) exponential(), (long) dueNs);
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
                balancer.copyLate((long) nowNs);
            }
        }

        @Override
        public void send(final int server, final long copy, final boolean isTied, final long serviceNs) {
            servers[server].add(copy, isTied, serviceNs, (long) nowNs);
        }

        @Override
        public void cancel(final int server, final long copy) {
            if (servers[server].cancel(copy)) {
                balancer.onCancelled(copy);
            }
        }

        @Override
        public void onBegun(final long copy) {
            balancer.onBegun(copy);
        }

        @Override
        public void onDone(final long copy, final long doneNs) {
            balancer.onAnswer(copy, doneNs);
        }
    }
}
