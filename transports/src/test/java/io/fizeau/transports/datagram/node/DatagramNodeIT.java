package io.fizeau.transports.datagram.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
@Tag("ci")
class DatagramNodeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @ParameterizedTest
    @CsvSource({
        "udp?mtu=255, 256 to 65507",
        "udp?mtu=65508, 256 to 65507",
        "udp?liveness=499ms, 500ms",
        "udp?connectTimeout=0ms, 1ms",
        "arq-selective?windowDatagrams=1, 2 to 16384",
        "arq-selective?windowDatagrams=16385, 2 to 16384",
        "arq-selective?maxMessage=0, 1 to 1048576",
        "arq-selective?maxMessage=2m, 1 to 1048576"
    })
    void shouldReportValidRangeOfOption(final String spec, final String range) {
        assertThatThrownBy(() -> Transports.installed().resolve(spec))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(spec.substring(spec.indexOf('?') + 1))
                .hasMessageContaining(range);
    }

    @Test
    void shouldRejectInapplicableOptions() {
        assertThatThrownBy(() -> Transports.installed().resolve("udp?windowDatagrams=8"))
                .hasMessageContaining("unknown option");
        assertThatThrownBy(() -> Transports.installed().resolve("udp?maxMessage=8"))
                .hasMessageContaining("unknown option");
    }

    @ParameterizedTest
    @CsvSource({"udp, 1456", "udp?mtu=8k, 8176", "udp?mtu=65507, 65491", "arq-selective?maxMessage=100k, 102400"})
    void shouldRejectMessageAboveMaxLength(final String spec, final int limit) throws IOException {
        assertThat(Transports.installed().resolve(spec).guarantees().maxMessageBytes())
                .isEqualTo(limit);
        try (EchoPair pair = new EchoPair(spec).awaitOpen()) {
            assertThat(pair.connection().maxMessageBytes()).isEqualTo(limit);
            final UnsafeBuffer message = new UnsafeBuffer(new byte[limit + 1]);
            assertThat(pair.connection().send(message, 0, limit + 1)).isEqualTo(SendStatus.TOO_LONG);
            assertThat(pair.connection().send(message, 0, limit)).isEqualTo(SendStatus.ACCEPTED);
            pair.pumpUntil("the max-length message", () -> pair.serverReceived().size() == 1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "udp, udp?mtu=1400",
        "arq-selective, arq-selective?windowDatagrams=64",
        "arq-selective, arq-selective?maxMessage=1k"
    })
    void shouldRejectPeerWithMismatchedOptions(final String server, final String client) throws IOException {
        try (EchoPair pair = new EchoPair(server, client)) {
            pair.pumpUntil("the close", () -> pair.clientCloseReason() != null);
            assertThat(pair.clientCloseReason()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertThat(pair.listener().rejectedCount()).isEqualTo(1);
            assertThat(pair.listener().acceptedCount()).isZero();
            assertThat(pair.serverCounter("refused")).isEqualTo(1);
        }
    }

    @Test
    void shouldDetectUnreachablePortImmediately() throws IOException {
        try (EchoPair pair = new EchoPair("udp?connectTimeout=300s&liveness=3600s").awaitOpen()) {
            pair.roundTrip();
            pair.relay().closeClientSide();
            pair.connection().send(new UnsafeBuffer(new byte[4]), 0, 4);
            pair.pumpUntil("the close", () -> pair.clientCloseReason() != null);
            assertThat(pair.clientCloseReason()).isEqualTo(CloseReason.PEER_LOST);
            final Connection unreachable = pair.client().connect(pair.relay().address(), pair);
            pair.pumpUntil("the second close", () -> unreachable.closeReason() != null);
            assertThat(unreachable.closeReason()).isEqualTo(CloseReason.UNREACHABLE);
        }
    }

    @Tag("alone")
    @Test
    void shouldDetectSilentPeerWithinIdleTimeout() throws IOException {
        retryOnStall(stalls -> {
            try (EchoPair pair = new EchoPair("udp?liveness=500ms").awaitOpen()) {
                final long startNs = System.nanoTime();
                pair.roundTrip();
                while (pair.clientCloseReason() == null) {
                    stalls.sample();
                    pair.client().poll(1); // the relay is not pumped
                    assertThat(System.nanoTime() - startNs).isLessThan(TIMEOUT.toNanos());
                }
                assertThat(pair.clientCloseReason()).isEqualTo(CloseReason.PEER_LOST);
                assertThat(System.nanoTime() - startNs)
                        .isGreaterThan(Duration.ofMillis(400).toNanos());
            }
        });
    }

    @Tag("alone")
    @Test
    void shouldNotTimeOutPeerWithUndeliveredMessages() throws IOException {
        retryOnStall(stalls -> {
            try (EchoPair pair = new EchoPair("arq-selective?liveness=500ms&sends=batched").awaitOpen()) {
                final UnsafeBuffer message = new UnsafeBuffer(new byte[4]);
                SendStatus status = SendStatus.ACCEPTED;
                while (status == SendStatus.ACCEPTED) {
                    status = pair.connection().send(message, 0, 4);
                }
                pair.connection().flush();
                final long startNs = System.nanoTime();
                while (System.nanoTime() - startNs < Duration.ofSeconds(2).toNanos()) {
                    stalls.sample();
                    pair.client().poll(16);
                    pair.relay().pump();
                    pair.server().poll(1); // each poll delivers one message from the backlog
                    pair.relay().pump();
                    LockSupport.parkNanos(5_000_000); // a datagram holds nearly 200 messages
                }
                assertThat(pair.serverCloseReasons()).isEmpty();
                assertThat(pair.clientCloseReason()).isNull();
            }
        });
    }

    @Tag("alone")
    @Test
    void shouldKeepIdleConnectionAlive() throws IOException {
        retryOnStall(stalls -> {
            try (EchoPair pair = new EchoPair("udp?liveness=500ms").awaitOpen()) {
                final long startNs = System.nanoTime();
                pair.pumpUntil("three times the liveness", () -> {
                    stalls.sample();
                    return System.nanoTime() - startNs > Duration.ofMillis(1500).toNanos();
                });
                assertThat(pair.clientCloseReason()).isNull();
                assertThat(pair.serverCloseReasons()).isEmpty();
                pair.roundTrip();
            }
        });
    }

    @Test
    void shouldFreeThePortOfAClosedListenerWithItsLastConnection() throws IOException {
        try (EchoPair pair = new EchoPair("udp").awaitOpen()) {
            pair.roundTrip();
            final Address address = pair.listener().address();
            pair.listener().close();
            pair.roundTrip();
            assertThatThrownBy(() -> pair.server().listen(address, (c, b, o, l) -> Delivery.CONSUMED))
                    .hasMessageContaining("is taken");
            pair.connection().close();
            pair.pumpUntil(
                    "the server-side close", () -> !pair.serverCloseReasons().isEmpty());
            pair.server().listen(address, (c, b, o, l) -> Delivery.CONSUMED).close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-stop-and-wait", "arq-go-back-n", "arq-selective", "arq-nak", "arq-fec"})
    void shouldAllocateNothingForAnEcho(final String spec) throws IOException {
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final ConfiguredTransport transport = Transports.installed().resolve(spec);
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        final long[] echoed = {0};
        try (Node server = transport.open(NodeContext.named("server", errors::add));
                Node client = transport.open(NodeContext.named("client", errors::add))) {
            final Listener listener = server.listen(transport.loopbackAddress(), DatagramNodeIT::echo);
            final Connection connection = client.connect(listener.address(), (c, b, o, l) -> {
                echoed[0]++;
                return Delivery.CONSUMED;
            });
            while (connection.state() == ConnectionState.CONNECTING) {
                client.poll(1);
                server.poll(1);
            }
            final UnsafeBuffer message = new UnsafeBuffer(new byte[64]);
            final int count = 2_000;
            long minAllocatedBytes = Long.MAX_VALUE;
            final long startNs = System.nanoTime();
            while (minAllocatedBytes > 0 && System.nanoTime() - startNs < 3 * TIMEOUT.toNanos()) {
                final long before =
                        bean.getThreadAllocatedBytes(Thread.currentThread().getId());
                for (int i = 0; i < count; i++) {
                    final long due = echoed[0] + 1;
                    connection.send(message, 0, 64);
                    while (echoed[0] < due) {
                        server.poll(16);
                        connection.poll(16);
                    }
                }
                minAllocatedBytes = Math.min(
                        minAllocatedBytes,
                        bean.getThreadAllocatedBytes(Thread.currentThread().getId()) - before);
            }
            assertThat(minAllocatedBytes)
                    .as("bytes for " + count + " echoes at both ends")
                    .isZero();
        }
        assertThat(errors).isEmpty();
    }

    /** Uses two nodes with internal threads whose callbacks send on each other's connection. */
    @Test
    void shouldNotDeadlockWhenTwoNodesForwardToEachOther() throws InterruptedException {
        final int rounds = 20_000;
        final ConfiguredTransport transport =
                Transports.installed().resolve("arq-selective?threading=internal&idle=yield");
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        final CountDownLatch passed = new CountDownLatch(rounds);
        try (Node echo = transport.open(NodeContext.named("echo", errors::add));
                Node left = transport.open(NodeContext.named("left", errors::add));
                Node right = transport.open(NodeContext.named("right", errors::add))) {
            final Address address =
                    echo.listen(HostPort.loopback(), DatagramNodeIT::echo).address();
            final List<Connection> both = new ArrayList<>();
            both.add(left.connect(address, (c, b, o, l) -> forward(both.get(1), b, o, l, passed)));
            both.add(right.connect(address, (c, b, o, l) -> forward(both.get(0), b, o, l, passed)));
            Connections.awaitOpen(left, both.get(0), TIMEOUT);
            Connections.awaitOpen(right, both.get(1), TIMEOUT);
            final UnsafeBuffer token = new UnsafeBuffer(new byte[32]);
            for (int i = 0; i < 16; i++) {
                both.get(i % 2).send(token, 0, 32);
            }
            long remaining = rounds;
            while (!passed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                assertThat(passed.getCount())
                        .as("remaining rounds must decrease")
                        .isLessThan(remaining);
                remaining = passed.getCount();
            }
        }
        assertThat(errors).isEmpty();
    }

    /**
     * Retries a failed trial if this thread, which polls both nodes, stalled long enough to cause a legitimate idle
     * timeout.
     */
    private static void retryOnStall(final Trial trial) throws IOException {
        for (int attempt = 1; ; attempt++) {
            final PauseTracker stalls = new PauseTracker();
            try {
                trial.run(stalls);
                return;
            } catch (final AssertionError e) {
                stalls.sample();
                if (attempt == 10 || stalls.maxStallNs < Duration.ofMillis(100).toNanos()) {
                    throw e;
                }
            }
        }
    }

    /** A test body for {@link #retryOnStall}. */
    @FunctionalInterface
    private interface Trial {
        void run(PauseTracker stalls) throws IOException;
    }

    /** Tracks the longest interval between two samples. */
    private static final class PauseTracker {
        private long lastNs = System.nanoTime();
        private long maxStallNs;

        void sample() {
            final long nowNs = System.nanoTime();
            maxStallNs = Math.max(maxStallNs, nowNs - lastNs);
            lastNs = nowNs;
        }
    }

    private static Delivery forward(
            final Connection to,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final CountDownLatch passed) {
        final SendStatus status = to.send(buffer, offset, length);
        if (status == SendStatus.BACK_PRESSURED) {
            return Delivery.RETRY;
        }
        passed.countDown();
        return Delivery.CONSUMED;
    }

    private static Delivery echo(
            final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
        return connection.send(buffer, offset, length) == SendStatus.ACCEPTED ? Delivery.CONSUMED : Delivery.RETRY;
    }
}
