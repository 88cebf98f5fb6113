package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.recovery.Recovery;
import io.fizeau.core.registry.Transports;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoverySuiteTest {
    @ParameterizedTest
    @CsvSource({
        "loss=1%:delay=1ms, gap, auto, plants its own losses",
        "down.drops=3, gap, auto, plants its own losses",
        "delay=1ms, hole, auto, pattern",
        "delay=1ms, gap, 3, does not apply",
        "delay=1ms, burst, auto, shorter than the link",
        "delay=1ms, burst, 0, packets"
    })
    void shouldRejectWhatWouldChangeThePattern(String impair, String pattern, String packets, String message) {
        RowRequest row = new RowRequest(
                Map.of("impair", impair, "pattern", pattern, "packets", packets, "transport", "tcp-nio", "rate", "1k"),
                Transports.installed(),
                false,
                false);

        assertThatThrownBy(() -> TransportSuites.RECOVERY.validate(row)).hasMessageContaining(message);
    }

    @Test
    void shouldTellDriftFromAHostStall() {
        assertThat(LossRecoveryBenchmark.drift(recoveries(23, 40, 23, 35, 24))).isEmpty();
        assertThat(LossRecoveryBenchmark.drift(recoveries(23, 24, 30, 31, 35))).isPresent();
    }

    private static List<Recovery> recoveries(long... timesMs) {
        return LongStream.of(timesMs)
                .mapToObj(ms -> new Recovery(ms * 1_000_000, 20_000_000, 1, 0, List.of()))
                .toList();
    }
}
