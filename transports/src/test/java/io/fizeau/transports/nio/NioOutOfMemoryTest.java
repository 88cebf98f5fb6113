package io.fizeau.transports.nio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.framing.LengthPrefixFraming;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an OutOfMemoryError closes only the affected connection. */
@Timeout(60)
class NioOutOfMemoryTest implements ConnectionHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Queue<CloseReason> closeReasons = new ConcurrentLinkedQueue<>();
    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final AtomicInteger peers = new AtomicInteger();
    private volatile boolean failsInHandshake;
    private volatile boolean failsInRead;

    @Test
    void shouldCloseOnlyTheConnectionForWhichThereIsNoMemory() {
        try (Node node = open()) {
            final Listener listener = node.listen(HostPort.loopback(), this);
            try (EchoClient healthy = new EchoClient("tcp-nio", listener.address()).awaitOpen();
                    EchoClient failing = new EchoClient("tcp-nio", listener.address()).awaitOpen()) {
                healthy.roundTrip(32);
                failing.roundTrip(32);
                failsInRead = true;
                assertThat(failing.awaitClosed()).isNotNull();
                healthy.roundTrip(32);
                await().atMost(TIMEOUT).until(() -> !closeReasons.isEmpty());
                assertThat(closeReasons).containsExactly(CloseReason.FAILED);
                assertErrorNamesPeer(listener.address());
            }
        }
    }

    @Test
    void shouldSurviveOutOfMemoryInHandshake() {
        try (Node node = open()) {
            final Listener listener = node.listen(HostPort.loopback(), this);
            failsInHandshake = true;
            try (EchoClient healthy = new EchoClient("tcp-nio", listener.address()).awaitOpen();
                    EchoClient failing = new EchoClient("tcp-nio", listener.address())) {
                healthy.roundTrip(32);
                assertThat(failing.awaitClosed()).isNotNull();
                healthy.roundTrip(32);
                assertThat(closeReasons).as("the handler never saw it open").isEmpty();
                assertErrorNamesPeer(listener.address());
            }
        }
    }

    private void assertErrorNamesPeer(final Address address) {
        assertThat(errors)
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageStartingWith("tcp-nio ran out of memory for input from 127.0.0.1:")
                        .hasMessageContaining(" at " + address.text())
                        .hasMessageContaining("Cannot reserve")
                        .hasMessageNotContaining("\n"));
    }

    private Node open() {
        final SocketOptions options =
                SocketOptions.of(Transports.installed().resolve("tcp-nio").settings());
        final NioStack stack = new NioStack(
                "tcp-nio",
                new InetFamily("tcp-nio", options),
                // The second peer runs out of memory.
                (socket, peer, isAccepted) -> peers.incrementAndGet() == 2
                        ? new OutOfMemoryChannel(socket)
                        : new ChannelFactory.PlainChannel(socket),
                new LengthPrefixFraming(options.maxMessageBytes(), options.batchBytes()),
                NioWaitStrategy.READ,
                ThreadingMode.INTERNAL,
                options.maxMessageBytes(),
                options.batchBytes(),
                options.connectTimeoutNs(),
                SocketOptions.MESSAGE_TIMEOUT.defaultValue().toNanos());
        return NioNode.open(stack, new YieldingIdleStrategy(), NodeContext.named("test", errors::add));
    }

    @Override
    public Delivery onMessage(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        connection.send(buffer, offset, length);
        return Delivery.CONSUMED;
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        if (reason != CloseReason.PEER_CLOSED && reason != CloseReason.LOCAL) {
            closeReasons.add(reason);
        }
    }

    private final class OutOfMemoryChannel extends DelegatingChannel {
        OutOfMemoryChannel(final SocketChannel socket) {
            super(socket);
        }

        @Override
        public boolean handshake() {
            reserve(failsInHandshake);
            return super.handshake();
        }

        @Override
        public int read(final ByteBuffer target) throws IOException {
            reserve(failsInRead);
            return super.read(target);
        }

        private static void reserve(final boolean shouldFail) {
            if (shouldFail) {
                throw new OutOfMemoryError("Cannot reserve 1048576 bytes of direct buffer memory");
            }
        }
    }
}
