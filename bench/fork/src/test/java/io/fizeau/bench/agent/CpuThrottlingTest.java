package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuThrottlingTest {
    @Test
    void shouldCountOnlyThePeriodsWhileItRuns(@TempDir Path directory) throws IOException {
        Path stat = Files.writeString(directory.resolve("cpu.stat"), "usage_usec 9\nnr_periods 50\nnr_throttled 40\n");
        CpuThrottling throttling = new CpuThrottling(stat.toString());

        throttling.resume();
        Files.writeString(stat, "usage_usec 99\nnr_periods 70\nnr_throttled 45\n");
        throttling.pause();

        assertThat(throttling.fraction()).isEqualTo(0.25);
    }

    @Test
    void shouldNotTakeAnUnreadableFileForZero() {
        CpuThrottling throttling = new CpuThrottling("/nonexistent");

        throttling.resume();
        throttling.pause();

        assertThat(throttling.fraction()).isNaN();
    }
}
