package io.fizeau.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.latency.LatencyRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistogramLogsTest {
    @TempDir
    Path directory;

    @Test
    void shouldDeleteAllLogsIfOneCannotBeWritten() throws IOException {
        HistogramLogs logs = new HistogramLogs(directory, "000", "a test");
        logs.add(metrics(), List.of(), 0, 1_000);
        assertThat(directory.resolve("000-service.hlog")).exists();
        assertThat(directory.resolve("000-copy.hlog")).exists();

        // A non-empty directory cannot be replaced.
        Files.delete(directory.resolve("000-copy.hlog"));
        Files.createDirectories(directory.resolve("000-copy.hlog/taken"));
        logs.add(metrics(), List.of(), 1_000, 2_000);
        logs.add(metrics(), List.of(), 2_000, 3_000);

        assertThat(directory.resolve("000-service.hlog")).doesNotExist();
    }

    private static IterationMetrics metrics() {
        return IterationMetrics.ofClosedLoop(recorderWith(10_000).drain(), List.of())
                .with("copy", recorderWith(20_000).drain());
    }

    private static LatencyRecorder recorderWith(long valueNs) {
        LatencyRecorder recorder = LatencyRecorder.withoutEpisodes();
        recorder.record(valueNs);
        return recorder;
    }
}
