package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.fork.load.ClientContext;
import io.fizeau.bench.fork.load.ControlChannel;
import io.fizeau.bench.fork.load.DeliveryThread;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
@Tag("ci")
final class ServerDrainIT {
    private static final int MESSAGES = 60;
    private static final int MESSAGE_BYTES = 64;
    private static final int RUN = 7;
    private static final int PHASE = 1;

    @ParameterizedTest
    @ValueSource(strings = {"caller", "internal"})
    void shouldDeliverPendingResponsesBeforeClosing(final String threadingMode) throws InterruptedException {
        // Most responses are back-pressured at the server because the client does not read.
        final ConfiguredTransport transport =
                Transports.installed().resolve("arq-selective?windowDatagrams=8&threading=" + threadingMode);
        final CountingClient client = new CountingClient();
        try (ServerThread server = start(transport);
                Node node = Transports.installed()
                        .resolve("arq-selective?windowDatagrams=8&threading=caller")
                        .open(NodeContext.named("client", error -> {}))) {
            final ControlChannel link = ControlChannel.connect(
                    new ClientContext(
                            node,
                            server.address(),
                            ThreadingMode.CALLER,
                            new LoadSettings(
                                    MESSAGE_BYTES,
                                    transport.guarantees(),
                                    IdleMode.YIELD,
                                    TimeUnit.SECONDS.toNanos(20)),
                            RUN,
                            PeerMonitor.NONE),
                    client,
                    DeliveryThread.LOOP);
            client.link = link;
            link.begin(ServerRole.ECHO, MessageCheck.SEQUENCE, RUN, PHASE, 0);
            client.isReading = false;
            final UnsafeBuffer message = new UnsafeBuffer(new byte[ControlFrame.FRAME_BYTES]);
            for (int i = 0; i < MESSAGES; i++) {
                BenchmarkFrame.writeHeader(message, 0, RUN, PHASE, i, 0, MESSAGE_BYTES);
                send(node, link.connection(), message, MESSAGE_BYTES);
            }
            ControlFrame.writeQuery(message, 100, RUN, PHASE); // the request makes the server publish its counters
            send(node, link.connection(), message, ControlFrame.FRAME_BYTES);
            while (server.statistics().orElseThrow().messages() < MESSAGES) {
                node.poll(1);
            }

            final Thread closing = new Thread(() -> stop(server));
            closing.start();
            client.isReading = true;
            while (link.connection().state() != ConnectionState.CLOSED) {
                node.poll(1);
            }
            closing.join();

            assertThat(client.responses).isEqualTo(MESSAGES);
        }
    }

    @Test
    void shouldTimeOutDrainWhenClientDoesNotRead() {
        final ConfiguredTransport transport = Transports.installed().resolve("tcp-nio");
        try (ServerThread server = start(transport);
                Node node = transport.open(NodeContext.named("client", error -> {}))) {
            final Connection connection = node.connect(server.address(), new CountingClient());
            while (connection.state() == ConnectionState.CONNECTING) {
                node.poll(1);
            }
            server.drain(Duration.ofMillis(50)); // returns although the client is not polled

            assertThat(connection.state()).isEqualTo(ConnectionState.OPEN);
        }
    }

    private static void stop(final ServerThread server) {
        server.drain(Duration.ofSeconds(20));
        server.close();
    }

    private static ServerThread start(final ConfiguredTransport transport) {
        return ServerThread.start(transport, transport.loopbackAddress(), ServerSettings.unpinned());
    }

    private static void send(
            final Node node, final Connection connection, final DirectBuffer message, final int length) {
        while (connection.send(message, 0, length) != SendStatus.ACCEPTED) {
            node.poll(1);
        }
    }

    /** Counts responses while reading is enabled. */
    private static final class CountingClient implements ConnectionHandler {
        private ControlChannel link;
        private boolean isReading = true;
        private int responses;

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (!isReading) {
                return Delivery.RETRY;
            }
            if (ControlFrame.isControl(buffer, offset, length)) {
                link.onControl(buffer, offset);
            } else {
                responses++;
            }
            return Delivery.CONSUMED;
        }
    }
}
