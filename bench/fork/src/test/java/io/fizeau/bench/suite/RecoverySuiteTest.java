package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.fork.recovery.Recovery;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.run.ForkFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoverySuiteTest {
    @ParameterizedTest
    @CsvSource({
        "loss=1%:delay=1ms, gap, auto, does not support loss",
        "down.drops=3, gap, auto, does not support loss",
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

    @Test
    void shouldNotTakeTwoRandomRecoveryTimesForDrift() {
        SplittableRandom random = new SplittableRandom(1);
        for (int fork = 0; fork < 200; fork++) {
            double fastFraction = random.nextDouble();

            assertThat(driftOfAnIteration(index -> random.nextDouble() < fastFraction ? 42 : 225))
                    .isEmpty();
        }
    }

    @Test
    void shouldConfirmDriftThatPersists() {
        assertThat(driftOfAnIteration(index -> 23 + 3L * index)).isPresent();
        assertThat(driftOfAnIteration(index -> Math.round(2000 * Math.pow(0.9, index))))
                .isPresent();
    }

    @Test
    void shouldRejectARecoveryThatTheJitterCouldExplain() {
        assertThat(LossRecoveryBenchmark.belowResolution(recoveries(1, 1, 9))).isPresent();
        assertThat(LossRecoveryBenchmark.belowResolution(recoveries(1, 2, 2))).isEmpty();
    }

    private static Optional<ForkFinding> driftOfAnIteration(IntToLongFunction timeMs) {
        List<Recovery> losses = new ArrayList<>();
        while (LossRecoveryBenchmark.needsMoreLosses(losses)) {
            losses.addAll(recoveries(timeMs.applyAsLong(losses.size())));
        }
        return LossRecoveryBenchmark.drift(losses);
    }

    private static List<Recovery> recoveries(long... timesMs) {
        return LongStream.of(timesMs)
                .mapToObj(ms -> new Recovery(ms * 1_000_000, 20_000_000, 500_000, 1, 0, List.of()))
                .toList();
    }
}
