package io.fizeau.studies.scale.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.LoadFixture;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.Channel;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionSetupLoadTest {
    private static final int CONNECTIONS = 100;

    @ParameterizedTest
    @CsvSource({"CALLER, 1", "CALLER, 8", "INTERNAL, 1", "INTERNAL, 8"})
    void shouldTimeConnectAndFirstResponse(ThreadingMode threadingMode, int inFlight) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(threadingMode), inFlight)) {
            assertThat(load.advance(CONNECTIONS)).isGreaterThanOrEqualTo(CONNECTIONS);
            final long responseCount = load.drainFirstResponseTimes().count();
            assertThat(responseCount).isBetween((long) CONNECTIONS, (long) CONNECTIONS + inFlight);
            assertThat(load.drainConnectTimes().count()).isEqualTo(responseCount);

            load.reset();
            load.advance(1);
            assertThat(load.drainFirstResponseTimes().count()).isPositive();
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldCarrySurplusOverToNextCall(ThreadingMode threadingMode) {
        int inFlight = 64;
        int calls = 1_000;
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(threadingMode), inFlight)) {
            load.advance(1);
            load.reset();
            for (int i = 0; i < calls; i++) {
                load.advance(1);
            }
            assertThat(load.drainFirstResponseTimes().count()).isBetween((long) calls, (long) calls + inFlight);
        }
    }

    @Test
    void shouldFailWithoutListener() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(ThreadingMode.CALLER), 1)) {
            rig.closeServer();
            assertThatThrownBy(() -> load.advance(CONNECTIONS))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("closed before the first response")
                    .message()
                    .hasLineCount(1);
        }
    }

    @Test
    void shouldHintAtPortExhaustionAfterManyConnections() {
        Address address = HostPort.loopback();
        assertThat(ConnectionSetupLoad.portExhaustionHint(address, CloseReason.UNREACHABLE, 30_000))
                .contains(
                        "local port",
                        HostPlatform.isLinux()
                                ? "net.ipv4.ip_local_port_range, net.ipv4.tcp_tw_reuse"
                                : "net.inet.ip.portrange");
        assertThat(ConnectionSetupLoad.portExhaustionHint(address, CloseReason.UNREACHABLE, 10))
                .isEmpty();
        assertThat(ConnectionSetupLoad.portExhaustionHint(address, CloseReason.PEER_CLOSED, 30_000))
                .isEmpty();
        assertThat(ConnectionSetupLoad.portExhaustionHint(new Channel("memory:1", 0), CloseReason.UNREACHABLE, 30_000))
                .isEmpty();
    }

    @Test
    void shouldFailOnCorruptResponse() {
        try (LoadFixture rig = new LoadFixture(Fault.NONE, ConnectionSetupLoadTest::echoCorrupted);
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(ThreadingMode.CALLER), 1)) {
            assertThatThrownBy(() -> load.advance(CONNECTIONS))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @Test
    void shouldTimeOutWithoutResponse() {
        try (LoadFixture rig = new LoadFixture(
                                Fault.NONE,
                                (connection, buffer, offset, length) -> io.fizeau.core.transport.Delivery.CONSUMED)
                        .withShortTimeout();
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(ThreadingMode.CALLER), 4)) {
            assertThatThrownBy(() -> load.advance(1)).hasMessageContaining("no response within 2000 ms");
        }
    }

    @Test
    void shouldCountAndRepeatAConcurrentAttemptThatFails() {
        AtomicInteger requestCount = new AtomicInteger();
        try (LoadFixture rig = new LoadFixture(Fault.NONE, (connection, buffer, offset, length) -> {
                    if (requestCount.incrementAndGet() <= 3) {
                        connection.close();
                    } else {
                        connection.send(buffer, offset, length);
                    }
                    return Delivery.CONSUMED;
                });
                ConnectionSetupLoad load = new ConnectionSetupLoad(rig.clientContext(ThreadingMode.CALLER), 4)) {
            assertThat(load.advance(CONNECTIONS)).isGreaterThanOrEqualTo(CONNECTIONS);
            load.drain();

            assertThat(load.outcomes().metrics()).contains(SecondaryMetric.count(ConnectOutcomes.FAILED.id(), 3));
            assertThat(load.outcomes().finding()).isPresent();
        }
    }

    @Test
    void shouldExcuseFailuresOnlyByAnOverflowThatTheKernelReports(@TempDir Path root) throws IOException {
        Path netstat = Files.createDirectories(root.resolve("proc/net")).resolve("netstat");
        ConnectOutcomes unknown = new ConnectOutcomes(new HostFiles(root), true);
        unknown.onFailed("reset");
        assertThat(unknown.finding()).map(ForkFinding::impact).contains(ForkImpact.DISTORTION);
        assertThat(unknown.metrics().get(2).value()).isNaN();

        Files.writeString(netstat, "TcpExt: ListenOverflows\nTcpExt: 5\n");
        ConnectOutcomes outcomes = new ConnectOutcomes(new HostFiles(root), true);
        assertThat(outcomes.finding()).isEmpty();
        outcomes.onFailed("reset");
        assertThat(outcomes.finding()).map(ForkFinding::kind).contains("FAILED_CONNECTS");

        Files.writeString(netstat, "TcpExt: ListenOverflows\nTcpExt: 12\n");
        assertThat(outcomes.finding()).map(ForkFinding::kind).contains("BACKLOG_OVERFLOW");
        assertThat(outcomes.metrics()).contains(SecondaryMetric.count(ConnectOutcomes.OVERFLOWS.id(), 7));
    }

    private static Delivery echoCorrupted(Connection connection, DirectBuffer buffer, int offset, int length) {
        UnsafeBuffer other = new UnsafeBuffer(new byte[length]);
        other.putBytes(0, buffer, offset, length);
        other.putByte(length - 1, (byte) ~other.getByte(length - 1));
        connection.send(other, 0, length);
        return Delivery.CONSUMED;
    }
}
