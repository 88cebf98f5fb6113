package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens a server and a client of each network transport in a range, and asks the kernel for their listening ports. */
@Tag("ci")
class PortRangeIT {
    /** Below the ephemeral ports, so no port lies in the range by chance. */
    private final int first = ThreadLocalRandom.current().nextInt(2_000, 9_000);

    private final PortRange range = new PortRange(first, first + 19);

    @BeforeEach
    void setRange() {
        System.setProperty(AllowedPorts.PROPERTY, range.toString());
    }

    @AfterEach
    void clearRange() {
        System.clearProperty(AllowedPorts.PROPERTY);
    }

    static Stream<String> networkTransports() {
        return Transports.installed().transports().keySet().stream()
                .map(Transports.installed()::resolve)
                .filter(transport -> transport.guarantees().has(Guarantee.CROSSES_HOSTS))
                .filter(transport -> transport.availability().isAvailable())
                .map(transport -> transport.spec().text());
    }

    @ParameterizedTest
    @MethodSource("networkTransports")
    void shouldListenOnlyOnFreePortsOfTheRange(String spec) throws IOException {
        assumeTrue(HostPlatform.isLinux(), "needs Linux");
        ConfiguredTransport transport = Transports.installed().resolve(spec);
        KeyProvisioner.prepare(transport, System.out);
        InetAddress loopback = InetAddress.getByName(HostPort.loopback().host());
        try (ServerSocket tcp = new ServerSocket(first, 1, loopback);
                DatagramSocket udp = new DatagramSocket(first + 1, loopback)) {
            List<Integer> earlierPorts = listeningPorts();
            assertThat(earlierPorts).contains(tcp.getLocalPort(), udp.getLocalPort());
            try (ServerThread server = ServerThread.start(transport, HostPort.loopback(), ServerSettings.unpinned());
                    Node client = transport.open(NodeContext.named("client", error -> {}))) {
                Connection connection =
                        client.connect(server.address(), (source, buffer, offset, length) -> Delivery.CONSUMED);
                Connections.awaitOpen(client, connection, Duration.ofSeconds(30));

                List<Integer> ports = listeningPorts();
                earlierPorts.forEach(ports::remove);
                assertThat(ports)
                        .hasSize(transport.listensOnClient() ? 2 : 1)
                        .allMatch(range::contains)
                        .doesNotContainAnyElementsOf(earlierPorts);
            }
        }
    }

    @Test
    void shouldReportAnExhaustedRange() {
        ConfiguredTransport transport = Transports.installed().resolve("tcp-nio");
        try (ServerThread server = ServerThread.start(transport, HostPort.loopback(), ServerSettings.unpinned())) {
            int port = ((HostPort) server.address()).port();
            System.setProperty(AllowedPorts.PROPERTY, port + "-" + port);

            assertThatThrownBy(() -> ServerThread.start(transport, HostPort.loopback(), ServerSettings.unpinned()))
                    .hasMessageContaining("no port of the range " + port + '-' + port + " is free");
        }
    }

    /** Returns the ports of this process's sockets that have no peer; see proc_net(5). */
    private static List<Integer> listeningPorts() throws IOException {
        Set<String> sockets = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    sockets.add(Files.readSymbolicLink(descriptor).toString());
                } catch (NoSuchFileException e) {
                    // It was closed meanwhile.
                }
            }
        }
        List<Integer> ports = new ArrayList<>();
        for (String name : List.of("tcp", "tcp6", "udp", "udp6")) {
            Path table = Path.of("/proc/net", name);
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split(" +", -1);
                if (fields[2].endsWith(":0000") && sockets.contains("socket:[" + fields[9] + ']')) {
                    ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }
}
