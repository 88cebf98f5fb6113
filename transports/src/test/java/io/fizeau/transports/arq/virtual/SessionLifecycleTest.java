package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the connection lifecycle at client and server in virtual time. */
class SessionLifecycleTest {
    private static final int MESSAGES = 1_000;

    static Stream<ReliabilityProtocolFactory> kinds() {
        return Protocols.all().stream();
    }

    private static ArqSimulation busy(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(kind, MESSAGES, FixedSchedules.MS));
        assertThat(simulation.runUntil(
                        () -> simulation.isOpen()
                                && simulation.client.received() > 50
                                && simulation.server().received() > 50,
                        FixedSchedules.SECOND))
                .isTrue();
        return simulation;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldDetectDeadServerWithinIdleTimeout(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = busy(kind);
        final int receivedBefore = simulation.server().received();
        simulation.killServer();
        checkLost(simulation, simulation.client);
        assertThat(simulation.server().received()).isEqualTo(receivedBefore);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldDetectDeadClientWithinIdleTimeout(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = busy(kind);
        simulation.killClient();
        checkLost(simulation, simulation.server());
        assertThat(simulation.endpoint.size()).isZero();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldCloseBothSidesOnPartition(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = busy(kind);
        simulation.link.cut(LinkDirection.TO_CLIENT, true);
        simulation.link.cut(LinkDirection.TO_SERVER, true);
        checkLost(simulation, simulation.client);
        simulation.runFor(2 * FixedSchedules.MS);
        assertThat(simulation.server().closeReason()).isEqualTo(CloseReason.PEER_LOST);
        assertThat(simulation.endpoint.size()).isZero();
    }

    private static void checkLost(final ArqSimulation simulation, final VirtualUser user) {
        final long diedNs = simulation.clock.nowNs;
        assertThat(simulation.runUntil(() -> user.closeReason() != null, 2 * FixedSchedules.IDLE_TIMEOUT_NS))
                .isTrue();
        assertThat(user.closeReason()).isEqualTo(CloseReason.PEER_LOST);
        assertThat(user.closedNs() - diedNs)
                .isBetween(
                        FixedSchedules.IDLE_TIMEOUT_NS - 2 * FixedSchedules.MS,
                        FixedSchedules.IDLE_TIMEOUT_NS + 2 * FixedSchedules.MS);
        final int received = user.received();
        assertThat(user.session().state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(user.session().send(new UnsafeBuffer(new byte[4]), 0, 4, simulation.clock.nowNs))
                .isEqualTo(SendStatus.CLOSED);
        assertThat(user.session().flush(simulation.clock.nowNs)).isEqualTo(SendStatus.CLOSED);
        simulation.runFor(FixedSchedules.SECOND);
        assertThat(user.received()).isEqualTo(received);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldKeepIdleConnectionAlive(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(kind, 0, 0));
        simulation.runFor(20 * FixedSchedules.IDLE_TIMEOUT_NS);
        assertThat(simulation.client.session().state()).isEqualTo(ConnectionState.OPEN);
        assertThat(simulation.server().session().state()).isEqualTo(ConnectionState.OPEN);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldEndTheOldConnectionWhenThePeerRestarts(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = busy(kind);
        simulation.restartServer(simulation.schedule.settings());
        final VirtualUser old = simulation.client;
        assertThat(simulation.runUntil(() -> old.closeReason() != null, FixedSchedules.IDLE_TIMEOUT_NS))
                .isTrue();
        assertThat(old.closeReason()).isEqualTo(CloseReason.PEER_LOST);
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(simulation.accepted()).isEmpty();
        assertThat(simulation.serverTools.dropCounters().unknown).isPositive();
        final int received = old.received();

        simulation.reconnect(); // while datagrams of the old connection are in flight
        assertThat(simulation.runUntil(simulation::isDone, 10 * FixedSchedules.SECOND))
                .isTrue();
        simulation.runFor(FixedSchedules.SECOND);

        assertThat(old.received()).isEqualTo(received);
        assertThat(simulation.server().received()).isEqualTo(MESSAGES);
        assertThat(simulation.client.received()).isEqualTo(MESSAGES);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldCountAndNotDeliverAReplayedConnection(final ReliabilityProtocolFactory kind) {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(kind, 50, FixedSchedules.MS));
        final DatagramRecorder old = new DatagramRecorder();
        simulation.link.addObserver(old);
        new ScheduleRun(simulation, false).run();
        final List<DatagramRecorder.SentDatagram> datagrams = List.copyOf(old.all());
        final long oldId = datagrams.get(0).connectionId();
        final long unknownAtClient = simulation.clientTools.dropCounters().unknown;
        final long countedAtServer = counted(simulation);

        simulation.reconnect();
        final DatagramRecorder responses = new DatagramRecorder();
        simulation.link.addObserver(responses);
        final int[] next = {0};
        simulation.afterEachStep(() -> {
            for (int i = 0; i < 5 && next[0] < datagrams.size() && simulation.isOpen(); i++) {
                final DatagramRecorder.SentDatagram sent = datagrams.get(next[0]++);
                simulation.inject(sent.direction(), simulation.link.client, sent.bytes());
            }
        });
        assertThat(simulation.runUntil(() -> simulation.isDone() && next[0] == datagrams.size(), FixedSchedules.SECOND))
                .isTrue();
        simulation.runFor(FixedSchedules.SECOND);

        // The users have verified each message. A connect without a cookie only elicits a challenge.
        assertThat(simulation.server().received()).isEqualTo(50);
        assertThat(simulation.client.received()).isEqualTo(50);
        assertThat(simulation.endpoint.size()).isEqualTo(1);
        final long toServer = datagrams.stream()
                .filter(sent -> sent.direction() == LinkDirection.TO_SERVER)
                .count();
        assertThat(counted(simulation) - countedAtServer).isEqualTo(toServer - 1);
        final long responseCount = responses.inDirection(LinkDirection.TO_CLIENT).stream()
                .filter(sent -> sent.connectionId() == oldId)
                .count();
        assertThat(simulation.clientTools.dropCounters().unknown - unknownAtClient)
                .isEqualTo(datagrams.size() - toServer + responseCount);
    }

    private static long counted(final ArqSimulation simulation) {
        return simulation.serverTools.dropCounters().unknown + simulation.serverTools.dropCounters().stale;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up.drops=0", // OPEN
                "up.drops=1", // OPEN with the cookie
                "down.drops=0", // CHALLENGE
                "down.drops=1", // ACCEPT
                "up.drops=0;2:down.drops=0;2",
                "down.drops=1;2;3",
                "up.drops=0;1;2;3"
            })
    void shouldConnectDespiteLossOfAnyHandshakeDatagram(final String drops) {
        for (final ReliabilityProtocolFactory kind : Protocols.reliable()) {
            final SimulationSchedule schedule = FixedSchedules.of(kind, 20, FixedSchedules.MS)
                    .withImpairment(Impairment.parse("delay=1ms:" + drops));
            new ScheduleRun(new ArqSimulation(schedule), false).run();
        }
    }

    @Test
    void shouldTimeOutWithoutListener() {
        final ArqSimulation simulation =
                new ArqSimulation(FixedSchedules.of(Protocols.all().get(0), 1, 0));
        simulation.killServer();
        assertThat(simulation.runUntil(
                        () -> simulation.client.closeReason() != null, 2 * FixedSchedules.CONNECT_TIMEOUT_NS))
                .isTrue();
        assertThat(simulation.client.closeReason()).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(simulation.clock.nowNs - simulation.schedule.startNs()).isEqualTo(FixedSchedules.CONNECT_TIMEOUT_NS);
    }

    @Test
    void shouldRejectMismatchedSettings() {
        final ReliabilityProtocolFactory kind = Protocols.all().get(0);
        final SessionSettings one = FixedSchedules.settings(kind);
        for (final SessionSettings other : List.of(
                new SessionSettings(kind, 61, one.maxDatagramBytes(), 16, false, false, 1, 1),
                new SessionSettings(kind, 60, one.maxDatagramBytes() + 1, 16, false, false, 1, 1),
                new SessionSettings(kind, 60, one.maxDatagramBytes(), 17, false, false, 1, 1))) {
            final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(kind, 1, 0));
            simulation.restartServer(other);
            assertThat(simulation.runUntil(
                            () -> simulation.client.closeReason() != null, FixedSchedules.CONNECT_TIMEOUT_NS))
                    .isTrue();
            assertThat(simulation.client.closeReason()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertThat(simulation.serverTools.dropCounters().refused).isEqualTo(1);
            assertThat(simulation.endpoint.size()).isZero();
        }
    }

    @Test
    void shouldIgnoreOtherProtocol() {
        final ArqSimulation simulation =
                new ArqSimulation(FixedSchedules.of(Protocols.all().get(0), 1, 0));
        simulation.restartServer(FixedSchedules.settings(Protocols.all().get(1)));
        assertThat(simulation.runUntil(
                        () -> simulation.client.closeReason() != null, 2 * FixedSchedules.CONNECT_TIMEOUT_NS))
                .isTrue();
        assertThat(simulation.client.closeReason()).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(simulation.serverTools.dropCounters().foreign).isPositive();
        assertThat(simulation.endpoint.size()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "delay=1ms, 2",
        "delay=1ms:duplicate=100%, 2",
        "delay=1ms:down.duplicate=100%, 2",
        "delay=40ms, 80",
        "delay=80ms, 100",
        "delay=80ms:duplicate=100%, 100", // the first connect is retransmitted before the response arrives
        "delay=80ms:up.drops=0, 100",
        "delay=80ms:up.drops=1, 100"
    })
    void shouldMeasureHandshakeRttOrUseTheDefault(final String link, final long expectedMs) {
        final Impairment impairment = Impairment.parse(link);
        final long[] initialNs = {Long.MAX_VALUE};
        final ReliabilityProtocolFactory kind =
                new InitialRttRecorder(Protocols.reliable().get(0), initialNs);
        new ScheduleRun(
                        new ArqSimulation(
                                FixedSchedules.of(kind, 5, FixedSchedules.MS).withImpairment(impairment)),
                        false)
                .run();
        // 100 ms is the default without a valid sample.
        assertThat(initialNs[0]).isEqualTo(expectedMs * FixedSchedules.MS);
    }

    /** Records the minimum initial RTT that a handshake measured. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record InitialRttRecorder(ReliabilityProtocolFactory kind, long[] minRttNs)
            implements ReliabilityProtocolFactory {
        @Override
        public byte protocolId() {
            return kind.protocolId();
        }

        @Override
        public int overheadBytes() {
            return kind.overheadBytes();
        }

        @Override
        public boolean supportsFragmentation() {
            return kind.supportsFragmentation();
        }

        @Override
        public ReliabilityProtocol create(final ProtocolEnvironment context) {
            minRttNs[0] = Math.min(minRttNs[0], context.settings().initialRttNs());
            return kind.create(context);
        }
    }
}
