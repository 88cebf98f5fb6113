package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CreditBasedStreamTest {
    private static final int STEP = 100;
    private static final int STEPS = 200;

    @Test
    void shouldCountReceivedMessages() {
        final CountingHandler counting = new CountingHandler();
        try (LoadFixture rig = new LoadFixture(Fault.NONE, counting);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            for (int phase = 0; phase < 2; phase++) {
                stream.begin(MessageCheck.SEQUENCE);
                final long before = counting.messages.get();
                for (int i = 1; i <= STEPS; i++) {
                    final long acknowledged = stream.advance(STEP);
                    assertThat(acknowledged)
                            .isGreaterThanOrEqualTo((long) i * STEP)
                            .isLessThanOrEqualTo(counting.messages.get() - before);
                }
                final PhaseCounts counts = stream.endPhase();
                assertThat(counts.sent()).isEqualTo(counting.messages.get() - before);
                assertThat(counts.received()).isEqualTo(counts.sent());
                assertThat(counts.lost()).isZero();
            }
        }
    }

    @Test
    void shouldNotCountTheTimeBetweenSlicesWhenItTunesTheCreditRate() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            final long startNs = System.nanoTime();
            stream.begin(MessageCheck.SEQUENCE);
            stream.leadIn(startNs);
            stream.advance(STEP * STEPS);
            stream.drain();
            final long sliceNs = System.nanoTime() - startNs;
            while (System.nanoTime() - startNs < 4 * sliceNs) {
                stream.ping(true);
            }

            final long perMillisecond = stream.endPhase().received() * 1_000_000 / sliceNs;

            assertThat(stream.messagesPerCredit())
                    .isGreaterThanOrEqualTo(Math.min(stream.window() / 4, perMillisecond));
        }
    }

    @Test
    void shouldLimitMessagesInFlightToWindow() {
        final CountingHandler counting = new CountingHandler();
        try (LoadFixture rig = new LoadFixture(Fault.NONE, counting);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            final int maxWindow = stream.window();
            stream.limitWindow(3);
            assertThat(stream.window()).isEqualTo(3);
            stream.begin(MessageCheck.SEQUENCE);
            long acknowledged = 0;
            for (int i = 0; i < STEPS; i++) {
                acknowledged = stream.advance(1);
            }
            assertThat(stream.endPhase().sent()).isLessThanOrEqualTo(acknowledged + 3);
            stream.limitWindow(Integer.MAX_VALUE);
            assertThat(stream.window()).isEqualTo(maxWindow);
            stream.limitWindow(0);
            assertThat(stream.window()).isEqualTo(1);
        }
    }

    @Test
    void shouldTimeANetworkStreamWithoutAWindowByTheServersClock() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                CreditBasedStream stream =
                        CreditBasedStream.overNetwork(rig.clientContext(ThreadingMode.CALLER), 2, 0, Thread::new)) {
            final StreamPosition start = stream.position();
            final long acknowledged = stream.advance(STEP);
            final StreamPosition end = stream.position();
            assertThat(stream.window()).isEqualTo(Integer.MAX_VALUE);
            assertThat(end.since(start).received()).isEqualTo(acknowledged);
            assertThat(end.serverTimeNs()).isGreaterThan(start.serverTimeNs());
        }
    }

    @Test
    void shouldNoticeALostMessageWithoutDraining() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            stream.begin(MessageCheck.SEQUENCE);
            stream.advance(STEP * STEPS);
            assertThatThrownBy(stream::position).hasMessageContaining("the transport guarantees delivery");
        }
    }

    @Test
    void shouldPassVerificationWithoutFaults() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            stream.verify(STEP * STEPS);
        }
    }

    @Test
    void shouldFailVerificationOnCorruption() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.CORRUPT);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            assertThatThrownBy(() -> stream.verify(STEP * STEPS))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages");
        }
    }

    @Test
    void shouldCountLostMessagesAndContinue() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP);
                CreditBasedStream stream = rig.stream(all -> all.without(Guarantee.RELIABLE))) {
            stream.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < STEPS; i++) {
                stream.advance(STEP);
            }
            final PhaseCounts counts = stream.endPhase();
            assertThat(counts.lost()).isPositive();
            assertThat(counts.received()).isGreaterThanOrEqualTo((long) STEP * STEPS);
            assertThat(counts.sent()).isEqualTo(counts.received() + counts.lost());
        }
    }

    @Test
    void shouldFailWhenReliableTransportLosesMessage() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            stream.begin(MessageCheck.SEQUENCE);
            stream.advance(STEP);
            assertThatThrownBy(stream::endPhase)
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the transport guarantees delivery");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DROP", "DUPLICATE", "REORDER"})
    void shouldFailIfTheSequenceOfAReliableTransportIsWrong(Fault fault) {
        try (LoadFixture rig = LoadFixture.withEchoServer(fault);
                CreditBasedStream stream = rig.stream(UnaryOperator.identity())) {
            stream.begin(MessageCheck.SEQUENCE);
            stream.advance(STEP * STEPS);

            assertThatThrownBy(stream::endPhase).hasMessageContaining("the transport guarantees");
        }
    }

    @Test
    void shouldCountDuplicateOnce() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DUPLICATE);
                CreditBasedStream stream = rig.stream(all -> all.without(Guarantee.RELIABLE))) {
            stream.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < STEPS; i++) {
                stream.advance(STEP);
            }
            final PhaseCounts counts = stream.endPhase();
            assertThat(counts.received()).isEqualTo(counts.sent());
            assertThat(counts.outOfOrder()).isPositive();
        }
    }

    /** An echo handler that counts its data messages. */
    private static final class CountingHandler implements ConnectionHandler {
        private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
        private final AtomicLong messages = new AtomicLong();

        @Override
        public void onOpen(final Connection connection) {
            echoHandler.onOpen(connection);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (!ControlFrame.isControl(buffer, offset, length)) {
                messages.incrementAndGet();
            }
            return echoHandler.onMessage(connection, buffer, offset, length);
        }
    }
}
