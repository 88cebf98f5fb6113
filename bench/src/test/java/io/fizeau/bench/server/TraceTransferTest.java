package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceTransferTest {
    @TempDir
    private Path temp;

    @Test
    void shouldDeleteOnlyATraceDirectoryWhenTheServerNamesAPath() throws IOException {
        final Path userDirectory = Files.createDirectory(temp.resolve("fizeau-traces"));
        final Path otherScratch = ScratchDirectory.create(temp, "fizeau-notes");
        final Path traces = ScratchDirectory.create(temp, "fizeau-traces");

        for (final Path path : List.of(userDirectory, otherScratch, traces)) {
            TraceTransfer.readAndDelete(path, trace -> {});
        }

        assertThat(userDirectory).exists();
        assertThat(otherScratch).exists();
        assertThat(traces).doesNotExist();
    }
}
