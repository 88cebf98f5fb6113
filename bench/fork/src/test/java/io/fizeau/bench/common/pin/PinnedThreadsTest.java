package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PinnedThreadsTest {
    private static final long WORK_NS = 100_000_000;

    @Test
    void shouldCountAThreadThatALibraryStartsWithoutTheFactory() throws InterruptedException {
        PinnedThreads threads = new PinnedThreads("test", CpuAffinity.allowed());
        AtomicBoolean isRunning = new AtomicBoolean(true);
        AtomicBoolean hasWorked = new AtomicBoolean();
        Runnable library = () -> {
            while (isRunning.get()) {
                hasWorked.set(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() > WORK_NS);
            }
        };
        assertThat(threads.cpuNs()).isZero();
        Thread opener = threads.newThread(() -> new Thread(library).start());
        try {
            opener.start();
            opener.join();
            await().untilTrue(hasWorked);

            assertThat(threads.cpuNs()).isGreaterThan(WORK_NS);
            assertThat(threads.nodeThreads()).hasSize(1);
        } finally {
            isRunning.set(false);
        }
    }
}
