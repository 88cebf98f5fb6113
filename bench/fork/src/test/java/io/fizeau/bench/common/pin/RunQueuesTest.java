package io.fizeau.bench.common.pin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.host.HostFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunQueuesTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"2, 2, false", "3, 2, true", "12, 64, false", "65, 64, true"})
    void shouldCompareRunnableTasksWithCpus(int runnable, int cpus, boolean expected) throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("proc")).resolve("loadavg"),
                "9.25 0.50 0.75 " + runnable + "/999 1234\n");

        assertThat(new RunQueues(new HostFiles(root), cpus).isOversubscribed(() -> {}))
                .isEqualTo(expected);
    }

    @Test
    void shouldAssumeOversubscriptionWithoutProc() {
        assertThat(new RunQueues(new HostFiles(root), 64).isOversubscribed(() -> {}))
                .isTrue();
    }
}
