package io.fizeau.transports.datagram.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A client and an echo server with a relay between them, all driven by the thread of the test. */
final class EchoPair implements ConnectionHandler, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final List<CloseReason> serverCloseReasons = new ArrayList<>();
    private final List<Integer> serverReceived = new ArrayList<>();
    private final List<Integer> responses = new ArrayList<>();
    private final Node server;
    private final Node client;
    private final Listener listener;
    private final RecordingUdpProxy relay;
    private final Connection connection;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[Integer.BYTES]);
    private @Nullable CloseReason clientCloseReason;
    private int sequence;

    EchoPair(final String spec) throws IOException {
        this(spec, spec);
    }

    EchoPair(final String serverSpec, final String clientSpec) throws IOException {
        final var transport = Transports.installed().resolve(serverSpec);
        server = transport.open(NodeContext.named("server", errors::add));
        listener = server.listen(transport.loopbackAddress(), new ServerHandler());
        relay = new RecordingUdpProxy(listener.address());
        client = Transports.installed().resolve(clientSpec).open(NodeContext.named("client", errors::add));
        connection = client.connect(relay.address(), this);
    }

    EchoPair awaitOpen() throws IOException {
        pumpUntil("an open connection", () -> connection.state() == ConnectionState.OPEN);
        return this;
    }

    /** Sends a message and asserts that exactly its echo is received. */
    void roundTrip() throws IOException {
        message.putInt(0, ++sequence);
        responses.clear();
        assertThat(connection.send(message, 0, Integer.BYTES)).isEqualTo(SendStatus.ACCEPTED);
        pumpUntil("the echo of message " + sequence, () -> !responses.isEmpty());
        assertThat(responses).containsExactly(sequence);
    }

    void pumpUntil(final String description, final BooleanSupplier condition) throws IOException {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            pump();
            if (System.nanoTime() - startNs > TIMEOUT.toNanos()) {
                throw new AssertionError("timed out waiting for " + description + "; " + connection + "; server "
                        + counters(server) + "; client " + counters(client));
            }
        }
    }

    void pump() throws IOException {
        client.poll(16);
        relay.pump();
        server.poll(16);
        relay.pump();
    }

    static Map<String, Long> counters(final Node node) {
        return ((DatagramCounterSource) node).datagramCounters();
    }

    long serverCounter(final String counter) {
        return counters(server).get(counter);
    }

    long clientCounter(final String counter) {
        return counters(client).get(counter);
    }

    Node server() {
        return server;
    }

    Node client() {
        return client;
    }

    Listener listener() {
        return listener;
    }

    RecordingUdpProxy relay() {
        return relay;
    }

    Connection connection() {
        return connection;
    }

    /** Returns the sequence numbers that the server's handler received, in order. */
    List<Integer> serverReceived() {
        return serverReceived;
    }

    List<CloseReason> serverCloseReasons() {
        return serverCloseReasons;
    }

    @Nullable
    CloseReason clientCloseReason() {
        return clientCloseReason;
    }

    @Override
    public Delivery onMessage(final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        responses.add(buffer.getInt(offset));
        return Delivery.CONSUMED;
    }

    @Override
    public void onClosed(final Connection closed, final CloseReason reason) {
        clientCloseReason = reason;
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
        relay.close();
        assertThat(errors).isEmpty();
    }

    private final class ServerHandler implements ConnectionHandler {
        @Override
        public Delivery onMessage(
                final Connection from, final DirectBuffer buffer, final int offset, final int length) {
            if (from.send(buffer, offset, length) != SendStatus.ACCEPTED) {
                return Delivery.RETRY;
            }
            serverReceived.add(buffer.getInt(offset));
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection closed, final CloseReason reason) {
            serverCloseReasons.add(reason);
        }
    }
}
