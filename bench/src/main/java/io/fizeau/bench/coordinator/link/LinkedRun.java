package io.fizeau.bench.coordinator.link;

import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.bench.fork.fixture.TrialImpairment;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.LinkControl;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.LinkSpeed;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.ErrorHandler;

/**
 * The link of a run, in the run's own JVM, which has nothing to do while its forks measure. Each fork finds an impairment that begins
 * anew; its seed is mixed from the impairment's own and the round, so that the transports of a round meet the same schedule and no
 * luck of one schedule is a transport's. Used by one thread.
 */
public final class LinkedRun implements RunLink {
    private final LinkDemand demand;
    private final String name;
    private final Link link;
    private final LinkControl control;
    private final OptionalLong packetsPerSecond;
    private boolean isSetUp; // for the fork that runs

    /**
     * Takes a link over.
     *
     * @param demand what the rows ask for.
     * @param kind the link's kind.
     * @param link the link, open; now this object's, if nothing is thrown.
     * @param errors is told what goes wrong while forks ask for the link.
     * @throws TransportException if a row offers more messages than the link can carry here.
     */
    public LinkedRun(final LinkDemand demand, final LinkKind kind, final Link link, final ErrorHandler errors) {
        this.demand = demand;
        this.link = link;
        this.name = kind.name();
        // So that a congestion control that this kernel lacks is found before anything is measured.
        demand.rows().stream()
                .filter(demand::isLinked)
                .map(row -> route(demand.asked(row)))
                .distinct()
                .forEach(link::tcp);
        this.packetsPerSecond = LinkCapacity.check(
                kind, link, demand.rows().stream().filter(demand::isLinked).toList());
        this.control = LinkControl.serve(link, errors);
    }

    /**
     * The seed of a round.
     *
     * @param seed the impairment's own.
     * @param round from 0.
     * @return a seed that shares no pattern with those of other rounds; the first round has another one than {@code seed} too.
     */
    static long seedOf(final long seed, final int round) {
        return SplitMix64.mix(SplitMix64.mix(seed) + round);
    }

    @Override
    public List<String> jvmArguments(final Row row) {
        if (!demand.isLinked(row)) {
            return List.of();
        }
        return List.of("-D" + LinkControl.PROPERTY + '=' + control.path());
    }

    @Override
    public void before(final Row row, final int round) {
        final TrialImpairment asked = demand.asked(row);
        final Impairment impairment = asked.impairment();
        isSetUp = false;
        if (!demand.isLinked(row)) {
            return;
        }
        link.tcp(route(asked));
        link.apply(impairment.isNone() ? impairment : impairment.withSeed(seedOf(impairment.seed(), round)));
        isSetUp = true;
    }

    @Override
    public Map<String, String> after() {
        if (!isSetUp) {
            return Map.of();
        }
        isSetUp = false;
        final Map<String, String> notes = new LinkedHashMap<>();
        packetsPerSecond.ifPresent(speed -> notes.put("link.packetsPerSecond", Long.toString(speed)));
        try {
            notes.putAll(link.report().notes());
        } catch (final TransportException e) {
            // What was measured is kept, and marked.
            notes.put("link", name);
            notes.put("link.verdict", String.valueOf(e.getMessage()));
        }
        return notes;
    }

    private static TcpRoute route(final TrialImpairment asked) {
        return TcpRoute.of(
                asked.congestion().equals(WireProtocol.HOST) ? "" : asked.congestion(),
                asked.rtoFloor().orElse(Duration.ZERO),
                false);
    }

    @Override
    public void close() {
        control.close();
        link.close();
    }

    /** What a link that carries packets through this process can carry here, and that no row offers it more. Stateless. */
    static final class LinkCapacity {
        private static final Duration PROBE = Duration.ofMillis(900);
        private static final String RATE = "rate";
        private static final String MESSAGE_BYTES = "messageBytes";
        /** Of the 1500 bytes of a packet, with room for the headers of any transport. */
        private static final int PAYLOAD_BYTES = 1400;

        private LinkCapacity() {}

        /**
         * Measures it, if any row of the plan has a rate.
         *
         * @return packets a second; empty if nothing was measured.
         * @throws TransportException if a row offers more.
         */
        static OptionalLong check(final LinkKind kind, final Link link, final List<Row> rows) {
            final boolean isRateGiven =
                    rows.stream().anyMatch(row -> row.params().containsKey(RATE));
            if (!isRateGiven || !kind.isCarriedByProcess()) {
                return OptionalLong.empty();
            }
            final long packetsPerSecond = LinkSpeed.measure(link, PROBE).packetsPerSecond();
            rows.forEach(row -> check(kind.name(), packetsPerSecond, row));
            return OptionalLong.of(packetsPerSecond);
        }

        static void check(final String link, final long packetsPerSecond, final Row row) {
            final String rate = row.params().get(RATE);
            if (rate == null) {
                return;
            }
            final int bytes = Integer.parseInt(row.params().getOrDefault(MESSAGE_BYTES, "0"));
            // There and back; acknowledgements come on top, so that this is the least that it takes.
            final long packetsPerMessage = 2L * Math.max(1, (bytes + PAYLOAD_BYTES - 1) / PAYLOAD_BYTES);
            final double needed = Arrivals.parseRate(rate) * packetsPerMessage;
            if (needed > packetsPerSecond) {
                throw TransportException.badRequest(String.format(
                        Locale.ROOT,
                        "rate=%s with %d B needs %,.0f packets a second, and the link %s reaches %,d on this machine:"
                                + " offer at most %d messages a second with --rates",
                        rate,
                        bytes,
                        needed,
                        link,
                        packetsPerSecond,
                        packetsPerSecond / packetsPerMessage));
            }
        }
    }
}
