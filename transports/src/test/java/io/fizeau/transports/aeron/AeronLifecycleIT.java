package io.fizeau.transports.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aeron-specific tests: many clients on one endpoint, addresses in use, invalid datagrams and stale directories. */
@Timeout(90)
@Tag("ci")
class AeronLifecycleIT {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int CLIENTS = 100;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    /**
     * Runs in isolation, because a driver in invoker mode reads one datagram per duty cycle. Without its own CPU, it
     * falls behind 100 connections and requests retransmission of everything.
     */
    @Tag("alone")
    @ParameterizedTest
    @ValueSource(
            strings = {"aeron-udp?termLength=64k&connectTimeout=30s", "aeron-ipc?termLength=64k&connectTimeout=30s"})
    void shouldServeAHundredClientsOnOneNode(final String spec) {
        final Node server = open(spec);
        final Listener listener = listen(server, spec);
        final Node client = open(spec);
        final AtomicInteger responses = new AtomicInteger();
        final List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            connections.add(client.connect(listener.address(), (connection, buffer, offset, length) -> {
                assertThat(connection.attachment()).isEqualTo(buffer.getInt(offset));
                responses.incrementAndGet();
                return Delivery.CONSUMED;
            }));
            // Aeron times out a node that is not polled.
            nodes.forEach(node -> node.poll(16));
        }
        pollUntil(() -> connections.stream().allMatch(connection -> connection.state() == ConnectionState.OPEN));
        final UnsafeBuffer message = new UnsafeBuffer(new byte[Integer.BYTES]);
        for (int i = 0; i < CLIENTS; i++) {
            connections.get(i).attach(i);
            message.putInt(0, i);
            assertThat(connections.get(i).send(message, 0, Integer.BYTES)).isEqualTo(SendStatus.ACCEPTED);
        }
        pollUntil(() -> responses.get() == CLIENTS);
        assertThat(listener.acceptedCount()).isEqualTo(CLIENTS);
        assertThat(errors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aeron-udp", "aeron-ipc"})
    void shouldReportAddressInUse(final String spec) {
        final Node server = open(spec);
        final Address boundAddress = listen(server, spec).address();
        assertThatThrownBy(() -> server.listen(boundAddress, AeronLifecycleIT::echo))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("taken");
        final Node other = open(spec);
        assertThatThrownBy(() -> other.listen(boundAddress, AeronLifecycleIT::echo))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("taken");
    }

    /** Stops polling for a while, which simulates a process pause or a host suspend. */
    @Test
    void shouldRecoverWithNewDriverAfterPause() {
        final String spec = "aeron-ipc";
        final Node server = open(spec);
        final Listener listener = listen(server, spec);
        final Connection before = open(spec).connect(listener.address(), AeronLifecycleIT::echo);
        pollUntil(() -> before.state() == ConnectionState.OPEN);

        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));

        pollUntil(() -> before.state() == ConnectionState.CLOSED
                && errors.stream().anyMatch(error -> error.getMessage().contains("continues with a new driver")));
        assertThat(errors).allMatch(TransportException.class::isInstance);
        assertSecondConnectionEchoes(open(spec), listener);
    }

    /** A fork opens its node while the server is still starting. */
    @Test
    void shouldConnectAndAcceptOverUdpAfterPause() {
        final String spec = "aeron-udp";
        final Listener listener = listen(open(spec), spec);
        final Connection before = open(spec).connect(listener.address(), AeronLifecycleIT::echo);
        pollUntil(() -> before.state() == ConnectionState.OPEN);
        final Node idleClient = open(spec);

        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));

        assertSecondConnectionEchoes(idleClient, listener);
        assertThat(errors).allMatch(TransportException.class::isInstance);
    }

    private void assertSecondConnectionEchoes(final Node client, final Listener listener) {
        final AtomicInteger responses = new AtomicInteger();
        final Connection after = client.connect(listener.address(), (from, buffer, offset, length) -> {
            responses.incrementAndGet();
            return Delivery.CONSUMED;
        });
        pollUntil(() -> after.state() == ConnectionState.OPEN);
        assertThat(after.send(new UnsafeBuffer(new byte[8]), 0, 8)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> responses.get() == 1);
        assertThat(listener.acceptedCount()).isEqualTo(2);
    }

    @Test
    void shouldRejectNonLocalAddress() {
        final Node server = open("aeron-udp");
        assertThatThrownBy(() -> server.listen(HostPort.parse("192.0.2.1:4000"), AeronLifecycleIT::echo))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("192.0.2.1:4000");
    }

    @Test
    void shouldSurviveInvalidDatagrams() throws IOException {
        final Node server = open("aeron-udp");
        final Listener listener = listen(server, "aeron-udp");
        final int port = ((HostPort) listener.address()).port();
        try (DatagramSocket attacker = new DatagramSocket()) {
            final byte[] garbage = new byte[200];
            for (int i = 0; i < 256; i++) {
                Arrays.fill(garbage, (byte) i);
                attacker.send(new DatagramPacket(garbage, garbage.length, InetAddress.getLoopbackAddress(), port));
            }
        }
        final Node client = open("aeron-udp");
        final AtomicInteger responses = new AtomicInteger();
        final Connection connection = client.connect(listener.address(), (from, buffer, offset, length) -> {
            responses.incrementAndGet();
            return Delivery.CONSUMED;
        });
        pollUntil(() -> connection.state() == ConnectionState.OPEN);
        assertThat(connection.send(new UnsafeBuffer(new byte[8]), 0, 8)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> responses.get() == 1);
    }

    @Test
    void shouldReportSocketBufferLimit() {
        assertThatThrownBy(() -> open("aeron-udp?windowBytes=256m"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("windowBytes=268435456")
                .hasMessageContaining("sysctl -w");
    }

    /** Runs in isolation, because any other Aeron node on this host also deletes stale directories. */
    @Tag("alone")
    @Test
    void shouldDeleteStaleDirectoryAndItsOwn() throws IOException {
        final Path parent = DriverDirectories.parent();
        // This PID is above Linux's max.
        final Path stale = Files.createDirectories(parent.resolve("fizeau-aeron-999999999-1"));
        Files.writeString(stale.resolve("cnc.dat"), "left by a killed process");
        Files.writeString(parent.resolve(stale.getFileName() + DriverDirectory.LOCK_SUFFIX), "999999999");
        final String prefix = "fizeau-aeron-" + ProcessHandle.current().pid() + '-';
        open("aeron-udp");
        assertThat(stale).doesNotExist();
        assertThat(countEntries(parent, prefix))
                .as("the directory and its lock file")
                .isEqualTo(2);
        nodes.forEach(Node::close);
        assertThat(countEntries(parent, prefix)).isZero();
    }

    private Node open(final String spec) {
        final Node node = Transports.installed().resolve(spec).open(NodeContext.named("life", errors::add));
        nodes.add(node);
        return node;
    }

    private static Listener listen(final Node node, final String spec) {
        return node.listen(Transports.installed().resolve(spec).loopbackAddress(), AeronLifecycleIT::echo);
    }

    private void pollUntil(final BooleanSupplier isDone) {
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs)
                    .as("time waited, errors %s", errors)
                    .isLessThan(TIMEOUT_NS);
            nodes.forEach(node -> node.poll(16));
        }
    }

    private static long countEntries(final Path parent, final String prefix) {
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(path -> path.getFileName().toString().startsWith(prefix))
                    .count();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Delivery echo(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        return connection.send(buffer, offset, length) == SendStatus.BACK_PRESSURED
                ? Delivery.RETRY
                : Delivery.CONSUMED;
    }
}
