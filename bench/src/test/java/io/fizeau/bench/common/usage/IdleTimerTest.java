package io.fizeau.bench.common.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleTimerTest {
    private long nowNs;
    private long clockReads;

    @Test
    void shouldCountOnlyTheCpuTimeOfWaitsForCallbacks() {
        MutableLong cpuNs = new MutableLong();
        IdleTimer timer = new IdleTimer(() -> nowNs += 1_000_000, cpuNs::get);
        for (WaitModel model : WaitModel.values()) {
            for (int message = 0; message < 10; message++) {
                cpuNs.addAndGet(5_000);
                timer.onWork();
                timer.idle(model, NoOpIdleStrategy.INSTANCE);
                cpuNs.addAndGet(300);
                timer.idle(model, NoOpIdleStrategy.INSTANCE);
            }
        }
        assertThat(timer.callbackWaitNs()).isEqualTo(3_000);
    }

    @ParameterizedTest
    @CsvSource({"500, 1", "50000, 0"})
    void shouldChargeARefusedSendOnlyIfItHasDoneWork(long retryNs, double waitShare) {
        MutableLong cpuNs = new MutableLong();
        IdleTimer timer = new IdleTimer(() -> 0, () -> cpuNs.addAndGet(200));
        for (int retry = 0; retry < 100; retry++) {
            cpuNs.addAndGet(retryNs);
            timer.onRetry();
            timer.idle(WaitModel.LIBRARY_CALLBACKS, NoOpIdleStrategy.INSTANCE);
        }
        assertThat((double) timer.callbackWaitNs() / cpuNs.get()).isCloseTo(waitShare, within(0.02));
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
