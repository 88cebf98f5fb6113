package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.load.PhaseReport.PhaseCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.LoadSettings.Check;
import io.fizeau.bench.protocol.LoadSettings.PeerWatch;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.ControlFrame;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Idle;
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
        try (LoadRig rig = LoadRig.withResponder(Fault.NONE);
                ClosedLoop loop = rig.closedLoop()) {
            for (int phase = 0; phase < 3; phase++) {
                loop.begin(Check.SEQUENCE);
                for (int i = 0; i < ROUND_TRIPS; i++) {
                    assertThat(loop.roundTrip()).isEqualTo(i);
                }
                final PhaseCounts counts = loop.end();
                assertThat(counts.sent()).isEqualTo(ROUND_TRIPS);
                assertThat(counts.outOfOrder()).isZero();
                assertThat(counts.lost()).isZero();
            }
        }
    }

    @Test
    void shouldFindEveryByteIntactWhereNothingIsWrong() {
        try (LoadRig rig = LoadRig.withResponder(Fault.NONE);
                ClosedLoop loop = rig.closedLoop()) {
            loop.verify(ROUND_TRIPS);
        }
    }

    @Test
    void shouldFailWhenABytewiseCheckFindsAnotherByte() {
        try (LoadRig rig = LoadRig.withResponder(Fault.CORRUPT);
                ClosedLoop loop = rig.closedLoop()) {
            assertThatThrownBy(() -> loop.verify(ROUND_TRIPS))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("wrong messages")
                    .hasMessageContaining("256 bytes");
        }
    }

    @Test
    void shouldFailWhenNoAnswerComes() {
        try (LoadRig rig = LoadRig.withResponder(Fault.DROP).impatient();
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(Check.SEQUENCE);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < ROUND_TRIPS; i++) {
                            loop.roundTrip();
                        }
                    })
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("no answer within 2000 ms");
        }
    }

    /** Where each poll waits for its answer, the look before may have been long ago, in another phase, and at the same message. */
    @Test
    void shouldNotTakeTheSameMessageOfAnotherPhaseForAStandstill() {
        final ConfiguredTransport transport = Transports.installed().resolve("tcp-blocking");
        final LoadSettings settings = new LoadSettings(
                LoadRig.MESSAGE_BYTES, transport.guarantees(), Idle.YIELD, TimeUnit.SECONDS.toNanos(2));
        try (Node server = transport.open(NodeContext.named("server", error -> {}));
                Node client = transport.open(NodeContext.named("client", error -> {}))) {
            final Address address = server.listen(
                            transport.loopbackAddress(), new EchoHandler(true, ServiceTime.NONE, true))
                    .address();
            try (ClosedLoop loop =
                    new ClosedLoop(new ClientEnd(client, address, Driving.CALLER, settings, 1, PeerWatch.NONE))) {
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
    void shouldFailWhenTheServerDoesNotKnowThePhase() {
        try (LoadRig rig =
                        new LoadRig(Fault.NONE, (connection, buffer, offset, length) -> Delivery.CONSUMED).impatient();
                ClosedLoop loop = rig.closedLoop()) {
            assertThatThrownBy(() -> loop.begin(Check.SEQUENCE))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("the server does not answer within 2000 ms");
        }
    }

    @Test
    void shouldCountAndNotTakeAnAnswerThatCameTwice() {
        try (LoadRig rig = LoadRig.withResponder(Fault.DUPLICATE);
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(Check.SEQUENCE);
            for (int i = 0; i < ROUND_TRIPS; i++) {
                assertThat(loop.roundTrip()).isEqualTo(i);
            }
            assertThat(loop.end().outOfOrder()).isPositive();
        }
    }

    @Test
    void shouldNotTakeAnEarlierAnswerForTheOneInFlight() {
        final StaleFirst stale = new StaleFirst();
        try (LoadRig rig = new LoadRig(Fault.NONE, stale);
                ClosedLoop loop = rig.closedLoop()) {
            loop.begin(Check.SEQUENCE);
            for (int i = 0; i < ROUND_TRIPS; i++) {
                loop.roundTrip();
                // The right answer leaves after the stale one: had that been taken, this one would still be missing.
                assertThat(stale.answered).isEqualTo(i);
            }
            assertThat(loop.end().outOfOrder()).isEqualTo(ROUND_TRIPS);
        }
    }

    /** Sends, before each answer, one with the sequence of the message before. */
    private static final class StaleFirst implements ConnectionHandler {
        private final EchoHandler responder = new EchoHandler(true, ServiceTime.NONE, true);
        private final UnsafeBuffer copy = new UnsafeBuffer(new byte[LoadRig.MESSAGE_BYTES]);
        private volatile long answered;

        @Override
        public void onOpen(final Connection connection) {
            responder.onOpen(connection);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            if (!ControlFrame.isControl(buffer, offset, length)) {
                final long sequence = BenchmarkFrame.sequence(buffer, offset);
                copy.putBytes(0, buffer, offset, length);
                BenchmarkFrame.writeHeader(
                        copy, 0, BenchmarkFrame.run(copy, 0), BenchmarkFrame.phase(copy, 0), sequence - 1, 0, length);
                connection.send(copy, 0, length);
                answered = sequence;
            }
            return responder.onMessage(connection, buffer, offset, length);
        }
    }
}
