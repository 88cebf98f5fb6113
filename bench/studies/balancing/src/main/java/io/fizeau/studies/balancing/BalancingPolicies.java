package io.fizeau.studies.balancing;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The built-in load balancing policies, and the lookup of all installed ones. Stateless. */
public final class BalancingPolicies {
    private BalancingPolicies() {}

    /**
     * Returns the selector of each client.
     *
     * @param spec the policy name with any options, such as {@code two-choices} or {@code hedged?after=5ms}.
     * @param clientCount the number of clients.
     * @param seed the seed for random choices.
     * @throws TransportException if the policy or an option is unknown; the message lists the known ones.
     */
    public static List<ServerSelector> newSelectors(final String spec, final int clientCount, final long seed) {
        final SpecPart part = TransportSpec.parse(spec).transport();
        final List<BalancingPolicy> policies = ServiceLoader.load(BalancingPolicy.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        final BalancingPolicy policy = policies.stream()
                .filter(candidate -> candidate.name().equals(part.name()))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("policy=" + part.name() + " must be one of "
                        + policies.stream().map(BalancingPolicy::name).collect(Collectors.joining(", "))));
        final Settings settings = Settings.of(part.name(), policy.options(), part.options());
        final ServerSelector first = policy.newSelector(settings, SplitMix64.mix(seed));
        return IntStream.range(0, clientCount)
                .mapToObj(client -> client == 0 || first.isShareable()
                        ? first
                        : policy.newSelector(settings, SplitMix64.mix(seed + client)))
                .toList();
    }

    /** Selects a server uniformly at random, using a per-client generator. */
    private static class RandomSelector implements ServerSelector {
        private long state;

        RandomSelector(final long seed) {
            this.state = seed;
        }

        @Override
        public int select(final ServerView servers) {
            return randomServer(servers);
        }

        /** Returns a random number in [0, bound). */
        final int nextInt(final int bound) {
            return (int) (((SplitMix64.mix(state++) >>> 32) * bound) >>> 32);
        }

        /** Returns a random server that is up. */
        final int randomServer(final ServerView servers) {
            int server = nextInt(servers.count());
            while (!servers.isUp(server)) {
                server = nextInt(servers.count());
            }
            return server;
        }
    }

    /** A policy without options. */
    private abstract static class SimplePolicy implements BalancingPolicy {
        private final String name;
        private final LongFunction<ServerSelector> factory;

        SimplePolicy(final String name, final LongFunction<ServerSelector> factory) {
            this.name = name;
            this.factory = factory;
        }

        @Override
        public final String name() {
            return name;
        }

        @Override
        public final ServerSelector newSelector(final Settings settings, final long seed) {
            return factory.apply(seed);
        }
    }

    /** The {@code random} policy: selects a server uniformly at random. */
    public static final class RandomPolicy extends SimplePolicy {
        /** Creates the policy; called by the service loader. */
        public RandomPolicy() {
            super("random", RandomSelector::new);
        }
    }

    /** The {@code round-robin} policy: selects the servers in cyclic order. */
    public static final class RoundRobinPolicy extends SimplePolicy {
        /** Creates the policy; called by the service loader. */
        public RoundRobinPolicy() {
            super("round-robin", seed -> new RandomSelector(seed) {
                private int nextServer = -1;

                @Override
                public int select(final ServerView servers) {
                    // Start at a random server, or all clients would move in lockstep.
                    nextServer = nextServer < 0 ? nextInt(servers.count()) : nextServer;
                    do {
                        nextServer = nextServer + 1 == servers.count() ? 0 : nextServer + 1;
                    } while (!servers.isUp(nextServer));
                    return nextServer;
                }
            });
        }
    }

    /**
     * The {@code least-outstanding} policy: selects the server with the fewest outstanding requests from this client.
     * The scan starts at a random server to break ties.
     */
    public static final class LeastOutstandingPolicy extends SimplePolicy {
        /** Creates the policy; called by the service loader. */
        public LeastOutstandingPolicy() {
            super("least-outstanding", seed -> new RandomSelector(seed) {
                @Override
                public boolean avoidsBusyServers() {
                    return true;
                }

                @Override
                public int select(final ServerView servers) {
                    final int count = servers.count();
                    int server = randomServer(servers);
                    int bestServer = server;
                    int minOutstanding = servers.outstanding(server);
                    for (int i = 1; i < count; i++) {
                        server = server + 1 == count ? 0 : server + 1;
                        final int outstanding = servers.outstanding(server);
                        if (outstanding < minOutstanding && servers.isUp(server)) {
                            bestServer = server;
                            minOutstanding = outstanding;
                        }
                    }
                    return bestServer;
                }
            });
        }
    }

    /**
     * The {@code two-choices} policy (power of two choices): selects the less loaded of two random servers.
     * {@code two-choices?of=3} samples three.
     */
    public static final class TwoChoicesPolicy implements BalancingPolicy {
        private static final Option<Integer> SAMPLE_SIZE_OPTION =
                Option.integer("of", 2, 2, 100, "the number of servers sampled");

        /** Creates the policy; called by the service loader. */
        public TwoChoicesPolicy() {}

        @Override
        public String name() {
            return "two-choices";
        }

        @Override
        public List<Option<?>> options() {
            return List.of(SAMPLE_SIZE_OPTION);
        }

        @Override
        public ServerSelector newSelector(final Settings settings, final long seed) {
            final int[] candidates = new int[settings.get(SAMPLE_SIZE_OPTION)];
            return new RandomSelector(seed) {
                @Override
                public boolean avoidsBusyServers() {
                    return true;
                }

                @Override
                public int select(final ServerView servers) {
                    int bestServer = -1;
                    final int sampleSize = Math.min(candidates.length, countUp(servers));
                    for (int i = 0; i < sampleSize; i++) {
                        do {
                            candidates[i] = randomServer(servers);
                        } while (isDuplicate(candidates, i));
                        if (bestServer < 0 || servers.outstanding(candidates[i]) < servers.outstanding(bestServer)) {
                            bestServer = candidates[i];
                        }
                    }
                    return bestServer;
                }
            };
        }

        private static int countUp(final ServerView servers) {
            int upCount = 0;
            for (int i = 0; i < servers.count(); i++) {
                upCount += servers.isUp(i) ? 1 : 0;
            }
            return upCount;
        }

        private static boolean isDuplicate(final int[] candidates, final int index) {
            for (int i = 0; i < index; i++) {
                if (candidates[i] == candidates[index]) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * The {@code hedged} policy: selects a random server, and sends a duplicate to a second server if the response is
     * late. The first response cancels the other copy, unless its service has begun.
     */
    public static final class HedgedPolicy implements BalancingPolicy {
        private static final String ADAPTIVE_DELAY = "p95";
        private static final Option<String> DELAY_OPTION = Option.text(
                "after",
                ADAPTIVE_DELAY,
                "the delay before a duplicate is sent, such as 5ms; p95 tracks the p95 latency");
        private static final Option<Duration> DELAY_PARSER =
                Option.duration("after", Duration.ofMillis(1), Duration.ZERO, Duration.ofSeconds(10), "a fixed delay");
        private static final Option<Integer> BUDGET_OPTION =
                Option.integer("budget", 10, 0, 100, "the maximum number of duplicates, as a percentage of requests");

        /** Creates the policy; called by the service loader. */
        public HedgedPolicy() {}

        @Override
        public String name() {
            return "hedged";
        }

        @Override
        public List<Option<?>> options() {
            return List.of(DELAY_OPTION, BUDGET_OPTION);
        }

        @Override
        public ServerSelector newSelector(final Settings settings, final long seed) {
            final String delay = settings.get(DELAY_OPTION);
            return new HedgingSelector(
                    seed,
                    delay.equals(ADAPTIVE_DELAY)
                            ? -1
                            : DELAY_PARSER.parse(delay).toNanos(),
                    settings.get(BUDGET_OPTION));
        }
    }

    private static final class HedgingSelector extends RandomSelector {
        private static final double TAIL_FRACTION = 0.05;
        /** The relative change of the estimate per response. */
        private static final double RELATIVE_STEP = 0.02;

        private static final int PERCENT = 100;

        private final long fixedDelayNs;
        private final int budgetPercent;
        private double p95EstimateNs;
        private long requestCount;
        private long duplicateCount;

        HedgingSelector(final long seed, final long fixedDelayNs, final int budgetPercent) {
            super(seed);
            this.fixedDelayNs = fixedDelayNs;
            this.budgetPercent = budgetPercent;
        }

        @Override
        public boolean isShareable() {
            return true;
        }

        @Override
        public long duplicateDelayNs() {
            requestCount++;
            if (fixedDelayNs >= 0) {
                return fixedDelayNs;
            }
            return p95EstimateNs == 0 ? NEVER : (long) p95EstimateNs;
        }

        @Override
        public boolean tryAcquireDuplicate() {
            if ((duplicateCount + 1) * PERCENT > requestCount * budgetPercent) {
                return false;
            }
            duplicateCount++;
            return true;
        }

        /**
         * Updates the p95 estimate by stochastic approximation. The steps up and down balance when 5% of responses
         * exceed it.
         */
        @Override
        public void onResponse(final long latencyNs) {
            p95EstimateNs = p95EstimateNs == 0
                    ? latencyNs
                    : p95EstimateNs
                            * (latencyNs > p95EstimateNs
                                    ? 1 + RELATIVE_STEP
                                    : 1 - RELATIVE_STEP * TAIL_FRACTION / (1 - TAIL_FRACTION));
        }
    }

    /**
     * The {@code tied} policy: sends each request to two servers at once. When one server starts the request, it is
     * cancelled at the other server.
     */
    public static final class TiedPolicy extends SimplePolicy {
        /** Creates the policy; called by the service loader. */
        public TiedPolicy() {
            super("tied", seed -> new RandomSelector(seed) {
                @Override
                public boolean avoidsBusyServers() {
                    return true;
                }

                @Override
                public boolean isShareable() {
                    return true;
                }

                @Override
                public long duplicateDelayNs() {
                    return 0;
                }

                @Override
                public boolean isTied() {
                    return true;
                }
            });
        }
    }
}
