package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.RequestOptions;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends requests through the transport, as fast as it takes them. */
final class Requests {
    private Requests() {}

    /** Returns the counters, after it has checked that each message was delivered once. */
    static Map<String, Long> send(int count, String url, String options) {
        Transports registry = Transports.of(List.of(new HttpClientTransport()), List.of());
        ConfiguredTransport transport = registry.resolve("http?wait=select&url=" + url + '&' + options);
        List<Integer> delivered = new ArrayList<>();
        List<Throwable> errors = new ArrayList<>();
        try (Node node = transport.open(NodeContext.named("client", errors::add))) {
            Connection connection =
                    node.connect(transport.runningServer().orElseThrow(), (source, buffer, offset, length) -> {
                        delivered.add(buffer.getInt(offset));
                        return Delivery.CONSUMED;
                    });
            UnsafeBuffer message = new UnsafeBuffer(new byte[Integer.BYTES]);
            for (int i = 0; i < count; i++) {
                message.putInt(0, i);
                while (connection.send(message, 0, Integer.BYTES) != SendStatus.ACCEPTED) {
                    node.poll(1);
                }
            }
            while (connection.flush() != SendStatus.ACCEPTED) {
                node.poll(1);
            }
            assertThat(delivered).hasSize(count).doesNotHaveDuplicates();
            assertThat(errors).isEmpty();
            return connection.counters();
        }
    }

    static Map<String, Long> failures(int count, String url, String options) {
        return RequestOptions.failures(send(count, url, options));
    }
}
