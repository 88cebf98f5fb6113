package io.fizeau.core.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 20, unit = TimeUnit.SECONDS)
final class ConnectionsTest {
    private static final NodeContext CONTEXT = NodeContext.named("test", error -> {});

    @Test
    void shouldPollTheNodeUntilTheConnectionIsOpen() {
        final ConfiguredTransport transport = transport(Fault.NONE, "memory");
        try (Node node = transport.open(CONTEXT)) {
            final Listener listener = node.listen(transport.loopbackAddress(), (c, b, o, l) -> Delivery.CONSUMED);
            final Connection connection = node.connect(listener.address(), (c, b, o, l) -> Delivery.CONSUMED);

            Connections.awaitOpen(node, connection, Duration.ofSeconds(10));

            assertThat(connection.state()).isEqualTo(ConnectionState.OPEN);
        }
    }

    @Test
    void shouldReportWhyAConnectionDidNotOpen() {
        final ConfiguredTransport transport = transport(Fault.NONE, "memory?threading=internal");
        try (Node node = transport.open(CONTEXT)) {
            final Address unboundAddress = transport.loopbackAddress();
            final Connection connection = node.connect(unboundAddress, (c, b, o, l) -> Delivery.CONSUMED);

            assertThatThrownBy(() -> Connections.awaitOpen(node, connection, Duration.ofSeconds(10)))
                    .isInstanceOfSatisfying(
                            TransportException.class,
                            e -> assertThat(e.recoveryAction()).isEqualTo(RecoveryAction.RETRY))
                    .hasMessage("cannot connect to " + unboundAddress.text() + ": UNREACHABLE");
        }
    }

    @Test
    void shouldCloseAConnectionThatDoesNotOpenInTime() {
        final ConfiguredTransport transport = transport(Fault.HANG_IN_CONNECT, "memory");
        try (Node node = transport.open(CONTEXT)) {
            final Address unboundAddress = transport.loopbackAddress();
            final Connection connection = node.connect(unboundAddress, (c, b, o, l) -> Delivery.CONSUMED);

            assertThatThrownBy(() -> Connections.awaitOpen(node, connection, Duration.ofMillis(20)))
                    .isInstanceOf(TransportException.class)
                    .hasMessage("no connection to " + unboundAddress.text() + " within 20 ms");
            assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
        }
    }

    private static ConfiguredTransport transport(final Fault fault, final String spec) {
        return Transports.of(List.of(new MemoryTransport(fault)), List.of()).resolve(spec);
    }
}
