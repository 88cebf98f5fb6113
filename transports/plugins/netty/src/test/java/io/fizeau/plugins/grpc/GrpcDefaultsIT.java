package io.fizeau.plugins.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.plugins.OneWayStream;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The transport's batches, and the window that it declares. */
@Timeout(60)
class GrpcDefaultsIT {
    private static final int BATCH_COUNT = 3;

    /** The length of a message, and the messages in a batch. Most of these batches exceed gRPC's threshold for {@code isReady}. */
    static Stream<Arguments> batches() {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.concat(
                Stream.of(Arguments.of(12 << 10, 5)),
                IntStream.range(0, 8)
                        .mapToObj(i -> Arguments.of(random.nextInt(4 << 10, 24 << 10), random.nextInt(2, 8))));
    }

    @ParameterizedTest
    @MethodSource("batches")
    void shouldWriteWholeBatches(int messageBytes, int messagesPerBatch) {
        int batchBytes = messagesPerBatch * (Integer.BYTES + messageBytes);

        Map<String, Long> counters = OneWayStream.send(
                "grpc?sends=batched&batchBytes=" + batchBytes,
                HostPort.loopback(),
                messageBytes,
                BATCH_COUNT * messagesPerBatch);

        assertThat(counters.get(Connection.BATCHES)).isEqualTo(BATCH_COUNT);
        assertThat(counters.get(Connection.BATCHED_BYTES)).isEqualTo((long) BATCH_COUNT * batchBytes);
    }

    @Test
    void shouldDeclareTheWindowThatAutoTuningCanReach() throws ReflectiveOperationException {
        Field limit = Class.forName("io.grpc.netty.AbstractNettyHandler$FlowControlPinger")
                .getDeclaredField("MAX_WINDOW_SIZE");
        limit.setAccessible(true);

        assertThat(windowBytes("grpc")).isEqualTo(limit.getInt(null));
    }

    @Test
    void shouldDeclareAnExplicitWindowEvenIfItEqualsTheInitialOne() {
        assertThat(windowBytes("grpc?windowBytes=1m")).isEqualTo(1 << 20);
    }

    private static int windowBytes(String spec) {
        ConfiguredTransport grpc = Transports.installed().resolve(spec);
        return grpc.transport().windowBytes(grpc.settings());
    }
}
