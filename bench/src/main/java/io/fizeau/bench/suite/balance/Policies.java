package io.fizeau.bench.suite.balance;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.TransportSpec.SpecPart;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The policies of Fizeau, and the way to all. Stateless. */
public final class Policies {
    private Policies() {}

    /**
     * Makes the choosers of some clients.
     *
     * @param spec the name of a policy, perhaps with options: {@code two-choices}, {@code hedged?after=5ms}.
     * @param clients how many.
     * @param seed the same choices for the same seed.
     * @throws TransportException if the policy or an option is unknown; the message lists the known ones.
     */
    public static List<BalancingPolicy.Chooser> choosers(final String spec, final int clients, final long seed) {
        final SpecPart part = TransportSpec.parse(spec).transport();
        final List<BalancingPolicy> all = ServiceLoader.load(BalancingPolicy.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        final BalancingPolicy policy = all.stream()
                .filter(each -> each.name().equals(part.name()))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("policy=" + part.name() + " is none of "
                        + all.stream().map(BalancingPolicy::name).collect(Collectors.joining(", "))));
        final Settings settings = Settings.of(part.name(), policy.options(), part.options());
        return IntStream.range(0, clients)
                .mapToObj(client -> policy.newChooser(settings, SplitMix64.mix(seed + client)))
                .toList();
    }

    /** Any server, by the random numbers of one client. */
    private static class Random implements BalancingPolicy.Chooser {
        private long state;

        Random(final long seed) {
            this.state = seed;
        }

        @Override
        public int choose(final BalancingPolicy.Servers servers) {
            return any(servers);
        }

        /** {@return a number from 0 to below the bound} */
        final int below(final int bound) {
            return (int) (((SplitMix64.mix(state++) >>> 32) * bound) >>> 32);
        }

        /** {@return any server that is up} */
        final int any(final BalancingPolicy.Servers servers) {
            int server = below(servers.count());
            while (!servers.isUp(server)) {
                server = below(servers.count());
            }
            return server;
        }
    }

    /** A policy without options. */
    private abstract static class Plain implements BalancingPolicy {
        private final String name;
        private final LongFunction<Chooser> maker;

        Plain(final String name, final LongFunction<Chooser> maker) {
            this.name = name;
            this.maker = maker;
        }

        @Override
        public final String name() {
            return name;
        }

        @Override
        public final Chooser newChooser(final Settings settings, final long seed) {
            return maker.apply(seed);
        }
    }

    /** {@code random}: any server. */
    public static final class AnyServer extends Plain {
        /** Found by the service loader. */
        public AnyServer() {
            super("random", Random::new);
        }
    }

    /** {@code round-robin}: one after the other. */
    public static final class RoundRobin extends Plain {
        /** Found by the service loader. */
        public RoundRobin() {
            super("round-robin", seed -> new Random(seed) {
                private int next = -1;

                @Override
                public int choose(final Servers servers) {
                    // Clients that all begin with the first server would stay together.
                    next = next < 0 ? below(servers.count()) : next;
                    do {
                        next = next + 1 == servers.count() ? 0 : next + 1;
                    } while (!servers.isUp(next));
                    return next;
                }
            });
        }
    }

    /** {@code least-outstanding}: the server with the fewest open requests of this client; any of them if there are several. */
    public static final class LeastOutstanding extends Plain {
        /** Found by the service loader. */
        public LeastOutstanding() {
            super("least-outstanding", seed -> new Random(seed) {
                @Override
                public int choose(final Servers servers) {
                    final int count = servers.count();
                    int server = any(servers);
                    int best = server;
                    int fewest = servers.outstanding(server);
                    for (int i = 1; i < count; i++) {
                        server = server + 1 == count ? 0 : server + 1;
                        final int open = servers.outstanding(server);
                        if (open < fewest && servers.isUp(server)) {
                            best = server;
                            fewest = open;
                        }
                    }
                    return best;
                }
            });
        }
    }

    /** {@code two-choices}: the better one of two random servers; {@code two-choices?of=3} takes three. */
    public static final class TwoChoices implements BalancingPolicy {
        private static final Option<Integer> OF = Option.integer("of", 2, 2, 100, "how many servers are looked at");

        /** Found by the service loader. */
        public TwoChoices() {}

        @Override
        public String name() {
            return "two-choices";
        }

        @Override
        public List<Option<?>> options() {
            return List.of(OF);
        }

        @Override
        public Chooser newChooser(final Settings settings, final long seed) {
            final int[] looked = new int[settings.get(OF)];
            return new Random(seed) {
                @Override
                public int choose(final Servers servers) {
                    int best = -1;
                    final int most = Math.min(looked.length, up(servers));
                    for (int i = 0; i < most; i++) {
                        do {
                            looked[i] = any(servers);
                        } while (isAmong(looked, i));
                        if (best < 0 || servers.outstanding(looked[i]) < servers.outstanding(best)) {
                            best = looked[i];
                        }
                    }
                    return best;
                }
            };
        }

        private static int up(final Servers servers) {
            int up = 0;
            for (int i = 0; i < servers.count(); i++) {
                up += servers.isUp(i) ? 1 : 0;
            }
            return up;
        }

        private static boolean isAmong(final int[] looked, final int last) {
            for (int i = 0; i < last; i++) {
                if (looked[i] == looked[last]) {
                    return true;
                }
            }
            return false;
        }
    }

    /** {@code hedged}: any server, and another one if the answer takes longer than usual. */
    public static final class Hedged implements BalancingPolicy {
        private static final String USUAL = "p95";
        private static final Option<String> AFTER = Option.text(
                "after", USUAL, "the time without an answer, such as 5ms; p95 is what 95 % of the answers take");
        private static final Option<Duration> TIME =
                Option.duration("after", Duration.ofMillis(1), Duration.ZERO, Duration.ofSeconds(10), "a time");
        private static final Option<Integer> BUDGET =
                Option.integer("budget", 10, 0, 100, "the most copies, in per cent of the requests");

        /** Found by the service loader. */
        public Hedged() {}

        @Override
        public String name() {
            return "hedged";
        }

        @Override
        public List<Option<?>> options() {
            return List.of(AFTER, BUDGET);
        }

        @Override
        public Chooser newChooser(final Settings settings, final long seed) {
            final String after = settings.get(AFTER);
            return new Hedging(
                    seed, after.equals(USUAL) ? -1 : TIME.parse(after).toNanos(), settings.get(BUDGET));
        }
    }

    private static final class Hedging extends Random {
        private static final double BEYOND = 0.05;
        /** Of the estimate, for each answer. */
        private static final double STEP = 0.02;

        private static final int PERCENT = 100;

        private final long fixedNs;
        private final int budget;
        private double usualNs;
        private long requests;
        private long copies;

        Hedging(final long seed, final long fixedNs, final int budget) {
            super(seed);
            this.fixedNs = fixedNs;
            this.budget = budget;
        }

        @Override
        public long copyAfterNs() {
            requests++;
            if (fixedNs >= 0) {
                return fixedNs;
            }
            return usualNs == 0 ? NEVER : (long) usualNs;
        }

        @Override
        public boolean mayCopy() {
            if ((copies + 1) * PERCENT > requests * budget) {
                return false;
            }
            copies++;
            return true;
        }

        /** Rises with each answer that is later than the estimate, and falls so with the others that 5 % are later. */
        @Override
        public void onAnswer(final long tookNs) {
            usualNs =
                    usualNs == 0 ? tookNs : usualNs * (tookNs > usualNs ? 1 + STEP : 1 - STEP * BEYOND / (1 - BEYOND));
        }
    }

    /** {@code tied}: two servers at once; the one that begins with the request ends it at the other. */
    public static final class Tied extends Plain {
        /** Found by the service loader. */
        public Tied() {
            super("tied", seed -> new Random(seed) {
                @Override
                public long copyAfterNs() {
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
