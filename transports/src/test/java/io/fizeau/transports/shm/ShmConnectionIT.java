package io.fizeau.transports.shm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.LocalPath;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests a concurrent close at each stage of an accept. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "shm needs Linux")
class ShmConnectionIT {
    private static final int MAX_MESSAGE = ShmLayout.MIN_MESSAGE_LIMIT_BYTES;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    /** Accessing unmapped memory would crash the JVM. */
    @Test
    void shouldNotTouchTheMemoryOfAConnectionThatWasClosedBeforeItWasAccepted() throws IOException {
        try (SealedMemory memory = SealedMemory.create(ShmLayout.connectionBytes(MAX_MESSAGE))) {
            final UnsafeBuffer peerView = new UnsafeBuffer(memory.map());
            final ShmConnection connection = connection(ShmRings.map(memory, MAX_MESSAGE, true));
            connection.close();
            connection.accept();
            assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
            assertThat(peerView.getIntVolatile(ShmLayout.SERVER_STATE_OFFSET)).isEqualTo(ShmRings.CLOSED);
            assertThat(errors).isEmpty();
        }
    }

    @Test
    void shouldNotOverwriteClosedStateWithAccepted() throws IOException {
        try (SealedMemory memory = SealedMemory.create(ShmLayout.connectionBytes(MAX_MESSAGE))) {
            final UnsafeBuffer peerView = new UnsafeBuffer(memory.map());
            final ShmRings rings = ShmRings.map(memory, MAX_MESSAGE, true);
            rings.setLocalState(ShmRings.CLOSED);
            rings.accept();
            assertThat(peerView.getIntVolatile(ShmLayout.SERVER_STATE_OFFSET)).isEqualTo(ShmRings.CLOSED);
            assertThat(rings.tryUnmap()).isTrue();
        }
    }

    private ShmConnection connection(final ShmRings rings) throws IOException {
        final ConnectionHandler handler = (from, buffer, offset, length) -> Delivery.CONSUMED;
        final ShmNode node = new ShmNode(
                MAX_MESSAGE,
                Long.MAX_VALUE,
                ProcessIdentity.self(),
                ThreadingMode.CALLER,
                NodeContext.named("node", errors::add));
        return new ShmConnection(node, rings, null, new LocalPath("/dev/shm/nobody"), handler, null, null);
    }
}
