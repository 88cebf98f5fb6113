package io.fizeau.transports.udp;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.NodeTraces;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import io.fizeau.transports.datagram.trace.TraceRole;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TracedUdpTest {
    private static final UnsafeBuffer MESSAGE = new UnsafeBuffer(new byte[100]);

    @TempDir
    private Path directory;

    private final List<Integer> receivedLengths = new ArrayList<>();
    private final ConnectionHandler handler = new ConnectionHandler() {
        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            receivedLengths.add(length);
            return Delivery.CONSUMED;
        }
    };

    @AfterEach
    void restore() {
        System.clearProperty(TraceSettings.DIRECTORY_PROPERTY);
    }

    @Test
    void shouldWriteTraceOfEachSideOnNodeClose() throws IOException {
        System.setProperty(TraceSettings.DIRECTORY_PROPERTY, directory.toString());

        sendOne();

        final List<Trace> traces = read();
        assertThat(traces).hasSize(2);
        final Trace client = of(traces, TraceRole.CLIENT);
        final Trace server = of(traces, TraceRole.SERVER);
        assertThat(client.header().connectionId()).isEqualTo(server.header().connectionId());
        assertThat(client.header().nodeName()).isEqualTo("near");
        assertThat(server.header().nodeName()).isEqualTo("far");
        assertThat(client.header().clockId()).isEqualTo(server.header().clockId());
        assertThat(events(client)).containsExactly(DatagramTraceEvent.ACCEPTED, DatagramTraceEvent.SENT);
        assertThat(events(server)).containsExactly(DatagramTraceEvent.RECEIVED, DatagramTraceEvent.DELIVERED);
        assertThat(server.timestampNs(0)).isGreaterThanOrEqualTo(client.timestampNs(1));
    }

    @Test
    void shouldNotTraceByDefault() throws IOException {
        sendOne();

        assertThat(read()).isEmpty();
        assertThat(NodeTraces.snapshotAll()).isEmpty();
    }

    private void sendOne() {
        final ConfiguredTransport transport = Transports.installed().resolve("udp");
        try (Node serverNode = transport.open(NodeContext.named("far", error -> {}));
                Node clientNode = transport.open(NodeContext.named("near", error -> {}))) {
            final var listener = serverNode.listen(transport.loopbackAddress(), handler);
            final Connection connection = clientNode.connect(listener.address(), handler);
            poll(clientNode, serverNode, () -> connection.state() == ConnectionState.OPEN);
            assertThat(connection.send(MESSAGE, 0, 100)).isEqualTo(SendStatus.ACCEPTED);
            poll(clientNode, serverNode, () -> !receivedLengths.isEmpty());
        }
    }

    private static void poll(final Node clientNode, final Node serverNode, final BooleanSupplier until) {
        while (!until.getAsBoolean()) {
            clientNode.poll(10);
            serverNode.poll(10);
        }
    }

    private List<Trace> read() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(TraceFile::read).toList();
        }
    }

    private static Trace of(final List<Trace> traces, final TraceRole role) {
        return traces.stream()
                .filter(trace -> trace.header().role() == role)
                .findFirst()
                .orElseThrow();
    }

    private static List<DatagramTraceEvent> events(final Trace trace) {
        final List<DatagramTraceEvent> events = new ArrayList<>();
        for (int i = 0; i < trace.size(); i++) {
            events.add(trace.event(i));
        }
        return events;
    }
}
