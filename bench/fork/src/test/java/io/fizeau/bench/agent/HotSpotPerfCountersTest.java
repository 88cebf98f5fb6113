package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HotSpotPerfCountersTest {
    @Test
    void shouldConvertTicksToNanoseconds() {
        assertThat(safepointNs(counters(3_000, 1_000_000))).isEqualTo(3_000_000);
    }

    @Test
    void shouldNotTakeAMissingCounterForZero() {
        ByteBuffer truncated = counters(1, 1);
        truncated.limit(truncated.limit() - 4);

        assertThat(safepointNs(truncated)).isNaN();
        assertThat(safepointNs(ByteBuffer.allocate(64))).isNaN();
        assertThat(HotSpotPerfCounters.of(-1).timeNs(HotSpotPerfCounters.COMPILATION_TIME))
                .isNaN();
    }

    @Test
    void shouldAgreeWithTheCompilationMxBean() {
        assumeFalse(
                System.getProperty("user.name").equals("?"), "HotSpot shares its counters only if the user has a name");
        HotSpotPerfCounters counters =
                HotSpotPerfCounters.of(ProcessHandle.current().pid());
        CompilationMXBean bean = ManagementFactory.getCompilationMXBean();

        long beforeMs = bean.getTotalCompilationTime();
        double timeMs = counters.timeNs(HotSpotPerfCounters.COMPILATION_TIME) / 1e6;

        assertThat(timeMs).isPositive().isBetween((double) beforeMs, bean.getTotalCompilationTime() + 1.0);
    }

    private static double safepointNs(ByteBuffer file) {
        return new HotSpotPerfCounters(file).timeNs(HotSpotPerfCounters.SAFEPOINT_TIME);
    }

    private static ByteBuffer counters(long safepointTicks, long ticksPerSecond) {
        ByteBuffer file = ByteBuffer.allocate(32 + 2 * 64);
        file.putInt(0xcafec0c0).put((byte) 1).put((byte) 2);
        file.order(ByteOrder.LITTLE_ENDIAN).putInt(24, 32).putInt(28, 2);
        entry(file, 32, "sun.rt.safepointTime", safepointTicks);
        entry(file, 96, "sun.os.hrt.frequency", ticksPerSecond);
        return file;
    }

    private static void entry(ByteBuffer file, int offset, String name, long value) {
        file.putInt(offset, 64).putInt(offset + 4, 20).putInt(offset + 8, 0).put(offset + 12, (byte) 'J');
        file.putInt(offset + 16, 56).put(offset + 20, name.getBytes(StandardCharsets.US_ASCII));
        file.putLong(offset + 56, value);
    }
}
