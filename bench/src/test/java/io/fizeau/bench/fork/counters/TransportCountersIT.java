package io.fizeau.bench.fork.counters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.counters.CounterSet;
import io.fizeau.bench.common.counters.HostTraffic;
import io.fizeau.bench.common.counters.SocketTable;
import io.fizeau.bench.server.FakeServerHost;
import io.fizeau.bench.server.ServerHost;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.transport.WireProtocol;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Combines this host's real counters with those of a fake server's host. It sends no packet. */
class TransportCountersIT {
    /** An address for documentation (RFC 5737), which no host has. */
    private static final String ELSEWHERE = "203.0.113.77:9000";

    /** Exceeds whatever else happens on this host during a test. */
    private static final long MANY = 1_000_000_000;

    @BeforeEach
    void requireLinux() {
        assumeTrue(HostPlatform.isLinux(), "needs Linux");
    }

    @Test
    void shouldPreferTheSocketsToTheKernelsCountOfAllTraffic() {
        assumeTrue(SocketTable.read().reason().isEmpty(), "needs ss: install iproute2");

        ProtocolCounts counts = count(WireProtocol.TCP, ELSEWHERE, host(socket(1, 3), socket(1, 53)));

        assertThat(counts.retransmissions()).isEqualTo(50);
        assertThat(counts.tcp().timeouts()).isEqualTo(50);
        assertThat(counts.tcp().unreadBytes()).isEqualTo(4096);
    }

    @Test
    void shouldUseTheKernelsCountIfAConnectionHasClosed() {
        assertThat(count(WireProtocol.TCP, ELSEWHERE, host(socket(1, 3), socket(2, 53)))
                        .retransmissions())
                .isGreaterThanOrEqualTo(MANY);
    }

    @Test
    void shouldAddTheDropsOfTheServersReceiveBuffers() {
        assertThat(count(WireProtocol.UDP, ELSEWHERE, host("", "")).socketDrops())
                .isGreaterThanOrEqualTo(MANY);
    }

    @Test
    void shouldCountASharedNamespaceOnce() {
        assertThat(count(WireProtocol.TCP, "127.0.0.1:9000", host("", "")).retransmissions())
                .isLessThan(MANY);
        assertThat(count(WireProtocol.UDP, "127.0.0.1:9000", host("", "")).socketDrops())
                .isLessThan(MANY);
    }

    @Test
    void shouldNotReportZeroForAnExternalServer() {
        ProtocolCounts counts = count(WireProtocol.TCP, ELSEWHERE, Optional.empty());

        assertThat(List.of(counts.retransmissions(), counts.tcp().timeouts(), counts.spuriousRetransmissions()))
                .doesNotContain(0.0);
        assertThat(counts.wireBytes()).isNaN();
    }

    private static String socket(int clientPort, int retransmissions) {
        return "ESTAB 4096 0 " + ELSEWHERE + " 203.0.113.1:" + clientPort + "\n\t cubic retrans:0/" + retransmissions;
    }

    private static Optional<ServerHost> host(String socketsAtStart, String socketsAtEnd) {
        CounterSet tcp = CounterSet.of(Map.of("RetransSegs", MANY, "TCPTimeouts", MANY));
        CounterSet udp = CounterSet.of(Map.of("RcvbufErrors", MANY));
        CounterSet none = CounterSet.unavailable("unused");
        Iterator<String> sockets = List.of(socketsAtStart, socketsAtEnd).iterator();
        return Optional.of(new FakeServerHost(
                () -> new HostTraffic(tcp, udp, none, none, SocketTable.parse(sockets.next())), OptionalLong::empty));
    }

    private static ProtocolCounts count(WireProtocol protocol, String address, Optional<ServerHost> host) {
        try (TransportCounters counters = new TransportCounters(new CounterEndpoints(
                protocol,
                address,
                address,
                ProcessHandle.current().pid(),
                OptionalLong.empty(),
                host,
                false,
                Map::of))) {
            counters.begin();
            counters.setRunning(true);
            counters.setRunning(false);
            return counters.end();
        }
    }
}
