package io.fizeau.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/** Messages from a client to a server, which the calling thread drives both. */
public final class OneWayStream {
    private final List<Throwable> errors = new ArrayList<>();
    private int receivedCount;

    private OneWayStream() {}

    /** Sends equal messages, and returns the client's counters when all have arrived. */
    public static Map<String, Long> send(String spec, Address serverAddress, int messageBytes, int count) {
        return new OneWayStream().run(Transports.installed().resolve(spec), serverAddress, messageBytes, count);
    }

    private Map<String, Long> run(ConfiguredTransport transport, Address serverAddress, int messageBytes, int count) {
        UnsafeBuffer message = new UnsafeBuffer(new byte[messageBytes]);
        try (Node server = transport.open(NodeContext.named("server", errors::add));
                Node client = transport.open(NodeContext.named("client", errors::add))) {
            Address address = server.listen(serverAddress, (source, buffer, offset, length) -> {
                        receivedCount++;
                        return Delivery.CONSUMED;
                    })
                    .address();
            Connection connection = client.connect(address, (source, buffer, offset, length) -> Delivery.CONSUMED);
            for (int i = 0; i < count; i++) {
                await(server, client, () -> connection.send(message, 0, messageBytes) == SendStatus.ACCEPTED);
            }
            await(server, client, () -> connection.flush() == SendStatus.ACCEPTED && receivedCount == count);
            return connection.counters();
        }
    }

    /** Polls the client only if it is stuck, because its event loop would write an incomplete batch. */
    private void await(Node server, Node client, BooleanSupplier condition) {
        for (server.poll(Integer.MAX_VALUE); !condition.getAsBoolean(); server.poll(Integer.MAX_VALUE)) {
            client.poll(Integer.MAX_VALUE);
            assertThat(errors).isEmpty();
            assertThat(Thread.interrupted()).as("timed out").isFalse();
        }
    }
}
