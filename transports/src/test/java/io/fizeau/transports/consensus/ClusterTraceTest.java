package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import io.fizeau.transports.datagram.trace.TraceHeader;
import io.fizeau.transports.datagram.trace.TraceRole;
import io.fizeau.transports.datagram.trace.TraceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ClusterTraceTest {
    @TempDir
    private Path directory;

    @AfterEach
    void restore() {
        System.clearProperty(TraceSettings.DIRECTORY_PROPERTY);
        System.clearProperty(TraceSettings.RECORDS_PROPERTY);
    }

    @Test
    void shouldTraceReplicasOfCommittedMessage() throws IOException {
        System.setProperty(TraceSettings.DIRECTORY_PROPERTY, directory.toString());
        System.setProperty(TraceSettings.RECORDS_PROPERTY, "1000");
        final AtomicInteger delivered = new AtomicInteger();
        final ConnectionHandler handler = (connection, buffer, offset, length) -> {
            delivered.incrementAndGet();
            return Delivery.CONSUMED;
        };
        final ConfiguredTransport configured = Transports.installed().resolve("inproc+raft");
        try (Node node = configured.open(NodeContext.named("traced", error -> {
            throw new AssertionError(error);
        }))) {
            final Address address =
                    node.listen(configured.loopbackAddress(), handler).address();
            final Connection client = node.connect(address, handler);
            int sent = 0;
            while (delivered.get() < 2) {
                node.poll(10);
                if (sent <= delivered.get()
                        && client.send(new UnsafeBuffer(new byte[100]), 0, 100) == SendStatus.ACCEPTED) {
                    sent++;
                }
            }
        }

        final Trace leader = read(TraceRole.CLIENT);
        final Trace followers = read(TraceRole.SERVER);
        assertThat(leader.header().isCluster()).isTrue();
        assertThat(events(leader, 1))
                .startsWith(DatagramTraceEvent.SENT, DatagramTraceEvent.SENT, DatagramTraceEvent.ACKNOWLEDGED);
        assertThat(events(followers, 1)).containsExactly(DatagramTraceEvent.RECEIVED, DatagramTraceEvent.RECEIVED);
        assertThat(IntStream.range(0, followers.size())
                        .filter(i -> followers.event(i) == DatagramTraceEvent.DELIVERED)
                        .mapToLong(followers::number))
                .containsExactly(0L, 1L);
    }

    /** Returns the events of one message's replicas. */
    private static List<DatagramTraceEvent> events(final Trace trace, final long message) {
        return IntStream.range(0, trace.size())
                .filter(i -> trace.event(i) != DatagramTraceEvent.ACCEPTED)
                .filter(i -> trace.sequence(i) / TraceHeader.MAX_REPLICAS == message)
                .mapToObj(trace::event)
                .toList();
    }

    private Trace read(final TraceRole role) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(TraceFile::read)
                    .filter(trace -> trace.header().role() == role)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
