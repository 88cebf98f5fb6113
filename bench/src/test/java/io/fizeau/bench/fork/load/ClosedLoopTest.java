package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClosedLoopTest {
    private static final int ROUND_TRIPS = 300;

    @Test
    void shouldCountRoundTripsFromZeroInEachPhase() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                ClosedLoop loop = rig.closedLoop()) {
            for (int phase = 0; phase < 3; phase++) {
                loop.begin(MessageCheck.SEQUENCE);
                for (int i = 0; i < ROUND_TRIPS; i++) {
                    assertThat(loop.roundTrip()).isEqualTo(i);
                }
                final PhaseCounts counts = loop.endPhase();
                assertThat(counts.sent()).isEqualTo(ROUND_TRIPS);
                assertThat(counts.outOfOrder()).isZero();
                assertThat(counts.lost()).isZero();
            }
        }
    }

    @Test
    void shouldPassVerificationWithoutFaults() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.NONE);
                ClosedLoop loop = rig.closedLoop()) {
            loop.verify(ROUND_TRIPS);
        }
    }

    @Test
    void shouldFailVerificationOnCorruption() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.CORRUPT);
                ClosedLoop loop = rig.closedLoop()) {
            assertThatThrownBy(() -> loop.verify(ROUND_TRIPS))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("corrupts messages")
                    .hasMessageContaining("256 bytes");
        }
    }

    @Test
    void shouldTimeOutWithoutResponse() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DROP).withShortTimeout();
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(MessageCheck.SEQUENCE);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < ROUND_TRIPS; i++) {
                            loop.roundTrip();
                        }
                    })
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("no response within 2000 ms");
        }
    }

    /**
     * With blocking polls, the previous progress check may be old and have seen the same sequence in an earlier phase.
     */
    @Test
    void shouldNotTimeOutOnSameSequenceInLaterPhase() {
        final ConfiguredTransport transport = Transports.installed().resolve("tcp-blocking");
        final LoadSettings settings = new LoadSettings(
                LoadFixture.MESSAGE_BYTES, transport.guarantees(), IdleMode.YIELD, TimeUnit.SECONDS.toNanos(2));
        try (Node server = transport.open(NodeContext.named("server", error -> {}));
                Node client = transport.open(NodeContext.named("client", error -> {}))) {
            final Address address = server.listen(
                            transport.loopbackAddress(), new EchoHandler(true, ServiceTime.NONE, true))
                    .address();
            try (ClosedLoop loop = new ClosedLoop(
                    new ClientContext(client, address, ThreadingMode.CALLER, settings, 1, PeerMonitor.NONE))) {
                for (int i = 0; i < ROUND_TRIPS; i++) {
                    loop.verify(1);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2_100));
                for (int i = 0; i < ROUND_TRIPS; i++) {
                    loop.verify(1);
                }
            }
        }
    }

    @Test
    void shouldFailWhenServerIgnoresPhaseStart() {
        try (LoadFixture rig = new LoadFixture(Fault.NONE, (connection, buffer, offset, length) -> Delivery.CONSUMED)
                        .withShortTimeout();
                ClosedLoop loop = rig.closedLoop()) {
            assertThatThrownBy(() -> loop.begin(MessageCheck.SEQUENCE))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the server did not respond within 2000 ms");
        }
    }

    @Test
    void shouldFailAReliableTransportThatDuplicatesAResponse() {
        try (LoadFixture rig = LoadFixture.withEchoServer(Fault.DUPLICATE);
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < ROUND_TRIPS; i++) {
                assertThat(loop.roundTrip()).isEqualTo(i);
            }
            assertThatThrownBy(loop::endPhase).hasMessageContaining("but duplicated");
        }
    }

    @Test
    void shouldNotAcceptStaleResponse() {
        final StaleResponseHandler stale = new StaleResponseHandler();
        try (LoadFixture rig = new LoadFixture(Fault.NONE, stale);
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < ROUND_TRIPS; i++) {
                loop.roundTrip();
                // The correct response follows the stale one, so it would still be missing if the stale one had been
                // accepted.
                assertThat(stale.lastSequence).isEqualTo(i);
            }
            assertThatThrownBy(loop::endPhase).hasMessageContaining("duplicated " + ROUND_TRIPS + " messages");
        }
    }

    /** Precedes each response with a stale one that has the previous sequence. */
    private static final class StaleResponseHandler implements ConnectionHandler {
        private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
        private final UnsafeBuffer copy = new UnsafeBuffer(new byte[LoadFixture.MESSAGE_BYTES]);
        private volatile long lastSequence;

        @Override
        public void onOpen(final Connection connection) {
            echoHandler.onOpen(connection);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (!ControlFrame.isControl(buffer, offset, length)) {
                final long sequence = BenchmarkFrame.sequence(buffer, offset);
                copy.putBytes(0, buffer, offset, length);
                BenchmarkFrame.writeHeader(
                        copy,
                        0,
                        BenchmarkFrame.runId(copy, 0),
                        BenchmarkFrame.phaseId(copy, 0),
                        sequence - 1,
                        0,
                        length);
                connection.send(copy, 0, length);
                lastSequence = sequence;
            }
            return echoHandler.onMessage(connection, buffer, offset, length);
        }
    }
}
