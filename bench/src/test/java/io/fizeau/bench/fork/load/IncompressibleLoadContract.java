package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.core.layer.Transform;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.layer.CompressionLayer;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures what a load generator sends on a connection, and compresses it as one batch with every compression layer. */
@Timeout(60)
public abstract class IncompressibleLoadContract {

    static final int MAX_BATCH_BYTES = 1 << 20;

    protected static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final List<ByteArrayOutputStream> captures = new CopyOnWriteArrayList<>();

    /** Sends that many messages on a connection. */
    protected abstract void send(ConfiguredTransport transport, ClientContext context, int messages);

    int messageCount(int messageBytes) {
        return 64;
    }

    @ParameterizedTest
    @ValueSource(ints = {32, 45, 256, 16_384})
    void shouldNotShrinkAcrossMessages(int messageBytes) {
        ConfiguredTransport transport =
                capture(messageBytes, messageBytes, Workload.DEFAULT, messageCount(messageBytes));

        assertCapturesIncompressible(transport, messageCount(messageBytes), messageBytes);
    }

    ConfiguredTransport capture(int capturedBytes, int maxBytes, Workload workload, int messages) {
        ConfiguredTransport transport = Transports.of(
                        Transports.installed().transports().values(), List.of(new CaptureLayer(capturedBytes)))
                .resolve("inproc+capture");
        try (ServerThread server =
                        ServerThread.start(transport, transport.loopbackAddress(), ServerSettings.unpinned());
                Node node = transport.open(NodeContext.named("client", error -> {}))) {
            LoadSettings settings =
                    new LoadSettings(maxBytes, transport.guarantees(), IdleMode.YIELD, TIMEOUT_NS, workload);
            send(
                    transport,
                    new ClientContext(node, server.address(), ThreadingMode.CALLER, settings, 1, PeerMonitor.NONE),
                    messages);
        }
        return transport;
    }

    void assertCapturesIncompressible(final ConfiguredTransport transport, final int messages, final int messageBytes) {
        assertThat(captures).anyMatch(capture -> capture.size() >= messages * messageBytes);
        assertThat(Transports.installed().layers().values())
                .filteredOn(CompressionLayer.class::isInstance)
                .isNotEmpty()
                .allSatisfy(layer -> captures.forEach(
                        capture -> assertIncompressible((CompressionLayer) layer, transport, capture.toByteArray())));
    }

    private static void assertIncompressible(
            final CompressionLayer layer, final ConfiguredTransport transport, final byte[] bytes) {
        final int length = Math.min(bytes.length, MAX_BATCH_BYTES);
        final Settings settings = Settings.of(layer.name(), layer.options(), Map.of());
        try (Transform transform = layer.source(
                        settings, transport.guarantees().withMaxMessageBytes(2 * MAX_BATCH_BYTES))
                .newTransform(true)) {
            final UnsafeBuffer target = new UnsafeBuffer(new byte[length + layer.maxOverheadBytes(settings, length)]);
            assertThat(transform.encode(new UnsafeBuffer(bytes), 0, length, target))
                    .as(layer.name())
                    .isGreaterThanOrEqualTo(length);
        }
    }

    protected static void repeat(final int count, final Runnable action) {
        for (int i = 0; i < count; i++) {
            action.run();
        }
    }

    /** Captures the data messages that each end of each connection sends. */
    private final class CaptureLayer extends PassThroughLayer {
        private final int messageBytes;

        CaptureLayer(final int messageBytes) {
            super("capture");
            this.messageBytes = messageBytes;
        }

        @Override
        protected Consumer<DirectBuffer> newObserver() {
            final ByteArrayOutputStream capture = new ByteArrayOutputStream();
            captures.add(capture);
            return message -> {
                if (message.capacity() == messageBytes) {
                    final byte[] bytes = new byte[messageBytes];
                    message.getBytes(0, bytes);
                    capture.writeBytes(bytes);
                }
            };
        }
    }
}
