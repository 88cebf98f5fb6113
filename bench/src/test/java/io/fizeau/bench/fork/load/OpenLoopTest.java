package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.ControlFrameType;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("ci")
class OpenLoopTest {
    private static final int MESSAGES = 2_000;
    /** The deadline for tests with loss; each phase with a lost message waits this long. */
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(2);

    /** The deadline for tests without loss; long enough for a busy host. */
    private static final long LONG_DEADLINE_NS = TimeUnit.SECONDS.toNanos(30);

    @ParameterizedTest
    @CsvSource({"constant, 1, SENDER", "poisson, 3, SENDER", "burst:8, 1, RECEIVER", "constant, 4, RECEIVER"})
    void shouldAccountForEveryMessageWithoutFaults(
            final String arrivals, final int connections, final ResponseThread delivery) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings(arrivals, connections, delivery))) {
            loop.verify(100);
            for (int phase = 0; phase < 3; phase++) {
                final PhaseReport report = run(loop);
                final OpenLoopCounts counts = report.counts();
                assertThat(counts.accepted()).isGreaterThanOrEqualTo(MESSAGES);
                assertThat(counts.onTime() + counts.late()).isEqualTo(counts.accepted());
                assertThat(counts.duplicated() + counts.reordered() + counts.corrupt() + counts.stale())
                        .isZero();
                assertThat(report.responseTime().count()).isEqualTo(counts.scheduled());
                assertThat(report.serviceTime().count()).isEqualTo(counts.accepted());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SENDER", "RECEIVER"})
    void shouldLogResponseTimesUpToCapacity(final ResponseThread delivery) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings("constant", 1, delivery))) {
            final DeliveryLog deliveryLog = new DeliveryLog(MESSAGES / 2);
            loop.logDeliveriesInto(deliveryLog);
            final long startNs = System.nanoTime();
            final OpenLoopCounts counts = run(loop).counts();
            final long[] times = deliveryLog.messages(0).stream()
                    .mapToLong(MessageTimes::arrivalNs)
                    .toArray();
            assertThat(times).hasSize(MESSAGES / 2).isSorted();
            assertThat(times[0]).isGreaterThanOrEqualTo(startNs);
            assertThat(times[times.length - 1]).isLessThanOrEqualTo(System.nanoTime());
            assertThat(deliveryLog.overflowCount()).isEqualTo(counts.accepted() - times.length);
            deliveryLog.clear();
            assertThat(deliveryLog.messages(0)).isEmpty();
            assertThat(deliveryLog.overflowCount()).isZero();
        }
    }

    @Test
    void shouldAllocateAlmostNothingDuringPhase() {
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assumeTrue(bean.isThreadAllocatedMemoryEnabled(), "this JVM does not count allocation by thread");
        final long threadId = Thread.currentThread().getId();
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings("constant", 1, ResponseThread.SENDER))) {
            loop.reserve(60); // also covers messages scheduled while a thread is preempted
            run(loop);
            // Take the minimum of several rounds: one round of interpreted code on a busy host allocated 19 kB.
            long minBytes = Long.MAX_VALUE;
            for (int round = 0; round < 20 && minBytes >= 4L * MESSAGES; round++) {
                final long beforeBytes = bean.getThreadAllocatedBytes(threadId);
                loop.begin(MessageCheck.SEQUENCE);
                for (int i = 0; i < MESSAGES; i++) {
                    loop.sendNext();
                }
                loop.finish();
                minBytes = Math.min(minBytes, bean.getThreadAllocatedBytes(threadId) - beforeBytes);
                assertThat(loop.report().counts().accepted()).isGreaterThanOrEqualTo(MESSAGES);
            }
            assertThat(minBytes).isLessThan(4L * MESSAGES);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, SENDER", "1, RECEIVER", "3, RECEIVER"})
    void shouldReportUsefulPollFractionForAnyPollingThread(final int connections, final ResponseThread delivery) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings("constant", connections, delivery))) {
            run(loop);
            assertThat(loop.usefulPollFraction()).isGreaterThan(0).isLessThan(1);
        }
    }

    @Test
    void shouldLogOneConnectionOnly() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings("constant", 2, ResponseThread.SENDER))) {
            assertThatThrownBy(() -> loop.logDeliveriesInto(new DeliveryLog(1)))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("connections=2");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 1, SENDER", "2, 1, SENDER", "3, 3, SENDER", "4, 3, RECEIVER"})
    void shouldCountInjectedFaults(final long seed, final int connections, final ResponseThread delivery) {
        final FaultInjectingHandler injector = new FaultInjectingHandler(seed);
        try (LoadFixture rig = new LoadFixture(Fault.NONE, injector);
                OpenLoop loop = rig.openLoop(settings("constant", connections, delivery, DEADLINE_NS))) {
            long delayedBefore = 0;
            for (int phase = 1; phase <= 3; phase++) {
                final PhaseReport report = run(loop);
                final OpenLoopCounts counts = report.counts();
                final FaultCounts faults = injector.faults(phase);
                assertThat(counts.accepted()).as("seed %d", seed).isEqualTo(faults.seen);
                assertThat(counts.lost()).isEqualTo(faults.lost + faults.corrupted + faults.delayed);
                assertThat(counts.duplicated()).isEqualTo(faults.duplicated);
                assertThat(counts.reordered()).isEqualTo(faults.reordered);
                assertThat(counts.corrupt()).isEqualTo(faults.corrupted);
                assertThat(counts.stale()).isEqualTo(delayedBefore);
                assertThat(faults.lost * faults.duplicated * faults.reordered * faults.corrupted * faults.delayed)
                        .as("each happened")
                        .isPositive();
                // Missing messages are recorded with the deadline as their latency.
                assertThat(report.responseTime().count()).isEqualTo(counts.scheduled());
                assertThat(report.responseTime().maxNs()).isGreaterThanOrEqualTo(DEADLINE_NS);
                delayedBefore = faults.delayed;
            }
        }
    }

    @Test
    void shouldFailVerificationOnCorruption() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.CORRUPT);
                OpenLoop loop = rig.openLoop(settings("constant", 1, ResponseThread.SENDER, DEADLINE_NS / 4))) {
            assertThatThrownBy(() -> loop.verify(300))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, SENDER", "8, SENDER", "8, RECEIVER"})
    void shouldKeepWindowInFlight(final int window, final ResponseThread delivery) {
        final FullWindowHandler server = new FullWindowHandler(window);
        try (LoadFixture rig = new LoadFixture(Fault.NONE, server);
                OpenLoop loop = rig.openLoop(settings("constant", 1, delivery))) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                assertThat(loop.sendWindowed(window)).isEqualTo(i);
            }
            final PhaseReport report = loop.endPhase();
            assertThat(report.counts().onTime()).isEqualTo(MESSAGES);
            assertThat(server.maxInFlight()).isEqualTo(window);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, SENDER", "3, SENDER", "1, RECEIVER"})
    void shouldFailImmediatelyWhenServerCloses(final int connections, final ResponseThread delivery) {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                OpenLoop loop = rig.openLoop(settings("constant", connections, delivery))) {
            run(loop);
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                loop.sendNext();
            }
            rig.closeServer();
            assertThatThrownBy(() -> sendForever(loop))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("connection is closed");
        }
    }

    /** The connection stays open, as with shared memory after the server process was killed. */
    @ParameterizedTest
    @CsvSource({"SENDER", "RECEIVER"})
    void shouldFailBeforeTimeoutWhenServerDiesSilently(final ResponseThread delivery) {
        final KillableServer server = new KillableServer();
        try (LoadFixture rig = new LoadFixture(Fault.NONE, server);
                OpenLoop loop = rig.openLoop(settings("constant", 1, delivery), server)) {
            run(loop);
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                loop.sendNext();
            }
            server.kill();
            assertThatThrownBy(() -> sendForever(loop))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the server is gone")
                    .hasMessageContaining("killed");
        }
    }

    /** Sends until the loop throws. */
    private static void sendForever(final OpenLoop loop) {
        while (true) {
            loop.sendNext();
        }
    }

    private static PhaseReport run(final OpenLoop loop) {
        loop.begin(MessageCheck.SEQUENCE);
        for (int i = 0; i < MESSAGES; i++) {
            assertThat(loop.sendNext()).isEqualTo(i);
        }
        return loop.endPhase();
    }

    private static OpenLoopSettings settings(
            final String arrivals, final int connections, final ResponseThread delivery) {
        return settings(arrivals, connections, delivery, LONG_DEADLINE_NS);
    }

    private static OpenLoopSettings settings(
            final String arrivals, final int connections, final ResponseThread delivery, final long deadlineNs) {
        return new OpenLoopSettings(Arrivals.parse(arrivals, 20_000, 1), deadlineNs, connections, delivery);
    }

    /** Responds only after a full window has arrived, so the loop must keep exactly one window in flight. */
    private static final class FullWindowHandler implements ConnectionHandler {
        private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
        private final List<byte[]> held = new ArrayList<>();
        private final int window;
        private int maxInFlight;

        FullWindowHandler(final int window) {
            this.window = window;
        }

        synchronized int maxInFlight() {
            return maxInFlight;
        }

        @Override
        public void onOpen(final Connection connection) {
            echoHandler.onOpen(connection);
        }

        @Override
        public synchronized Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (ControlFrame.isControl(buffer, offset, length)) {
                return echoHandler.onMessage(connection, buffer, offset, length);
            }
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            held.add(message);
            maxInFlight = Math.max(maxInFlight, held.size());
            if (held.size() == window) {
                held.forEach(each -> connection.send(new UnsafeBuffer(each), 0, each.length));
                held.clear();
            }
            return Delivery.CONSUMED;
        }
    }

    /** A server that stops responding when killed. */
    private static final class KillableServer implements ConnectionHandler, PeerMonitor {
        private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
        private volatile boolean isAlive = true;

        void kill() {
            isAlive = false;
        }

        @Override
        public boolean isAlive() {
            return isAlive;
        }

        @Override
        public String serverError() {
            return isAlive ? "" : "killed";
        }

        @Override
        public void onOpen(final Connection connection) {
            echoHandler.onOpen(connection);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return isAlive ? echoHandler.onMessage(connection, buffer, offset, length) : Delivery.CONSUMED;
        }
    }

    /** The faults injected in one phase. */
    private static final class FaultCounts {
        private long seen;
        private long lost;
        private long duplicated;
        private long reordered;
        private long corrupted;
        private long delayed;
    }

    /** An echo handler that injects and counts seeded faults. */
    private static final class FaultInjectingHandler implements ConnectionHandler {
        private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
        private final List<FaultCounts> phases = new ArrayList<>();
        private final List<Runnable> delayed = new ArrayList<>();
        private final Map<Connection, byte[]> held = new HashMap<>();
        private final SplittableRandom random;
        private FaultCounts faults = new FaultCounts();

        FaultInjectingHandler(final long seed) {
            this.random = new SplittableRandom(seed);
        }

        /** Returns the counts of a finished phase; messages still held are delayed to the next phase. */
        synchronized FaultCounts faults(final int phase) {
            held.forEach((connection, message) -> delay(connection, message));
            held.clear();
            return phases.get(phase - 1);
        }

        @Override
        public void onOpen(final Connection connection) {
            echoHandler.onOpen(connection);
        }

        @Override
        public synchronized Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (ControlFrame.isControl(buffer, offset, length)) {
                return onControl(connection, buffer, offset, length);
            }
            faults.seen++;
            final byte[] message = new byte[length];
            buffer.getBytes(offset, message);
            final int roll = random.nextInt(100);
            if (roll < 1) {
                faults.lost++;
            } else if (roll < 3) {
                faults.duplicated++;
                send(connection, message);
                send(connection, message);
            } else if (roll < 5 && !held.containsKey(connection)) {
                held.put(connection, message);
                return Delivery.CONSUMED;
            } else if (roll < 6) {
                faults.corrupted++;
                new UnsafeBuffer(message).putInt(24, length + 1); // its length field
                send(connection, message);
            } else if (roll < 7) {
                delay(connection, message);
            } else {
                send(connection, message);
                final byte[] earlier = held.remove(connection);
                if (earlier != null) {
                    // It counts as reordered only behind a response on the same connection.
                    faults.reordered++;
                    send(connection, earlier);
                }
            }
            return Delivery.CONSUMED;
        }

        private void delay(final Connection connection, final byte[] message) {
            faults.delayed++;
            delayed.add(() -> send(connection, message));
        }

        private Delivery onControl(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            final boolean isBegin = ControlFrame.type(buffer, offset) == ControlFrameType.BEGIN;
            if (isBegin && ControlFrame.targetPhase(buffer, offset) > phases.size()) {
                faults = new FaultCounts();
                phases.add(faults);
            }
            final Delivery delivery = echoHandler.onMessage(connection, buffer, offset, length);
            if (isBegin) {
                delayed.forEach(Runnable::run);
                delayed.clear();
            }
            return delivery;
        }

        private static void send(final Connection connection, final byte[] message) {
            final UnsafeBuffer buffer = new UnsafeBuffer(message);
            while (connection.send(buffer, 0, message.length) == SendStatus.BACK_PRESSURED) {
                Thread.onSpinWait(); // the client drains the ring meanwhile
            }
        }
    }
}
