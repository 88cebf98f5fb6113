package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.suite.FaultyTransport;
import io.fizeau.core.address.Address;
import io.fizeau.core.cluster.ClusterProtocol;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Option;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.transports.keys.KeyDirectoryGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory budget of every registered transport, and of every registered layer over {@code tcp-nio}. */
@Tag("ci")
class MemoryBudgetIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** The flood goes on without a response after this time: datagrams get lost, and sends get back pressure. */
    private static final Duration RESPONSE_WAIT = Duration.ofMillis(100);

    private static final int HEAP_MIB = 40;
    private static final int FLOOD_PEERS = 40;
    private static final int SMALL_BYTES = 32;
    private static final int MAX_MESSAGES = 64;
    private static final long ALL_BYTES = Long.MAX_VALUE / 4;
    private static final UnsafeBuffer ZEROS = new UnsafeBuffer(new byte[1_000_000]);

    @TempDir
    static Path home;

    @BeforeAll
    static void createKeys() {
        KeyDirectoryGenerator.generateIfAbsent(home.resolve("keys"));
    }

    static Stream<String> specs() {
        Transports registry = Transports.installed();
        return Stream.concat(
                registry.transports().values().stream()
                        .filter(transport -> !(transport instanceof FaultyTransport))
                        .map(transport -> transport.name() + keys(transport.options())),
                registry.layers().values().stream()
                        .filter(layer -> !(layer instanceof ClusterProtocol))
                        .map(layer -> "tcp-nio+" + layer.name()));
    }

    static Stream<String> crossProcessSpecs() {
        return specs().filter(spec -> resolve(spec).guarantees().has(Guarantee.CROSSES_PROCESSES));
    }

    private static String keys(List<Option<?>> options) {
        return options.contains(KeyDirectory.KEYS) ? "?keys=" + home.resolve("keys") : "";
    }

    /** Finds buffers that the budget does not count: the peers stay connected, and send more than the heap holds. */
    @ParameterizedTest
    @MethodSource("crossProcessSpecs")
    void shouldKeepServingDuringAFloodOfLargeMessages(String spec) throws IOException, InterruptedException {
        ConfiguredTransport transport = resolve(spec);
        List<String> flags = List.of(
                "-Xmx" + HEAP_MIB + "m",
                "-XX:-UseSerialGC", // selected by the build through JAVA_TOOL_OPTIONS
                "-XX:+UseG1GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:TieredStopAtLevel=1");
        try (FizeauProcess serve = FizeauProcess.start(home, flags, "serve", "--cpu", "none", "--transport", spec);
                Node attacker = open(transport);
                Node client = open(transport)) {
            serve.whileRunning().until(() -> serve.out().contains("Client:"));
            Address address = ServeSurvivalIT.address(serve);
            Runnable poll = () -> {
                if (!serve.handle().isAlive()) {
                    throw new AssertionError("the server exited: " + serve.out() + serve.err());
                }
                attacker.poll(MAX_MESSAGES);
                client.poll(MAX_MESSAGES);
            };
            Peer established = new Peer(client, address, poll);
            assertThat(established.isServed()).as("served before the flood").isTrue();

            int length = Math.min(ZEROS.capacity(), transport.guarantees().maxMessageBytes());
            List<Peer> flood = new ArrayList<>();
            for (int i = 0; i < FLOOD_PEERS; i++) {
                Peer peer = new Peer(attacker, address, poll);
                flood.add(peer);
                peer.exchange(length, Math.min(MAX_MESSAGES, ZEROS.capacity() / length), RESPONSE_WAIT);
            }
            assertThat(established.isServed())
                    .as(() -> "served during the flood: " + serve.err())
                    .isTrue();
            flood.forEach(peer -> peer.connection.close());

            assertThat(within(TIMEOUT, () -> new Peer(client, address, poll).isServed()))
                    .as("served after the flood")
                    .isTrue();
            assertThat(serve.err()).doesNotContain("OutOfMemoryError", "direct buffer memory");
            CloseHelper.closeAll(attacker, client);
            serve.signal("TERM"); // so that it deletes its files
            serve.exitStatus();
        }
    }

    @ParameterizedTest
    @MethodSource("specs")
    void shouldRejectPeersWhileTheBudgetIsExhaustedAndLeakNothing(String spec) {
        ConfiguredTransport transport = resolve(spec);
        MemoryBudget heap = MemoryBudget.ofProcess(false);
        MemoryBudget offHeap = MemoryBudget.ofProcess(true);
        long baselineBytes = heap.usedBytes() + offHeap.usedBytes();
        try (Node server = open(transport);
                Node client = open(transport)) {
            Listener listener = server.listen(transport.loopbackAddress(), MemoryBudgetIT::echo);
            Runnable poll = () -> {
                server.poll(MAX_MESSAGES);
                client.poll(MAX_MESSAGES);
            };
            assertThat(new Peer(client, listener.address(), poll).isServed()).isTrue();

            heap.release(-ALL_BYTES);
            offHeap.release(-ALL_BYTES);
            try {
                Peer peer = new Peer(client, listener.address(), poll);
                within(TIMEOUT, () -> {
                    peer.poll();
                    return listener.rejectedCount() > 0;
                });
                assertThat(listener.rejectedCount()).isPositive();
            } finally {
                heap.release(ALL_BYTES);
                offHeap.release(ALL_BYTES);
            }

            assertThat(within(TIMEOUT, () -> new Peer(client, listener.address(), poll).isServed()))
                    .isTrue();
        }
        assertThat(heap.usedBytes() + offHeap.usedBytes()).isLessThanOrEqualTo(baselineBytes);
    }

    /** The standard preset opens 10,000 connections to a server whose heap of 512 MiB admits 288 MiB. */
    @ParameterizedTest
    @MethodSource("connectionSuiteSpecs")
    void shouldFitTenThousandConnectionsWithSmallMessages(String spec) {
        assertThat(10_000 * reservedHeapBytes(spec, SMALL_BYTES)).isBetween(1L, 288L << 20);
    }

    static Stream<String> connectionSuiteSpecs() {
        return specs().filter(spec -> spec.matches("(uds|(tcp|tls)-(nio|blocking))([?].*)?"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 16_000})
    void shouldCountTheBuffersOfLargeTlsRecords(int length) {
        assertThat(reservedHeapBytes("tls-blocking?keys=" + home.resolve("keys"), length)
                        - reservedHeapBytes("tcp-blocking", length))
                .isGreaterThanOrEqualTo(64 << 10);
    }

    /** Returns the heap that one connection has reserved after one round trip, and checks that closing releases it. */
    private static long reservedHeapBytes(String spec, int length) {
        ConfiguredTransport transport = resolve(spec);
        MemoryBudget heap = MemoryBudget.ofProcess(false);
        long baselineBytes = heap.usedBytes();
        long reservedBytes;
        try (Node node = open(transport)) {
            Listener listener = node.listen(transport.loopbackAddress(), MemoryBudgetIT::echo);
            Peer peer = new Peer(node, listener.address(), () -> node.poll(MAX_MESSAGES));
            peer.exchange(length, 1, TIMEOUT);
            assertThat(peer.responses).hasValue(1);
            reservedBytes = heap.usedBytes() - baselineBytes;
        }
        await().atMost(TIMEOUT).until(() -> heap.usedBytes() <= baselineBytes);
        return reservedBytes;
    }

    private static Delivery echo(Connection connection, DirectBuffer buffer, int offset, int length) {
        SendStatus status = connection.send(buffer, offset, length);
        connection.flush();
        return status == SendStatus.BACK_PRESSURED ? Delivery.RETRY : Delivery.CONSUMED;
    }

    private static ConfiguredTransport resolve(String spec) {
        return Transports.installed().resolve(spec);
    }

    private static Node open(ConfiguredTransport transport) {
        return transport.open(NodeContext.named("budget", error -> {}));
    }

    private static boolean within(Duration timeout, BooleanSupplier condition) {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(1);
        }
        return true;
    }

    private static final class Peer {
        private final AtomicInteger responses = new AtomicInteger();
        private final Runnable pollNodes;
        private final Connection connection;
        private int sent;

        Peer(Node client, Address address, Runnable pollNodes) {
            ConnectionHandler handler = (from, buffer, offset, length) -> {
                responses.incrementAndGet();
                return Delivery.CONSUMED;
            };
            this.pollNodes = pollNodes;
            this.connection = client.connect(address, handler);
        }

        void poll() {
            pollNodes.run();
            connection.poll(MAX_MESSAGES);
        }

        boolean isServed() {
            int before = responses.get();
            within(TIMEOUT, () -> {
                exchange(SMALL_BYTES, 1, RESPONSE_WAIT);
                return responses.get() > before || connection.state() == ConnectionState.CLOSED;
            });
            return responses.get() > before;
        }

        /** Sends messages, and returns after their responses, the end of the connection or the timeout. */
        void exchange(int length, int count, Duration timeout) {
            int total = sent + count;
            within(timeout, () -> {
                while (sent < total && connection.send(ZEROS, 0, length) == SendStatus.ACCEPTED) {
                    sent++;
                }
                connection.flush();
                poll();
                return responses.get() >= total || connection.state() == ConnectionState.CLOSED;
            });
        }
    }
}
