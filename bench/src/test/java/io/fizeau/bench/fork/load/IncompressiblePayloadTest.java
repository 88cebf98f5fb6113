package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.fork.load.fanout.FanOutLoad;
import io.fizeau.bench.fork.load.fanout.FanOutSettings;
import io.fizeau.bench.fork.load.many.MultiConnectionEchoLoad;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.server.ServerSettings;
import io.fizeau.bench.server.ServerThread;
import io.fizeau.bench.suite.balance.LoadBalancingLoop;
import io.fizeau.bench.suite.balance.LoadBalancingSettings;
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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Captures what each load generator sends on a connection, and compresses it as one batch with every compression layer. */
@Timeout(60)
class IncompressiblePayloadTest {
    private static final int MAX_BATCH_BYTES = 1 << 20;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    enum Generator {
        CLOSED,
        OPEN,
        STREAM,
        ECHOING,
        FAN_OUT,
        BALANCING
    }

    private final List<ByteArrayOutputStream> captures = new CopyOnWriteArrayList<>();

    static Stream<Arguments> cases() {
        return Stream.of(Generator.values())
                .flatMap(generator -> Stream.of(32, 45, 256, 16_384).map(bytes -> Arguments.of(generator, bytes)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldNotShrinkAcrossMessages(final Generator generator, final int messageBytes) {
        final ConfiguredTransport transport = Transports.of(
                        Transports.installed().transports().values(), List.of(new CaptureLayer(messageBytes)))
                .resolve("inproc+capture");
        final int messages = generator == Generator.STREAM ? MAX_BATCH_BYTES / messageBytes : 64;

        try (ServerThread server = ServerThread.start(
                        transport,
                        transport.loopbackAddress(),
                        new ServerSettings(OptionalInt.empty(), CpuAffinity.allowed(), IdleMode.YIELD));
                Node node = transport.open(NodeContext.named("client", error -> {}))) {
            final LoadSettings settings =
                    new LoadSettings(messageBytes, transport.guarantees(), IdleMode.YIELD, TIMEOUT_NS);
            send(
                    generator,
                    transport,
                    new ClientContext(node, server.address(), ThreadingMode.CALLER, settings, 1, PeerMonitor.NONE),
                    messages);
        }

        assertCapturesIncompressible(transport, messages, messageBytes);
    }

    @Test
    void shouldNotShrinkAcrossGeneratedResponses() {
        final int responseBytes = 4_001;
        final ConfiguredTransport transport = Transports.of(
                        Transports.installed().transports().values(), List.of(new CaptureLayer(responseBytes)))
                .resolve("inproc+capture");
        try (ServerThread server = ServerThread.start(
                        transport,
                        transport.loopbackAddress(),
                        new ServerSettings(OptionalInt.empty(), CpuAffinity.allowed(), IdleMode.YIELD));
                Node node = transport.open(NodeContext.named("client", error -> {}))) {
            final Workload workload =
                    Workload.ofParams("32/" + responseBytes + "@50%+32/9000@50%", Workload.RANDOM_PAYLOAD);
            final LoadSettings settings =
                    new LoadSettings(9_000, transport.guarantees(), IdleMode.YIELD, TIMEOUT_NS, workload);
            send(
                    Generator.CLOSED,
                    transport,
                    new ClientContext(node, server.address(), ThreadingMode.CALLER, settings, 1, PeerMonitor.NONE),
                    64);
        }

        assertCapturesIncompressible(transport, 16, responseBytes);
    }

    private void assertCapturesIncompressible(
            final ConfiguredTransport transport, final int messages, final int messageBytes) {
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

    private static void send(
            final Generator generator,
            final ConfiguredTransport transport,
            final ClientContext context,
            final int messages) {
        switch (generator) {
            case CLOSED -> {
                try (ClosedLoop loop = new ClosedLoop(context)) {
                    loop.begin(MessageCheck.SEQUENCE);
                    repeat(messages, loop::recordedRoundTrip);
                }
            }
            case OPEN -> {
                final OpenLoopSettings open = new OpenLoopSettings(
                        Arrivals.parse("constant", 10_000, 1), TIMEOUT_NS, 1, ResponseThread.SENDER);
                try (OpenLoop loop = new OpenLoop(context, open, Thread::new)) {
                    loop.begin(MessageCheck.SEQUENCE);
                    repeat(messages, loop::sendNext);
                }
            }
            case STREAM -> {
                try (CreditBasedStream stream = new CreditBasedStream(context)) {
                    stream.begin(MessageCheck.SEQUENCE);
                    stream.advance(messages);
                }
            }
            case ECHOING -> {
                try (MultiConnectionEchoLoad echoing = new MultiConnectionEchoLoad(List.of(context), Thread::new)) {
                    echoing.growTo(2);
                    echoing.begin(MessageCheck.SEQUENCE);
                    echoing.start();
                    echoing.advance(2L * messages);
                }
            }
            case FAN_OUT -> {
                final FanOutSettings settings =
                        new FanOutSettings(Arrivals.parse("constant", 10_000, 1), TIMEOUT_NS, 2, Optional.empty());
                try (FanOutLoad fanOut = new FanOutLoad(context, settings, 1)) {
                    fanOut.begin(MessageCheck.SEQUENCE);
                    repeat(messages, fanOut::publish);
                }
            }
            case BALANCING -> {
                final LoadBalancingSettings settings = new LoadBalancingSettings(
                        "random",
                        List.of(1.0),
                        1,
                        0,
                        ServiceTime.parse("constant:100us"),
                        0.5,
                        context.settings().messageBytes(),
                        1);
                try (LoadBalancingLoop loop = new LoadBalancingLoop(transport, settings, Thread::new, error -> {})) {
                    loop.begin();
                    repeat(messages, loop::sendNext);
                    loop.finish();
                }
            }
        }
    }

    private static void repeat(final int count, final Runnable action) {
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
