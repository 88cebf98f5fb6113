package io.fizeau.bench.common.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.PinnedThreads;
import java.lang.management.ManagementFactory;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

class SideCpuClockTest {
    private static final long WORK_NS = 100_000_000;

    private final PinnedThreads threads = new PinnedThreads("test", CpuAffinity.allowed());

    @Test
    void shouldChargeAThreadThatNoFactoryKnows() throws InterruptedException {
        try (SideCpuClock clock = new SideCpuClock(threads, true)) {
            long startNs = clock.nanoTime();
            work(Thread::new);

            assertThat((double) (clock.nanoTime() - startNs) / WORK_NS).isGreaterThan(0.8);
        }
    }

    @Test
    void shouldChargeAServerInTheClientsProcessOnlyForItsOwnThreads() throws InterruptedException {
        try (SideCpuClock clock = new SideCpuClock(threads, false)) {
            work(Thread::new);
            assertThat(clock.nanoTime()).isZero();

            work(threads);
            assertThat(clock.nanoTime()).isGreaterThanOrEqualTo(WORK_NS);
        }
    }

    @Test
    void shouldKnowTheWorkOfTheHarnessAndOfOtherNodes() throws InterruptedException {
        long startNs = threads.cpuNsOfOtherFactories();
        work(task -> PinnedThreads.newDaemon("test", task));
        work(new PinnedThreads("other", CpuAffinity.allowed()));

        assertThat(threads.cpuNsOfOtherFactories() - startNs).isGreaterThanOrEqualTo(2 * WORK_NS);
        assertThat(threads.cpuNs()).isZero();
    }

    private static void work(ThreadFactory factory) throws InterruptedException {
        Thread thread = factory.newThread(() -> {
            while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < WORK_NS) {
                Thread.onSpinWait();
            }
        });
        thread.start();
        thread.join();
    }
}
