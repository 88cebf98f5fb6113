package io.fizeau.bench.common.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.core.settings.IdleMode;
import java.util.SplittableRandom;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class IdleTimerTest {
    private long nowNs;
    private long clockReads;

    @Test
    void shouldCountOnlyTheCpuTimeOfWaitsForOtherThreads() {
        MutableLong cpuNs = new MutableLong();
        IdleTimer timer = new IdleTimer(() -> nowNs += 1_000_000, cpuNs::get);
        for (IdleKind kind : IdleKind.values()) {
            for (int message = 0; message < 10; message++) {
                cpuNs.addAndGet(5_000);
                timer.onWork();
                timer.idle(kind, NoOpIdleStrategy.INSTANCE);
                cpuNs.addAndGet(300);
                timer.idle(kind, NoOpIdleStrategy.INSTANCE);
            }
        }
        assertThat(timer.waitCpuNs()).isEqualTo(3_000);
    }

    @ParameterizedTest
    @CsvSource({"POLL, 0", "SPIN_WAIT, 0.8"})
    void shouldSampleASpinningWaitWithoutTheCpuClock(IdleKind kind, double waitFraction) {
        IdleTimer timer = new IdleTimer(() -> nowNs, () -> fail("the CPU clock was read"));
        for (int message = 0; message < 10_000; message++) {
            nowNs += 2_000;
            timer.onWork();
            for (int spin = 0; spin < 200; spin++) {
                nowNs += 40;
                timer.idle(kind, NoOpIdleStrategy.INSTANCE);
            }
        }

        assertThat((double) timer.spinWaitNs() / nowNs).isCloseTo(waitFraction, within(0.02));
    }

    @ParameterizedTest
    @EnumSource
    void shouldChargeIdlingOnlyToAThreadThatDelivers(WaitModel model) {
        for (IdleMode mode : IdleMode.values()) {
            assertThat(IdleKind.of(model, true, mode)).isEqualTo(IdleKind.POLL);
            assertThat(IdleKind.of(model, false, mode)).isNotEqualTo(IdleKind.POLL);
        }
    }

    @ParameterizedTest
    @CsvSource({"500, 1", "50000, 0"})
    void shouldChargeARefusedSendOnlyIfItHasDoneWork(long retryNs, double waitShare) {
        MutableLong cpuNs = new MutableLong();
        IdleTimer timer = new IdleTimer(() -> 0, () -> cpuNs.addAndGet(200));
        for (int retry = 0; retry < 100; retry++) {
            cpuNs.addAndGet(retryNs);
            timer.onRetry();
            timer.idle(IdleKind.WAIT, NoOpIdleStrategy.INSTANCE);
        }
        assertThat((double) timer.waitCpuNs() / cpuNs.get()).isCloseTo(waitShare, within(0.02));
    }

    @ParameterizedTest
    @CsvSource({"20, 10, 200", "500, 20, 10000", "500, 20000, 1000000", "500, 4, 100000", "150000, 5, 30000"})
    void shouldFindTheIdleTimeWithFewClockReads(long pollNs, int meanEmptyPolls, long workNs) {
        IdleTimer timer = new IdleTimer(
                () -> {
                    clockReads++;
                    return nowNs;
                },
                () -> 0);
        SplittableRandom random = new SplittableRandom(1);
        long idleNs = 0;
        while (nowNs < 500_000_000) {
            for (int polls = random.nextInt(2 * meanEmptyPolls); polls > 0; polls--) {
                nowNs += pollNs;
                idleNs += pollNs;
                timer.onPoll(0);
            }
            nowNs += workNs;
            timer.onPoll(1);
        }
        assertThat((double) timer.idleNs() / nowNs).isCloseTo((double) idleNs / nowNs, within(0.02));
        assertThat(nowNs / clockReads).isGreaterThan(8_000);
    }
}
