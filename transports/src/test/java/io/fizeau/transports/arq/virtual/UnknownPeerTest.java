package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SessionResources.DatagramDropCounters;
import io.fizeau.transports.datagram.session.SessionSettings;
import io.fizeau.transports.link.impair.LinkDirection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the server neither amplifies traffic from unknown peers nor keeps state for them. */
class UnknownPeerTest {
    private static final ReliabilityProtocolFactory KIND = GoBackN.withDefaults();
    private static final int COOKIE_OFFSET = DatagramHeaderCodec.HEADER_BYTES + 16;
    private static final int CHALLENGE_BYTES = DatagramHeaderCodec.HEADER_BYTES + 32;
    private static final int FORGED_DATAGRAMS = 200_000;

    /** Captures and drops the connect datagram that carries the cookie. */
    private static DatagramRecorder.SentDatagram openWithCookie(final ArqSimulation simulation) {
        final DatagramRecorder recorder = new DatagramRecorder();
        simulation.link.addObserver(recorder);
        simulation.link.addObserver((nowNs, direction, buffer, offset, length) -> {
            if (recorder.inDirection(LinkDirection.TO_SERVER).size() == 2) {
                simulation.link.cut(LinkDirection.TO_SERVER, true);
            }
        });
        assertThat(simulation.runUntil(
                        () -> recorder.inDirection(LinkDirection.TO_SERVER).size() == 2, FixedSchedules.SECOND))
                .isTrue();
        simulation.killClient();
        return recorder.inDirection(LinkDirection.TO_SERVER).get(1);
    }

    private static InetSocketAddress unknownAddress(final int number) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1_000 + number);
    }

    @Test
    void shouldNeverSendMoreToASpoofedSourceThanItSent() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 2_000, FixedSchedules.MS));
        final DatagramRecorder recorder = new DatagramRecorder();
        simulation.link.addObserver(recorder);
        assertThat(simulation.runUntil(
                        () -> simulation.isOpen() && simulation.server().received() > 20, FixedSchedules.SECOND))
                .isTrue();
        final SeededRandom random = new SeededRandom(99);
        final DatagramForger forger = new DatagramForger(KIND.protocolId(), random);
        recorder.all().forEach(sent -> forger.addToCorpus(sent.bytes()));
        final Map<InetSocketAddress, Long> sentBytes = new HashMap<>();
        long challenges = 0;
        for (int i = 0; i < FORGED_DATAGRAMS; i++) {
            final InetSocketAddress from = unknownAddress(random.nextInt(50));
            final byte[] datagram = forger.any();
            final long before = simulation.link.bytesToOtherAddresses.getOrDefault(from, 0L);
            simulation.inject(LinkDirection.TO_SERVER, from, datagram);
            sentBytes.merge(from, (long) datagram.length, Long::sum);
            final long responseBytes = simulation.link.bytesToOtherAddresses.getOrDefault(from, 0L);
            assertThat(responseBytes).isLessThanOrEqualTo(sentBytes.get(from));
            challenges += responseBytes - before == CHALLENGE_BYTES ? 1 : 0;
        }
        assertThat(simulation.link.bytesToOtherAddresses).hasSize(50);
        assertThat(simulation.endpoint.size()).isEqualTo(1);
        assertThat(simulation.accepted()).hasSize(1);
        assertThat(simulation.server().session().state()).isEqualTo(ConnectionState.OPEN);
        final DatagramDropCounters counters = simulation.serverTools.dropCounters();
        assertThat(counters.values().values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .as("each datagram is counted once, unless it is a valid connect that elicits a challenge")
                .isEqualTo(FORGED_DATAGRAMS - challenges + counters.stale);
        assertThat(counters.wrongAddress).isPositive();
        assertThat(counters.forged).isPositive();
        assertThat(counters.truncated).isPositive();
        assertThat(counters.foreign).isPositive();
        assertThat(counters.corrupt).isPositive();
        assertThat(counters.unknown).isPositive();
    }

    @Test
    void shouldNotAmplifyAnySingleDatagram() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final DatagramRecorder.SentDatagram open = openWithCookie(simulation);
        final SeededRandom random = new SeededRandom(5);
        final DatagramForger forger = new DatagramForger(KIND.protocolId(), random);
        forger.addToCorpus(open.bytes());
        for (int i = 0; i < 50_000; i++) {
            final InetSocketAddress from = unknownAddress(i);
            final byte[] datagram = forger.any();
            simulation.inject(LinkDirection.TO_SERVER, from, datagram);
            assertThat(simulation.link.bytesToOtherAddresses.getOrDefault(from, 0L))
                    .isLessThanOrEqualTo(datagram.length);
            assertThat(simulation.link.datagramsToOtherAddresses.getOrDefault(from, 0L))
                    .isLessThanOrEqualTo(1);
        }
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(simulation.accepted()).isEmpty();
    }

    @Test
    void shouldKeepNoStateUntilCookieIsReturned() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final DatagramRecorder.SentDatagram open = openWithCookie(simulation);
        assertThat(simulation.endpoint.size()).isZero();
        final long before = Footprint.of(simulation.endpoint);
        final byte[] first = open.bytes().clone();
        for (int at = 0; at < 32; at++) {
            first[COOKIE_OFFSET + at] = 0;
        }
        for (int i = 0; i < 10_000; i++) {
            DatagramForger.putConnectionId(first, i);
            DatagramForger.fixChecksum(first);
            simulation.inject(LinkDirection.TO_SERVER, unknownAddress(i), first);
        }
        assertThat(simulation.link.datagramsToOtherAddresses).hasSize(10_000);
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(Footprint.of(simulation.endpoint)).isEqualTo(before);
    }

    @Test
    void shouldAcceptValidCookie() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final byte[] open = openWithCookie(simulation).bytes();
        simulation.runFor(SessionSettings.COOKIE_LIFETIME_NS - 3 * FixedSchedules.MS);
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, open);
        assertThat(simulation.endpoint.size()).isEqualTo(1);
    }

    @Test
    void shouldCountAStaleCookieAndGiveANewOne() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final DatagramRecorder recorder = new DatagramRecorder();
        simulation.link.addObserver(recorder);
        final byte[] open = openWithCookie(simulation).bytes();
        simulation.runFor(SessionSettings.COOKIE_LIFETIME_NS);
        final int before = recorder.inDirection(LinkDirection.TO_CLIENT).size();
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, open);
        assertThat(simulation.serverTools.dropCounters().stale).isEqualTo(1);
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(recorder.inDirection(LinkDirection.TO_CLIENT)).hasSize(before + 1);
        assertThat(recorder.inDirection(LinkDirection.TO_CLIENT).get(before).type())
                .isEqualTo(DatagramHeaderCodec.CHALLENGE);
    }

    @Test
    void shouldCountACookieOfAnotherAddressOrConnectionAsForged() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final byte[] open = openWithCookie(simulation).bytes();
        simulation.inject(LinkDirection.TO_SERVER, unknownAddress(1), open);
        assertThat(simulation.serverTools.dropCounters().forged).isEqualTo(1);
        final byte[] other = open.clone();
        DatagramForger.putConnectionId(other, 77);
        DatagramForger.fixChecksum(other);
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, other);
        assertThat(simulation.serverTools.dropCounters().forged).isEqualTo(2);
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(simulation.link.bytesToOtherAddresses).isEmpty();
    }

    @Test
    void shouldCountEveryAlteredCookieAsForged() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final byte[] open = openWithCookie(simulation).bytes();
        final int bits = 8 * (16 + 32); // the connection parameters and the cookie
        for (int bit = 0; bit < bits; bit++) {
            final byte[] altered = open.clone();
            altered[DatagramHeaderCodec.HEADER_BYTES + bit / 8] ^= (byte) (1 << (bit % 8));
            DatagramForger.fixChecksum(altered);
            simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, altered);
        }
        assertThat(simulation.serverTools.dropCounters().forged).isEqualTo(bits);
        assertThat(simulation.endpoint.size()).isZero();
    }

    @Test
    void shouldNotAcceptCookieTwice() {
        final ArqSimulation simulation = new ArqSimulation(FixedSchedules.of(KIND, 1, 0));
        final byte[] open = openWithCookie(simulation).bytes();
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, open);
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, open);
        assertThat(simulation.endpoint.size()).isEqualTo(1);
        assertThat(simulation.accepted()).hasSize(1);
        simulation.server().session().close();
        simulation.endpoint.remove(simulation.server().session(), simulation.clock.nowNs);
        simulation.inject(LinkDirection.TO_SERVER, simulation.link.client, open);
        assertThat(simulation.endpoint.size()).isZero();
        assertThat(simulation.serverTools.dropCounters().unknown).isEqualTo(1);
    }
}
