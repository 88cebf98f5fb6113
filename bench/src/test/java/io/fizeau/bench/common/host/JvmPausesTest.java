package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JvmPausesTest {
    @Test
    void shouldCountTheCollectionsOfThisJvm() {
        JvmPauses before = JvmPauses.read();
        System.gc();

        assertThat(JvmPauses.read().since(before).gcCount()).isPositive();
    }

    @Test
    void shouldSubtractTheTotalsOfAnotherProcess() {
        JvmPauses earlier = JvmPauses.parse(new JvmPauses(1, 10, 0.5).format());

        assertThat(new JvmPauses(3, 25, 2).since(earlier)).isEqualTo(new JvmPauses(2, 15, 1.5));
        assertThat(JvmPauses.parse(new JvmPauses(0, 0, Double.NaN).format()).safepointMs())
                .isNaN();
    }

    @Test
    void shouldParseHsperfdata() {
        assertThat(JvmPauses.safepointMs(HotSpotPerfCounters.parse(counters(3_000_000, 1_000_000_000))))
                .isEqualTo(3);
        assertThat(HotSpotPerfCounters.parse(ByteBuffer.allocate(64))).isEmpty();
        ByteBuffer truncated = counters(1, 1);
        truncated.limit(truncated.limit() - 4);
        assertThat(HotSpotPerfCounters.parse(truncated)).hasSize(1);
        assertThat(JvmPauses.safepointMs(Map.of())).isNaN();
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
