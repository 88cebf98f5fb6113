package io.fizeau.bench.common.stall;

import static io.fizeau.bench.HostRequirements.assumeLinux;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuSet;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private static final long WORK_NS = 50_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final CpuSet allowed = CpuAffinity.allowed();
    private final StallDetector detector = StallDetector.open();

    @BeforeEach
    void requireCounters() {
        assumeLinux("scheduler statistics");
        assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "this kernel has no scheduler statistics");
    }

    @AfterEach
    void close() {
        detector.close();
        CpuAffinity.set(allowed);
    }

    @Test
    void shouldCountOnlyThePreemptedPartOfASlowOperation() throws InterruptedException {
        assertThat(CpuAffinity.set(CpuSet.of(allowed.get(0)))).isEmpty();
        final Thread competitor = new Thread(() -> consumeCpu(4 * WORK_NS));
        detector.drain();
        competitor.start();
        final long startNs = heartbeat();
        consumeCpu(WORK_NS);
        final long endNs = heartbeat();
        competitor.join();

        final StallLog log = detector.drain().orElseThrow();

        assertThat(log.stalledNs(startNs, startNs + WORK_NS / 2)).isZero();
        assertThat(log.stalledNs(startNs, endNs)).isPositive();
    }

    @Test
    void shouldNotCountASleep() {
        final long startNs = heartbeat();
        while (System.nanoTime() - startNs < 4 * WORK_NS) {
            LockSupport.parkNanos(4 * WORK_NS);
        }
        final long endNs = heartbeat();

        assertThat(detector.drain().orElseThrow().stalledNs(startNs, endNs)).isLessThan(endNs - startNs - WORK_NS);
    }

    private long heartbeat() {
        final long nowNs = System.nanoTime();
        detector.heartbeat(nowNs);
        return nowNs;
    }

    private static void consumeCpu(final long cpuNs) {
        final long startNs = THREADS.getCurrentThreadCpuTime();
        while (THREADS.getCurrentThreadCpuTime() - startNs < cpuNs) {
            Thread.onSpinWait();
        }
    }
}
