package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenLoopSettingsTest {
    private static final Guarantees POLLED_PER_NODE = Guarantees.of(1 << 16).with(IoModel.POLLED_CONCURRENT);
    private static final Guarantees POLLED_PER_CONNECTION = POLLED_PER_NODE.with(IoModel.THREAD_PER_CONNECTION);

    @ParameterizedTest
    @CsvSource({"SENDER, 0, 0", "TRANSPORT, 0, 0", "RECEIVER, 1, 5"})
    void shouldUseOneReceiverThreadPerNodeOrConnection(
            final ResponseThread delivery, final int perNode, final int perConnection) {
        assertThat(settings(delivery).receiverThreadCount(POLLED_PER_NODE)).isEqualTo(perNode);
        assertThat(settings(delivery).receiverThreadCount(POLLED_PER_CONNECTION))
                .isEqualTo(perConnection);
    }

    @ParameterizedTest
    @CsvSource({"SENDER, 2, 2", "TRANSPORT, 3, 3", "RECEIVER, 3, 7"})
    void shouldSpinOnlyIfEachThreadHasACpu(final ResponseThread delivery, final int perNode, final int perConnection) {
        assertThat(settings(delivery).idleMode(perNode, POLLED_PER_NODE)).isEqualTo(IdleMode.SPIN);
        assertThat(settings(delivery).idleMode(perNode - 1, POLLED_PER_NODE)).isEqualTo(IdleMode.YIELD);
        assertThat(settings(delivery).idleMode(perConnection, POLLED_PER_CONNECTION))
                .as("its receivers block")
                .isEqualTo(IdleMode.YIELD);
    }

    /** Only then are the arrivals at each connection a Poisson process. The same connection follows with a probability of 1 in 16. */
    @Test
    void shouldSpreadPoissonArrivalsAtRandom() {
        OpenLoopSettings poisson =
                new OpenLoopSettings(Arrivals.parse("poisson", 1_000, 1), 1_000_000, 16, ResponseThread.RECEIVER);

        assertThat(LongStream.range(0, 16_000)
                        .filter(i -> poisson.connectionOf(i) == poisson.connectionOf(i + 1))
                        .count())
                .isBetween(900L, 1_100L);
        assertThat(LongStream.range(0, 16_000)
                        .filter(i -> poisson.connectionOf(i) == 3)
                        .count())
                .isBetween(900L, 1_100L);
        assertThat(LongStream.range(0, 7).mapToInt(settings(ResponseThread.SENDER)::connectionOf))
                .containsExactly(0, 1, 2, 3, 4, 0, 1);
    }

    private static OpenLoopSettings settings(final ResponseThread delivery) {
        return new OpenLoopSettings(Arrivals.parse("constant", 1_000, 1), TimeUnit.SECONDS.toNanos(1), 5, delivery);
    }
}
