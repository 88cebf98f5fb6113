package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapWarmUpTest {
    @ParameterizedTest
    @CsvSource({"0, false", "1000000000000, true"})
    void shouldAllocateOnlyIfTheLoadDoes(long loadBytes, boolean allocates) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        AtomicLong allocated = new AtomicLong(1L << 40);
        HeapWarmUp warmUp = new HeapWarmUp(allocated::get);
        warmUp.observe();
        allocated.addAndGet(loadBytes);
        long beforeBytes = threads.getCurrentThreadAllocatedBytes();

        warmUp.step();

        assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes >= 64 << 10)
                .isEqualTo(allocates);
    }
}
