package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRoleKind;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransportNotesTest {
    @ParameterizedTest
    @CsvSource({
        "aeron-udp?driverThreading=invoker&driverIdle=spin, invoker, , 0, none",
        "aeron-udp?driverThreading=shared+crc32c, shared, , 1, 1 shared",
        "aeron-udp?driverThreading=shared-network&driverIdle=spin, shared-network, 1, 1, 1 conductor; 1 native-resource-agent; 1 shared-network spinning",
        "aeron-udp?driverThreading=dedicated, dedicated, 2, 2, 1 conductor; 1 native-resource-agent; 1 receiver spinning; 1 sender spinning",
        "aeron-ipc, shared, , 0, 1 shared",
        "tcp-nio?threading=internal, , , 1, 1 event-loop"
    })
    void shouldRecordTheThreadsThatATransportDeclares(
            final String spec, final String mode, final String spinning, final int messageThreads, final String roles) {
        final ConfiguredTransport transport = Transports.installed().resolve(spec);
        final PinnedThreads threads = new PinnedThreads("test", CpuAffinity.allowed());
        try (Node node = transport.open(new NodeContext("test", threads, error -> {}))) {
            node.listen(transport.loopbackAddress(), (connection, buffer, offset, length) -> Delivery.CONSUMED);
            final Map<Note, String> notes = TransportNotes.of(ForkSide.SERVER, transport, threads);

            assertThat(notes.get(Notes.DRIVER.server())).isEqualTo(mode);
            assertThat(notes.get(Notes.DRIVER_SPINS.server())).isEqualTo(spinning);
            assertThat(notes.getOrDefault(Notes.TRANSPORT_THREADS.server(), "").replaceAll(" on CPU [^;]*", ""))
                    .isEqualTo(roles);
            assertThat(threads.nodeThreads())
                    .filteredOn(thread -> thread.role().kind() != ThreadRoleKind.HOUSEKEEPING)
                    .hasSize(messageThreads);
        }
    }

    @Test
    void shouldRecordAnExternalDriver() {
        assertThat(TransportNotes.of(
                        ForkSide.CLIENT,
                        Transports.installed().resolve("aeron-udp?dir=elsewhere"),
                        new PinnedThreads("test", CpuAffinity.allowed())))
                .containsEntry(Notes.DRIVER.client(), "external");
    }
}
