package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.workload.MessageSource;
import io.fizeau.bench.common.workload.SamplePayload;
import io.fizeau.bench.common.workload.SizeDistribution;
import io.fizeau.bench.common.workload.Workload;
import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.LoadSettings;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.suite.SizeClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the load generators and the server with several message sizes. */
@Timeout(30)
class WorkloadLoopsTest {
    private static final SizeDistribution MIX = SizeDistribution.parse("32/100-200@80%+900/40@20%");
    private static final int MESSAGES = 200;
    private static final long LARGE_MESSAGES = LongStream.range(0, MESSAGES)
            .filter(i -> MIX.requestBytes(i) == 900)
            .count();

    private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);

    private static ClientContext context(LoadFixture fixture) {
        ClientContext plain = fixture.clientContext(ThreadingMode.CALLER);
        LoadSettings settings = new LoadSettings(
                MIX.bounds().maxBytes(),
                plain.settings().guarantees(),
                plain.settings().idleMode(),
                plain.settings().timeoutNs(),
                new Workload(Optional.of(MIX), Optional.empty()));
        return new ClientContext(
                plain.node(), plain.address(), ThreadingMode.CALLER, settings, plain.runId(), plain.peerMonitor());
    }

    private ConnectionHandler server(RequestFilter filter) {
        return new ConnectionHandler() {
            @Override
            public void onOpen(Connection connection) {
                echoHandler.onOpen(connection);
            }

            @Override
            public Delivery onMessage(Connection connection, DirectBuffer buffer, int offset, int length) {
                return ControlFrame.isControl(buffer, offset, length)
                                || filter.passes(connection, buffer, offset, length)
                        ? echoHandler.onMessage(connection, buffer, offset, length)
                        : Delivery.CONSUMED;
            }
        };
    }

    private interface RequestFilter {
        boolean passes(Connection connection, DirectBuffer buffer, int offset, int length);
    }

    @Test
    void shouldSendTheDrawnSizesAndRecordEachRoundTripInItsClass() {
        List<Integer> lengths = new CopyOnWriteArrayList<>();
        try (LoadFixture fixture = new LoadFixture(
                        Fault.NONE, server((connection, buffer, offset, length) -> lengths.add(length)));
                ClosedLoop loop = new ClosedLoop(context(fixture))) {
            loop.verify(20);
            assertThat(lengths.get(0)).isEqualTo(900);
            lengths.clear();

            loop.begin(MessageCheck.SEQUENCE);
            LongStream.range(0, MESSAGES).forEach(i -> loop.recordedRoundTrip());
            loop.endPhase();

            assertThat(lengths)
                    .isEqualTo(LongStream.range(0, MESSAGES)
                            .mapToObj(MIX::requestBytes)
                            .toList());
            List<SizeClassLatency> classes = loop.drainSizeClasses();
            assertThat(classes)
                    .extracting(SizeClassLatency::sizeClass)
                    .containsExactly(SizeClass.UP_TO_256, SizeClass.UP_TO_1K);
            assertThat(classes)
                    .extracting(each -> each.latencies().count())
                    .containsExactly(MESSAGES - LARGE_MESSAGES, LARGE_MESSAGES);
        }
    }

    @Test
    void shouldRejectAServerThatEchoesInsteadOfSendingTheResponseSize() {
        RequestFilter echo = (connection, buffer, offset, length) -> {
            connection.send(buffer, offset, length);
            connection.flush();
            return false;
        };
        try (LoadFixture fixture = new LoadFixture(Fault.NONE, server(echo));
                ClosedLoop loop = new ClosedLoop(context(fixture))) {
            loop.begin(MessageCheck.SEQUENCE);

            assertThatThrownBy(loop::roundTrip).hasMessageContaining("wrong length");
        }
    }

    @Test
    void shouldCountALostMessageInItsOwnClassAtTheDeadline() {
        long deadlineNs = TimeUnit.MILLISECONDS.toNanos(100);
        OpenLoopSettings settings =
                new OpenLoopSettings(Arrivals.parse("constant", 20_000, 1), deadlineNs, 1, ResponseThread.SENDER);
        try (LoadFixture fixture = new LoadFixture(
                                Fault.NONE, server((connection, buffer, offset, length) -> length != 900))
                        .without(Guarantee.RELIABLE);
                OpenLoop loop = new OpenLoop(context(fixture), settings, Thread::new)) {
            loop.begin(MessageCheck.SEQUENCE);
            LongStream.range(0, MESSAGES).forEach(i -> loop.sendNext());
            OpenLoopCounts counts = loop.endPhase().counts();
            List<SizeClassLatency> classes = loop.drainSizeClasses(counts);

            SizeClassLatency large = classes.get(1);
            assertThat(large.missingCount())
                    .isEqualTo(large.latencies().count())
                    .isGreaterThanOrEqualTo(LARGE_MESSAGES);
            assertThat(large.latencies().percentileNs(1)).isGreaterThanOrEqualTo(deadlineNs);
            assertThat(classes.get(0).missingCount() + large.missingCount()).isEqualTo(counts.missing());
            assertThat(classes.get(0).latencies().count() + large.latencies().count())
                    .isEqualTo(counts.scheduled());
        }
    }

    @Test
    void shouldFillMessagesWithConsecutiveChunksOfTheSamples(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("b"), "fghij");
        Files.writeString(directory.resolve("a"), "abcde");
        MessageSource source = SamplePayload.read(List.of(directory)).newSource(64);

        assertThat(payload(source, 3)).isEqualTo("abc").isEqualTo(payload(source, 3));
        source.onSent(BenchmarkFrame.HEADER_BYTES + 3);
        assertThat(payload(source, 9)).isEqualTo("defghijab");
    }

    private static String payload(MessageSource source, int payloadBytes) {
        UnsafeBuffer message = source.next(BenchmarkFrame.HEADER_BYTES + payloadBytes);
        return message.getStringWithoutLengthAscii(BenchmarkFrame.HEADER_BYTES, payloadBytes);
    }
}
