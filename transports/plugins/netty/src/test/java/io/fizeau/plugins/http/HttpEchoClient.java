package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/** A connection that the test's thread drives. */
final class HttpEchoClient implements AutoCloseable {
    final List<Integer> receivedLengths = new ArrayList<>();

    private final List<Throwable> errors = new ArrayList<>();
    private final Node node;
    private final Connection connection;

    HttpEchoClient(String spec, Address address) {
        node = Transports.installed().resolve(spec + "&wait=select").open(NodeContext.named("client", errors::add));
        connection = node.connect(address, (source, buffer, offset, length) -> {
            receivedLengths.add(length);
            return Delivery.CONSUMED;
        });
    }

    HttpEchoClient awaitOpen() {
        Connections.awaitOpen(node, connection, HttpEchoServer.TIMEOUT);
        return this;
    }

    void send(int length) {
        assertThat(connection.send(new UnsafeBuffer(new byte[length]), 0, length))
                .isEqualTo(SendStatus.ACCEPTED);
    }

    void roundTrip(int length) {
        receivedLengths.clear();
        send(length);
        pollUntil(() -> !receivedLengths.isEmpty());
        assertThat(receivedLengths).containsExactly(length);
        assertThat(errors).isEmpty();
    }

    CloseReason awaitClose() {
        pollUntil(() -> connection.state() == ConnectionState.CLOSED);
        return connection.closeReason();
    }

    /** Checks that the client rejects its server, and reports that in one line. */
    void assertRejects(String reason) {
        assertThat(awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
        assertThat(errors)
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageContaining(" refused 127.0.0.1:")
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("\n"));
    }

    private void pollUntil(BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean() && System.nanoTime() - startNs < HttpEchoServer.TIMEOUT.toNanos()) {
            node.poll(1);
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
