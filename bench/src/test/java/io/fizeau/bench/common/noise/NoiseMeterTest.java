package io.fizeau.bench.common.noise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.noise.NoiseMeter.HotSpotPerfCounters;
import io.fizeau.core.host.HostFiles;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoiseMeterTest {
    @TempDir
    Path emptyRoot;

    @Test
    void shouldReportAllMetricsWithoutThrowingIfProcIsMissing() {
        try (NoiseMeter meter = new NoiseMeter(new HostFiles(emptyRoot))) {
            meter.begin();
            NoiseReport report = meter.end();

            assertThat(report.values()).containsOnlyKeys(NoiseMetric.values());
            assertThat(report.valuesIn(NoiseScope.HOST).values()).isNotEmpty().noneMatch(NoiseValue::isKnown);
            assertThat(report.value(NoiseMetric.SAFEPOINT_TIME).text())
                    .startsWith("unavailable: this JVM has no counter");
            assertThat(report.value(NoiseMetric.GC_COUNT).isKnown()).isTrue();
        }
    }

    @Test
    void shouldCountTheCollectionsOfThisJvm() {
        try (NoiseMeter meter = new NoiseMeter(HostFiles.ofThisHost())) {
            meter.begin();
            meter.startTiming();
            System.gc();
            meter.stopTiming();
            NoiseReport report = meter.end();

            assertThat(report.value(NoiseMetric.GC_COUNT).value()).isPositive();
            assertThat(report.durationNs()).isPositive();
        }
    }

    @Test
    void shouldRoundTripReportThroughStringMap() {
        NoiseReport report = new NoiseReport(
                5, Map.of(NoiseMetric.GC_TIME, NoiseValue.of(1.5), NoiseMetric.STEAL, NoiseValue.unavailable("why")));

        assertThat(report.toStringMap()).containsEntry("gc", "1.5").containsEntry("steal", "unavailable: why");
        assertThat(NoiseReport.parse(report.toStringMap())).isEqualTo(report);
        assertThat(NoiseReport.parse(Map.of("gc", "much", "new", "1"))
                        .value(NoiseMetric.GC_TIME)
                        .text())
                .isEqualTo("unavailable: 'much' is not a number");
    }

    @Test
    void shouldFormatValuesCompactly() {
        assertThat(NoiseValue.of(0).text()).isEqualTo("0");
        assertThat(NoiseValue.of(100).text()).isEqualTo("100");
        assertThat(NoiseValue.of(0.12345).text()).isEqualTo("0.123");
        assertThat(NoiseValue.unavailable("unavailable: why").text()).isEqualTo("unavailable: why");
        assertThatThrownBy(() -> new NoiseValue(1, "why")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldParseHsperfdata() {
        assertThat(NoiseMeter.JvmSnapshot.safepoint(HotSpotPerfCounters.parse(counters(3_000_000, 1_000_000_000))))
                .isEqualTo(NoiseValue.of(3));
        assertThat(HotSpotPerfCounters.parse(ByteBuffer.allocate(64))).isEmpty();
        ByteBuffer truncated = counters(1, 1);
        truncated.limit(truncated.limit() - 4);
        assertThat(HotSpotPerfCounters.parse(truncated)).hasSize(1);
        assertThat(NoiseMeter.JvmSnapshot.safepoint(Map.of()).isKnown()).isFalse();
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
