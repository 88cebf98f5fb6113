package io.fizeau.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends a large message and then small ones. One thread drives client and server, and the large message is many times their
 * windows, so the order of arrival does not depend on time.
 */
@Timeout(60)
class IndependentMessagesIT {
    private static final int LARGE_BYTES = 16 << 20;
    private static final int SMALL_BYTES = 64;

    /** More than QUIC's streams, so that the turn comes back to the stream of the large message. */
    private static final int SMALL_COUNT = 10;

    private static final List<String> SPECS =
            List.of("quic?streams=4&windowBytes=256k", "grpc?rpc=unary&windowBytes=64k", "http2?windowBytes=64k");

    private final List<Throwable> errors = new ArrayList<>();
    private final List<Integer> requestIds = new ArrayList<>();
    private final List<Integer> responseIds = new ArrayList<>();
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[LARGE_BYTES]);
    private final UnsafeBuffer response = new UnsafeBuffer(new byte[LARGE_BYTES]);

    static Stream<Arguments> cases() {
        return SPECS.stream()
                .flatMap(spec -> Stream.of(
                        Arguments.of(spec + "&maxMessage=16m", LARGE_BYTES, SMALL_BYTES),
                        Arguments.of(spec + "&maxMessage=16m", SMALL_BYTES, LARGE_BYTES)));
    }

    @Test
    void shouldCoverEveryTransportWithAnOrderedMode() {
        Transports registry = Transports.installed();

        assertThat(registry.transports().keySet())
                .filteredOn(name -> registry.resolve(name).hasOrderedMode())
                .containsExactlyInAnyOrderElementsOf(SPECS.stream()
                        .map(spec -> registry.resolve(spec).transport().name())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldLetSmallMessagesOvertakeALargeOne(String spec, int requestBytes, int responseBytes) {
        ConfiguredTransport transport = Transports.installed().resolve(spec);
        exchange(transport, requestBytes, responseBytes);

        assertThat(transport.guarantees().has(Guarantee.ORDERED)).isFalse();
        assertThat(responseIds).doesNotHaveDuplicates().endsWith(0);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldKeepTheOrderInTheOrderedMode(String spec, int requestBytes, int responseBytes) {
        ConfiguredTransport transport =
                Transports.installed().resolve(spec).inOrderedMode().orElseThrow();
        exchange(transport, requestBytes, responseBytes);

        assertThat(transport.guarantees().has(Guarantee.ORDERED)).isTrue();
        assertThat(responseIds)
                .isEqualTo(requestIds)
                .isEqualTo(IntStream.rangeClosed(0, SMALL_COUNT).boxed().toList());
    }

    /** Sends message 0 with the given lengths, and the small ones as soon as the transport accepts them. */
    private void exchange(ConfiguredTransport transport, int requestBytes, int responseBytes) {
        assumeTrue(transport.availability().isAvailable(), transport + " is not available here");
        try (Node server = transport.open(NodeContext.named("server", errors::add));
                Node client = transport.open(NodeContext.named("client", errors::add))) {
            Connection connection = client.connect(
                    server.listen(transport.loopbackAddress(), this::respond).address(),
                    (source, buffer, offset, length) -> {
                        responseIds.add(buffer.getInt(offset));
                        return Delivery.CONSUMED;
                    });
            pollUntil(client, server, () -> connection.state() == ConnectionState.OPEN);
            // A round trip completes the handshakes.
            pollUntil(client, server, () -> send(connection, 0, SMALL_BYTES, SMALL_BYTES));
            pollUntil(client, server, () -> !responseIds.isEmpty());
            requestIds.clear();
            responseIds.clear();

            pollUntil(client, server, () -> send(connection, 0, requestBytes, responseBytes));
            for (int id : IntStream.rangeClosed(1, SMALL_COUNT).toArray()) {
                pollUntil(client, server, () -> send(connection, id, SMALL_BYTES, SMALL_BYTES));
            }
            pollUntil(client, server, () -> responseIds.size() > SMALL_COUNT);
        }
    }

    private boolean send(Connection connection, int id, int requestBytes, int responseBytes) {
        request.putInt(0, id);
        request.putInt(Integer.BYTES, responseBytes);
        return connection.send(request, 0, requestBytes) == SendStatus.ACCEPTED;
    }

    private Delivery respond(Connection connection, DirectBuffer buffer, int offset, int length) {
        response.putInt(0, buffer.getInt(offset));
        if (connection.send(response, 0, buffer.getInt(offset + Integer.BYTES)) != SendStatus.ACCEPTED) {
            return Delivery.RETRY;
        }
        requestIds.add(buffer.getInt(offset));
        return Delivery.CONSUMED;
    }

    private void pollUntil(Node client, Node server, BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            client.poll(SMALL_COUNT);
            server.poll(SMALL_COUNT);
            assertThat(errors).isEmpty();
            assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
        }
    }
}
