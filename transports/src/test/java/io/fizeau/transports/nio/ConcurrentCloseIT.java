package io.fizeau.transports.nio;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.EchoServer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests closing connections from other threads while the selecting thread holds the selector lock almost continuously.
 */
@Tag("ci")
class ConcurrentCloseIT {
    /** Unix domain sockets, because TCP keeps closed ports in TIME_WAIT for a minute. */
    private static final String SPEC = "uds?wait=select&threading=internal";

    private static final int CONNECTIONS = 10_000;

    /** Takes about a second, but over a minute if the selecting thread starves the closing thread. */
    @Test
    @Tag("alone")
    @Timeout(30)
    void shouldNotBeStarvedBySelectingThread() {
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        final ConnectionHandler handler = (connection, buffer, offset, length) -> Delivery.CONSUMED;
        try (EchoServer server = new EchoServer("uds");
                Node node = Transports.installed().resolve(SPEC).open(NodeContext.named("closing", errors::add))) {
            for (int i = 0; i < CONNECTIONS; i++) {
                final Connection connection = node.connect(server.address(), handler);
                Connections.awaitOpen(node, connection, Duration.ofSeconds(10));
                connection.close();
            }
        }
        assertThat(errors).isEmpty();
    }
}
