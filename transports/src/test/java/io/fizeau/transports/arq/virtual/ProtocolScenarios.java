package io.fizeau.transports.arq.virtual;

import io.fizeau.transports.arq.ends.SegmentProbe;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.BlackoutWindow;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Scenarios that each check one protocol rule, by observing datagrams and counters. */
final class ProtocolScenarios {
    static final int SMALL_WINDOW = 3;
    private static final long STALL_NS = 500 * FixedSchedules.MS;
    private static final int MESSAGES = 60;
    private static final int MAX_RETRIES = 60;
    private static final int MAX_SPURIOUS = 10;
    private static final int CHECK_INTERVAL_STEPS = 10;
    private static final long RTT_NS = 2 * FixedSchedules.MS;
    private static final byte STOP_AND_WAIT = 2;
    private static final byte SELECTIVE = 4;

    private ProtocolScenarios() {}

    /** Runs all scenarios that need no mutant. */
    static void runAll(final ReliabilityProtocolFactory kind) {
        shouldBackOff(kind);
        shouldBackOffNaks(kind);
        shouldRespectCredit(kind);
        shouldRespectSendWindow(kind);
        shouldNotSampleRttBelowPathRtt(kind);
        shouldAdaptToRttIncrease(kind);
    }

    /** Checks that retries to an unresponsive peer back off. */
    static void shouldBackOff(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(kind, 1_000, FixedSchedules.MS));
        require(
                simulation.runUntil(
                        () -> simulation.isOpen() && simulation.server().received() > 50, FixedSchedules.SECOND),
                "not opened");
        simulation.link.cut(LinkDirection.TO_SERVER, true);
        simulation.link.cut(LinkDirection.TO_CLIENT, true);
        final DatagramRecorder recorder = new DatagramRecorder();
        simulation.runFor(20 * FixedSchedules.MS); // the window fills
        simulation.link.addObserver(recorder);
        simulation.runFor(FixedSchedules.IDLE_TIMEOUT_NS - 100 * FixedSchedules.MS);
        final long[] timesNs = retryTimesNs(recorder, LinkDirection.TO_SERVER);
        require(
                timesNs.length >= 3 && timesNs.length <= MAX_RETRIES,
                "retried to an unresponsive peer " + timesNs.length + " times");
        final long firstGapNs = timesNs[1] - timesNs[0];
        final long lastGapNs = timesNs[timesNs.length - 1] - timesNs[timesNs.length - 2];
        require(
                lastGapNs >= 3 * firstGapNs,
                "the first retry interval was " + firstGapNs + " ns and the last " + lastGapNs + " ns last");
    }

    /** Returns the start time of each burst of protocol datagrams. Bursts are at least one RTT apart. */
    private static long[] retryTimesNs(final DatagramRecorder recorder, final LinkDirection direction) {
        final List<Long> timesNs = new ArrayList<>();
        long latestNs = Long.MIN_VALUE;
        for (final DatagramRecorder.SentDatagram sent : recorder.inDirection(direction)) {
            if (sent.isProtocolDatagram()) {
                if (timesNs.isEmpty() || sent.timeNs() - latestNs >= RTT_NS) {
                    timesNs.add(sent.timeNs());
                }
                latestNs = sent.timeNs();
            }
        }
        return timesNs.stream().mapToLong(Long::longValue).toArray();
    }

    /** Checks that without loss no segment exceeds the receive window, however long the application stalls. */
    static void shouldRespectCredit(final ReliabilityProtocolFactory kind) {
        for (final int window : new int[] {2, 3, 4, 8}) {
            final ArqSimulation simulation = stalled(kind, window);
            require(simulation.runUntil(simulation::isDone, 60 * FixedSchedules.SECOND), "not finished after a stall");
            final long beyond = simulation.serverTools.arqCounters().outOfWindow;
            require(beyond == 0, beyond + " data datagrams exceeded the receive window");
        }
    }

    /** Checks that no segment is sent beyond the send window. */
    static void shouldRespectSendWindow(final ReliabilityProtocolFactory kind) {
        for (final int window : new int[] {2, 3, 4, 8}) {
            final long allowed = allowed(kind, window);
            final ArqSimulation simulation = stalled(kind, window);
            final int[] maxInFlight = {0};
            simulation.link.addObserver((nowNs, direction, buffer, offset, length) -> {
                if (direction == LinkDirection.TO_SERVER
                        && DatagramHeaderCodec.type(buffer, offset) == SegmentProbe.DATA) {
                    final int firstUnacked = SegmentProbe.firstUnacked(
                            Objects.requireNonNull(simulation.client.session().protocol()));
                    maxInFlight[0] =
                            Math.max(maxInFlight[0], SegmentProbe.sequence(kind, buffer, offset) - firstUnacked + 1);
                }
            });
            require(simulation.runUntil(simulation::isDone, 60 * FixedSchedules.SECOND), "not finished after a stall");
            require(
                    maxInFlight[0] > 0 && maxInFlight[0] <= allowed,
                    maxInFlight[0] + " segments were in flight with a window of " + allowed);
        }
    }

    /** Creates a simulation with a saturated client and three application stalls at the server. */
    private static ArqSimulation stalled(final ReliabilityProtocolFactory kind, final int window) {
        final Traffic up = new Traffic(
                3,
                MESSAGES,
                FixedSchedules.MAX_MESSAGE_BYTES,
                Integer.MAX_VALUE,
                0,
                false,
                Integer.MAX_VALUE,
                List.of(
                        new BlackoutWindow(0, STALL_NS),
                        new BlackoutWindow(STALL_NS + 10 * FixedSchedules.MS, STALL_NS),
                        new BlackoutWindow(2 * STALL_NS + 22 * FixedSchedules.MS, STALL_NS)),
                200_000);
        final SimulationSchedule schedule =
                FixedSchedules.of(kind, 0, 0).with(settings(kind, window)).with(up, FixedSchedules.traffic(4, 0, 0));
        return new ArqSimulation(schedule);
    }

    private static SessionSettings settings(final ReliabilityProtocolFactory kind, final int window) {
        return new SessionSettings(
                kind,
                FixedSchedules.MAX_MESSAGE_BYTES,
                kind.overheadBytes() + FixedSchedules.PAYLOAD_BYTES,
                window,
                false,
                false,
                FixedSchedules.CONNECT_TIMEOUT_NS,
                20 * FixedSchedules.IDLE_TIMEOUT_NS);
    }

    /** Checks that segments beyond the receive window are not acknowledged, and so are retransmitted later. */
    static void shouldNotAckBeyondReceiveWindow(
            final ReliabilityProtocolFactory kind, final ReliabilityProtocolFactory greedy) {
        final ArqSimulation conforming = stalled(kind, SMALL_WINDOW);
        final ArqSimulation simulation = new ArqSimulation(conforming.schedule.with(settings(greedy, SMALL_WINDOW)));
        simulation.restartServer(conforming.schedule.settings());
        require(simulation.runUntil(simulation::isDone, 60 * FixedSchedules.SECOND), "not finished with a greedy peer");
        require(simulation.serverTools.arqCounters().outOfWindow > 0, "the peer was not greedy");
    }

    private static long allowed(final ReliabilityProtocolFactory kind, final int window) {
        return switch (kind.protocolId()) {
            case STOP_AND_WAIT -> 1;
            default -> window;
        };
    }

    /** Checks that spurious retransmissions stop soon after the RTT increases. */
    static void shouldAdaptToRttIncrease(final ReliabilityProtocolFactory kind) {
        for (int ms = 6; ms <= 60; ms += 9) {
            final ArqSimulation simulation = new ArqSimulation(
                    FixedSchedules.of(kind, 40, 200 * FixedSchedules.MS).with(settings(kind, FixedSchedules.WINDOW)));
            simulation.runFor(1_100 * FixedSchedules.MS);
            simulation.link.changeImpairment(Impairment.parse("delay=" + ms + "ms"));
            require(
                    simulation.runUntil(simulation::isDone, 600 * FixedSchedules.SECOND),
                    "not finished over a longer path");
            final long duplicates = simulation.serverTools.arqCounters().duplicate;
            require(duplicates <= MAX_SPURIOUS, duplicates + " segments were retransmitted spuriously");
        }
    }

    /**
     * Checks the handling of retransmission ambiguity. No RTT sample may be below the path RTT, although the initial
     * RTO is far too short. A sample that includes a timeout would inflate the smoothed RTT.
     */
    static void shouldNotSampleRttBelowPathRtt(final ReliabilityProtocolFactory kind) {
        for (int seed = 1; seed <= 10; seed++) {
            final long delayMs = 10L + 3L * seed;
            final Impairment longer = Impairment.parse("loss=20%:seed=" + seed + ":delay=" + delayMs + "ms");
            final ArqSimulation simulation = new ArqSimulation(
                    FixedSchedules.of(kind, 40, 7 * FixedSchedules.MS).with(settings(kind, FixedSchedules.WINDOW)));
            final boolean[] isLonger = {false};
            simulation.link.addObserver((nowNs, direction, buffer, offset, length) -> {
                if (!isLonger[0] && DatagramHeaderCodec.type(buffer, offset) >= DatagramHeaderCodec.MIN_PROTOCOL_TYPE) {
                    isLonger[0] = true;
                    simulation.link.changeImpairment(longer);
                }
            });
            simulation.afterEachStep(() -> {
                if (simulation.steps() % CHECK_INTERVAL_STEPS == 0) {
                    checkSamples(kind, simulation, 2 * delayMs * FixedSchedules.MS);
                }
            });
            require(
                    simulation.runUntil(simulation::isDone, 600 * FixedSchedules.SECOND),
                    "not finished over a longer path");
        }
    }

    private static void checkSamples(
            final ReliabilityProtocolFactory kind, final ArqSimulation simulation, final long pathRttNs) {
        if (simulation.isOpen()) {
            // A sender's sample may include the wait for the ACK after a lost one. A NAK receiver has no such wait.
            final long maxNs = kind.protocolId() > SELECTIVE ? pathRttNs + pathRttNs / 8 : Long.MAX_VALUE;
            checkSamples(simulation.client, pathRttNs, maxNs);
            checkSamples(simulation.server(), pathRttNs, maxNs);
        }
    }

    private static void checkSamples(final VirtualUser user, final long pathRttNs, final long maxNs) {
        final ReliabilityProtocol protocol = user.session().protocol();
        if (protocol != null) {
            for (final String estimate : Footprint.textsOf(protocol, "RttEstimator")) {
                final long sampledNs = Long.parseLong(estimate.replaceAll(".*min (\\d+) ns", "$1"));
                require(
                        sampledNs == 0 || sampledNs >= pathRttNs,
                        "measured a round trip of " + sampledNs + " ns over a path of " + pathRttNs + " ns");
                final long smoothedNs = Long.parseLong(estimate.replaceAll(".*smoothed (\\d+) ns.*", "$1"));
                require(
                        sampledNs == 0 || smoothedNs <= maxNs,
                        "smoothed RTT of " + smoothedNs + " ns over a path of " + pathRttNs + " ns");
            }
        }
    }

    /** Checks that NAKs to an unresponsive peer back off. */
    static void shouldBackOffNaks(final ReliabilityProtocolFactory kind) {
        final SimulationSchedule schedule = FixedSchedules.of(kind, 100, FixedSchedules.MS);
        final ArqSimulation simulation =
                new ArqSimulation(schedule.with(schedule.toServer(), FixedSchedules.traffic(4, 0, 0))
                        .withImpairment(schedule.impairment()));
        require(
                simulation.runUntil(
                        () -> simulation.isOpen() && simulation.server().received() > 20, FixedSchedules.SECOND),
                "not opened");
        simulation.link.changeImpairment(Impairment.parse("delay=1ms:up.loss=50%"));
        simulation.runFor(8 * FixedSchedules.MS);
        simulation.link.cut(LinkDirection.TO_SERVER, true);
        simulation.runFor(2 * FixedSchedules.MS);
        final DatagramRecorder recorder = new DatagramRecorder();
        simulation.link.addObserver(recorder);
        simulation.runFor(FixedSchedules.IDLE_TIMEOUT_NS - 100 * FixedSchedules.MS);
        final long retries = retryTimesNs(recorder, LinkDirection.TO_CLIENT).length;
        require(retries <= MAX_RETRIES, "retried to an unresponsive peer " + retries + " times");
        require(retries > 2 || kind.protocolId() <= SELECTIVE, "no gap was detected");
    }

    private static void require(final boolean condition, final String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }
}
