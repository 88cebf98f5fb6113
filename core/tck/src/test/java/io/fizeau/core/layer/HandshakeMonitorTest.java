package io.fizeau.core.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.layer.TransformNodeConfig.HandshakeMonitor;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests pending handshakes with per-connection polling and silent peers. */
@Timeout(30)
final class HandshakeMonitorTest {
    private static final int CONNECTIONS = 3;

    private final List<Integer> polled = new ArrayList<>();

    @Test
    void shouldPollOneBlockingConnectionPerCallRoundRobin() {
        final HandshakeMonitor monitor = newMonitor(true);
        for (int i = 1; i <= 2 * CONNECTIONS; i++) {
            monitor.poll();
            assertThat(polled).hasSize(i);
        }
        monitor.close();

        assertThat(polled).containsExactly(0, 1, 2, 0, 1, 2);
    }

    @Test
    void shouldPollAllNonBlockingConnectionsPerCall() {
        final HandshakeMonitor monitor = newMonitor(false);
        monitor.poll();
        monitor.close();

        assertThat(polled).containsExactly(0, 1, 2);
    }

    private HandshakeMonitor newMonitor(final boolean isBlocking) {
        final NodeContext context = NodeContext.named("test", error -> {});
        final PasswordLayer layer = new PasswordLayer();
        final Settings settings = Settings.of("password", layer.options(), Map.of());
        final Guarantees below = Guarantees.of(100, Guarantee.RELIABLE);
        final HandshakeMonitor monitor = new HandshakeMonitor(context, true, isBlocking);
        final TransformNodeConfig config =
                new TransformNodeConfig(layer, settings, layer.source(settings, below), below, context, monitor);
        for (int i = 0; i < CONNECTIONS; i++) {
            new TransformConnection(config, new IgnoringHandler(), null).onOpen(silentConnection(i));
        }
        return monitor;
    }

    private Connection silentConnection(final int number) {
        return (Connection) Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "threadingMode" -> ThreadingMode.CALLER;
                    case "state" -> ConnectionState.OPEN;
                    case "maxMessageBytes" -> 100;
                    case "send", "flush" -> SendStatus.ACCEPTED;
                    case "poll" -> {
                        polled.add(number);
                        yield 0;
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static final class IgnoringHandler implements ConnectionHandler {
        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return Delivery.CONSUMED;
        }
    }
}
