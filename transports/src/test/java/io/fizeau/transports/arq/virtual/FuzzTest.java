package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects forged datagrams into client and server at random times. The system property {@code fizeau.schedule.seed}
 * selects a single seed, and {@code fizeau.fuzz.runs} sets the number of runs.
 */
@Tag("ci")
class FuzzTest {
    private static final int DEFAULT_RUNS = 500;
    private static final long RUN_NS = 20_000_000_000L;
    private static final int MAX_FORGED = 400;

    static Stream<ReliabilityProtocolFactory> kinds() {
        return Protocols.all().stream();
    }

    private static void forEachSeed(
            final ReliabilityProtocolFactory kind, final String test, final Consumer<SimulationSchedule> run) {
        final Long fixedSeed = Long.getLong("fizeau.schedule.seed");
        final int runs = fixedSeed == null ? Integer.getInteger("fizeau.fuzz.runs", DEFAULT_RUNS) : 1;
        for (int i = 0; i < runs; i++) {
            final long seed = fixedSeed == null ? SplitMix64.mix(~i) : fixedSeed;
            final SimulationSchedule schedule = SimulationSchedule.of(seed, kind);
            try {
                run.accept(schedule);
            } catch (final RuntimeException | AssertionError e) {
                throw new AssertionError(
                        e + "\n" + schedule + "\nTo replay it: ./mvnw verify -DskipITs -pl transports -am"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -Dtest=FuzzTest#" + test
                                + " -Dfizeau.schedule.seed=" + seed,
                        e);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldCountAndIgnoreBrokenDatagrams(final ReliabilityProtocolFactory kind) {
        forEachSeed(kind, "shouldCountAndIgnoreBrokenDatagrams", schedule -> {
            final ArqSimulation simulation = new ArqSimulation(schedule);
            final ScheduleRun run = new ScheduleRun(simulation, false);
            final SeededRandom random = new SeededRandom(schedule.seed() ^ 11);
            final DatagramForger forger = attachForger(simulation, kind, random);
            simulation.afterEachStep(() -> {
                if (random.isOneIn(2)) {
                    final LinkDirection direction = direction(random);
                    simulation.inject(direction, simulation.link.client, forger.corrupt());
                    run.countInvalid(direction);
                }
            });
            run.run();
        });
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldSurviveForgedDatagramsWithAGoodChecksum(final ReliabilityProtocolFactory kind) {
        final long[] malformed = {0};
        final long[] closed = {0};
        final long[] measured = {0};
        forEachSeed(kind, "shouldSurviveForgedDatagramsWithAGoodChecksum", schedule -> {
            final ArqSimulation simulation = new ArqSimulation(schedule, ExpectedDelivery.ARBITRARY);
            final SeededRandom random = new SeededRandom(schedule.seed() ^ 12);
            final DatagramForger forger = attachForger(simulation, kind, random);
            final int oneIn = random.nextIntBetween(1, 200);
            final int[] remaining = {MAX_FORGED};
            simulation.afterEachStep(() -> {
                if (remaining[0] > 0 && random.isOneIn(oneIn)) {
                    remaining[0]--;
                    simulation.inject(direction(random), simulation.link.client, forger.withValidChecksum());
                }
            });
            simulation.runUntil(simulation::isOpen, RUN_NS);
            final long before = footprint(simulation);
            simulation.runUntil(() -> isClosed(simulation), RUN_NS);
            final long maxFootprint = before
                    + 2L
                            * schedule.settings().maxMessageBytes()
                            * (ExpectedDelivery.of(kind).isReliable()
                                    ? 1
                                    : schedule.settings().windowDatagrams());
            if (before > 0) {
                measured[0]++;
                assertThat(footprint(simulation)).isLessThanOrEqualTo(maxFootprint);
            }
            assertThat(simulation.endpoint.size()).isLessThanOrEqualTo(1);
            malformed[0] +=
                    simulation.clientTools.dropCounters().malformed + simulation.serverTools.dropCounters().malformed;
            closed[0] += isClosed(simulation) ? 1 : 0;
        });
        if (Long.getLong("fizeau.schedule.seed") == null) {
            assertThat(malformed[0]).isPositive();
            assertThat(closed[0]).isPositive();
            assertThat(measured[0]).isPositive();
        }
    }

    private static boolean isClosed(final ArqSimulation simulation) {
        return simulation.client.session().state() == ConnectionState.CLOSED && simulation.endpoint.size() == 0;
    }

    private static long footprint(final ArqSimulation simulation) {
        final ReliabilityProtocol one = simulation.client.session().protocol();
        final ReliabilityProtocol other = simulation.accepted().isEmpty()
                ? null
                : simulation.accepted().get(0).session().protocol();
        return one == null || other == null ? 0 : Footprint.of(one) + Footprint.of(other);
    }

    private static LinkDirection direction(final SeededRandom random) {
        return random.isOneIn(2) ? LinkDirection.TO_SERVER : LinkDirection.TO_CLIENT;
    }

    private static DatagramForger attachForger(
            final ArqSimulation simulation, final ReliabilityProtocolFactory kind, final SeededRandom random) {
        final DatagramForger forger = new DatagramForger(kind.protocolId(), random);
        simulation.link.addObserver((nowNs, direction, buffer, offset, length) -> {
            if (random.isOneIn(3)) {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                forger.addToCorpus(bytes);
            }
        });
        return forger;
    }
}
