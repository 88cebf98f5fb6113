package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.protocol.EchoCounts;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.PeerMonitor;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants one fault in a phase of each load generator. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SingleFaultTest {

    private static final int MESSAGES = 50;

    private final List<String> findings = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({
        "stream, LOSS, true",
        "stream, DUPLICATE, true",
        "stream, SWAP, true",
        "open, LOSS, true",
        "open, LOSS, false",
        "open, DUPLICATE, true",
        "open, DUPLICATE, false",
        "open, SWAP, true",
        "open, SWAP, false",
        "closed, DUPLICATE, true",
        "closed, DUPLICATE, false"
    })
    void shouldFailOnlyIfTheTransportGuaranteesOtherwise(String loop, SingleFault fault, boolean atServer) {
        run(loop, fault, atServer, fault.violated());
        assertThat(findings).isEmpty();

        assertFails(loop, fault, atServer);
    }

    @ParameterizedTest
    @CsvSource({"stream, SWAP, RELIABLE", "open, SWAP, RELIABLE", "open, DUPLICATE, ORDERED"})
    void shouldCheckEachGuaranteeWithoutTheOther(String loop, SingleFault fault, Guarantee waived) {
        assertFails(loop, fault, true, waived);
    }

    @ParameterizedTest
    @CsvSource({"closed", "open"})
    @Tag("release") // waits for the timeout
    void shouldAttributeATimeoutToALoss(String loop) {
        assertFails(loop, SingleFault.LOSS, false, Guarantee.ORDERED);
    }

    @Test
    void shouldTakeALateMessageOfAnEarlierPhaseForReorderedAndNotForCorrupt() {
        try (LoadFixture fixture = LoadFixture.withEchoServer(Fault.NONE)) {
            ClientContext context = fixture.clientContext(ThreadingMode.CALLER);
            ControlChannel channel = new WindowedLoop(context, 1).controlChannel();
            RequestWriter requests = new RequestWriter(context.settings(), context.runId());
            requests.begin(1, MessageCheck.SEQUENCE);
            channel.begin(ServerRole.ECHO, MessageCheck.SEQUENCE, context.runId(), 2, 0);

            assertThat(channel.connection().send(requests.write(0, 0), 0, requests.requestBytes()))
                    .isEqualTo(SendStatus.ACCEPTED);

            assertThat(channel.requestProgress())
                    .extracting(ServerProgress::corrupt, ServerProgress::reordered)
                    .containsExactly(0L, 1L);
        }
    }

    @Test
    void shouldCountAnOvertakenMessageAmongThoseOfTheServer() {
        EchoHandler server = new EchoHandler(true, ServiceTime.NONE, true);
        try (LoadFixture fixture = new LoadFixture(Fault.NONE, server)) {
            ClientContext context = fixture.clientContext(ThreadingMode.CALLER);
            ControlChannel channel = new WindowedLoop(context, 1).controlChannel();
            RequestWriter requests = new RequestWriter(context.settings(), context.runId());
            requests.begin(1, MessageCheck.SEQUENCE);
            channel.begin(ServerRole.ECHO, MessageCheck.SEQUENCE, context.runId(), 1, 0);
            for (long sequence : new long[] {1, 2, 0}) {
                assertThat(channel.connection().send(requests.write(sequence, 0), 0, requests.requestBytes()))
                        .isEqualTo(SendStatus.ACCEPTED);
            }
            channel.requestProgress();

            assertThat(server.counts()).isEqualTo(new EchoCounts(3, 3L * LoadFixture.MESSAGE_BYTES, 0));
        }
    }

    private void assertFails(String loop, SingleFault fault, boolean atServer, Guarantee... waived) {
        assertThatThrownBy(() -> run(loop, fault, atServer, waived)).hasMessageContaining(fault.description());
        assertThat(findings).singleElement().asString().contains(fault.description());
    }

    private void run(String loop, SingleFault fault, boolean atServer, Guarantee... waived) {
        AtomicInteger plantedCount = new AtomicInteger();
        FaultPlanter planter = new FaultPlanter(fault, () -> true, plantedCount::incrementAndGet);
        EchoHandler server = new EchoHandler(true, ServiceTime.NONE, true);
        PeerMonitor monitor = new PeerMonitor() {
            @Override
            public void onDeliveryFault(String description) {
                findings.add(description);
            }
        };
        try (LoadFixture fixture =
                new LoadFixture(Fault.NONE, atServer ? planter.wrap(server) : server).without(waived)) {
            ClientContext plain = fixture.clientContext(ThreadingMode.CALLER);
            ClientContext context = new ClientContext(
                    planter.wrap(plain.node(), atServer),
                    plain.address(),
                    plain.threadingMode(),
                    plain.settings(),
                    plain.runId(),
                    monitor);
            switch (loop) {
                case "stream" -> runStream(context);
                case "open" -> runOpenLoop(context);
                default -> runClosedLoop(context);
            }
        }
        assertThat(plantedCount).hasValue(1);
    }

    private static void runStream(ClientContext context) {
        try (CreditBasedStream stream = new CreditBasedStream(context)) {
            stream.limitWindow(MESSAGES);
            stream.begin(MessageCheck.SEQUENCE);
            stream.advance(MESSAGES);
            stream.endPhase();
        }
    }

    private static void runOpenLoop(ClientContext context) {
        OpenLoopSettings settings = new OpenLoopSettings(
                Arrivals.parse("constant", 20_000, 1), TimeUnit.MILLISECONDS.toNanos(20), 1, ResponseThread.SENDER);
        try (OpenLoop loop = new OpenLoop(context, settings, Thread::new)) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                loop.sendWindowed(MESSAGES);
            }
            loop.finish();
        }
    }

    private static void runClosedLoop(ClientContext context) {
        try (ClosedLoop loop = new ClosedLoop(context)) {
            loop.begin(MessageCheck.SEQUENCE);
            for (int i = 0; i < MESSAGES; i++) {
                loop.roundTrip();
            }
            loop.endPhase();
        }
    }
}
