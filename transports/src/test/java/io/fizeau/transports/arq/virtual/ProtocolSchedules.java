package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Invariants that each protocol must keep under every seeded schedule. The system property {@code fizeau.schedules}
 * sets the number of schedules of {@code -Pfull}, and {@code fizeau.schedule.seed} selects a single one.
 */
@Tag("ci")
abstract class ProtocolSchedules {
    private static final int SCHEDULES = 2_000;
    private static final int FULL_SCHEDULES = 10_000;
    private static final int TRACED_SCHEDULES = 200;
    private static final int FOOTPRINT_CHECK_INTERVAL = 20;

    private final ReliabilityProtocolFactory kind;

    ProtocolSchedules(final ReliabilityProtocolFactory kind) {
        this.kind = kind;
    }

    @Test
    void shouldKeepDeliveryGuaranteeUnderEverySchedule() {
        final Long fixedSeed = Long.getLong("fizeau.schedule.seed");
        if (fixedSeed != null) {
            run(fixedSeed, true);
        } else {
            runSchedules(0, SCHEDULES);
        }
    }

    @Test
    @Tag("release")
    void shouldKeepDeliveryGuaranteeUnderFurtherSchedules() {
        runSchedules(SCHEDULES, Integer.getInteger("fizeau.schedules", FULL_SCHEDULES));
    }

    private void runSchedules(final int from, final int to) {
        for (int i = from; i < to; i++) {
            run(SplitMix64.mix(i), i % FOOTPRINT_CHECK_INTERVAL == 0);
        }
    }

    final void run(final long seed, final boolean checksFootprint) {
        final SimulationSchedule schedule = SimulationSchedule.of(seed, kind);
        final ArqSimulation simulation = new ArqSimulation(schedule);
        try {
            new ScheduleRun(simulation, checksFootprint).run();
        } catch (final RuntimeException | AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + "; " + simulation + "\n" + schedule + "\nTo replay it: " + replay(seed), e);
        }
    }

    private String replay(final long seed) {
        return "./mvnw verify -DskipITs -pl transports -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest="
                + getClass().getSimpleName() + " -Dfizeau.schedule.seed=" + seed;
    }

    @Test
    void shouldBeDeterministicForSameSeed() {
        final Set<Long> hashes = new HashSet<>();
        long datagrams = 0;
        for (int i = 0; i < TRACED_SCHEDULES; i++) {
            final TraceHash once = trace(SplitMix64.mix(i));
            final TraceHash again = trace(SplitMix64.mix(i));
            assertThat(again.hash()).isEqualTo(once.hash());
            assertThat(again.datagrams()).isEqualTo(once.datagrams());
            hashes.add(once.hash());
            datagrams += once.datagrams();
        }
        assertThat(hashes).hasSize(TRACED_SCHEDULES);
        assertThat(datagrams).isGreaterThan(TRACED_SCHEDULES * 20L);
    }

    private TraceHash trace(final long seed) {
        final ArqSimulation simulation = new ArqSimulation(SimulationSchedule.of(seed, kind));
        final TraceHash hash = new TraceHash();
        simulation.link.addObserver(hash);
        new ScheduleRun(simulation, false).run();
        return hash;
    }
}
