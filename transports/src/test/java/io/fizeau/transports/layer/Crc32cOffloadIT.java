package io.fizeau.transports.layer;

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
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class Crc32cOffloadIT {
    private static final int BATCHED_COUNT = 3;

    /** A layer that copies each message can take neither of the sender's shortcuts: a batch in one call, and a gathering write. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldSendFromTheCallersBufferAsTheBareTransportDoes(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int smallBytes = random.nextInt(1, 1_000);
        final int largeOffset = (1 + BATCHED_COUNT) * smallBytes;
        final byte[] bytes = new byte[largeOffset + random.nextInt(16 << 10, 60_000)];
        random.nextBytes(bytes);
        final UnsafeBuffer messages =
                new UnsafeBuffer(ByteBuffer.allocateDirect(bytes.length).put(0, bytes));
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        final ConnectionHandler handler = (source, buffer, offset, length) -> {
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            received.writeBytes(message);
            return Delivery.CONSUMED;
        };
        final ConfiguredTransport transport =
                Transports.installed().resolve("tcp-nio?sends=batched&batchBytes=8k+crc32c");
        try (Node node = transport.open(NodeContext.named("offload", Throwable::printStackTrace))) {
            final Connection connection = node.connect(
                    node.listen(transport.loopbackAddress(), handler).address(), handler);
            while (connection.state() == ConnectionState.CONNECTING) {
                node.poll(1);
            }

            assertThat(connection.send(messages, 0, smallBytes)).isEqualTo(SendStatus.ACCEPTED);
            assertThat(connection.fillBatch(messages, smallBytes, smallBytes, BATCHED_COUNT))
                    .isEqualTo(BATCHED_COUNT);
            assertThat(connection.send(messages, largeOffset, bytes.length - largeOffset))
                    .isEqualTo(SendStatus.ACCEPTED);
            while (received.size() < bytes.length && connection.state() == ConnectionState.OPEN) {
                connection.flush();
                node.poll(1);
            }
        }

        assertThat(received.toByteArray()).isEqualTo(bytes);
    }
}
