package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ExportProgressTest {
    @Test
    void shouldReportAfterTwoSecondsAndThenEveryFive() {
        final AtomicLong clockNs = new AtomicLong(-1);
        final List<String> lines = new ArrayList<>();
        final ExportProgress progress = new ExportProgress(lines::add, clockNs::get);
        for (int second = 1; second <= 8; second++) {
            clockNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
            progress.update(second, 8);
        }
        assertThat(lines).containsExactly("read 2 of 8 runs", "read 7 of 8 runs");
    }
}
