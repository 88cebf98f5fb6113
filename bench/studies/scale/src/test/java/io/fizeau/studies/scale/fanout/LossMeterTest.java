package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.fork.load.MessageTimes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossMeterTest {
    @Test
    void shouldMeasureOnlyTheDelaysThatFollowALoss() {
        // Message 2 is repaired at 57. Message 7 meets a longer host stall.
        long[] arrivals = {5, 15, 57, 57, 57, 57, 65, 500, 500};
        List<MessageTimes> messages = IntStream.range(0, arrivals.length)
                .mapToObj(index -> new MessageTimes(10L * index, arrivals[index]))
                .toList();

        assertThat(LossMeter.medianRecoveryNs(messages, List.of(21L))).isEqualTo(32);
        assertThat(LossMeter.medianRecoveryNs(messages, List.of(17L))).isNaN();
    }
}
