package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunArgument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports that meet another export, or cannot write. */
class ExportFailuresIT {
    private static final ExportProgress SILENT = new ExportProgress(line -> {}, () -> 0);

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitForAnotherExport(final boolean isCsv) throws Exception {
        final Path store = temp.resolve("store");
        final List<RunArgument> runs = StoreFixture.unnamed(List.of(StoreFixture.run(temp, "run", 1, 8_000)));
        final CompletableFuture<String> waiting = new CompletableFuture<>();
        final ExportProgress progress = new ExportProgress(waiting::complete, () -> 0);
        final CompletableFuture<ExportReport> second;

        final ExportLock first = ExportLock.acquire(store, SILENT);
        try (first) {
            second = CompletableFuture.supplyAsync(() ->
                    isCsv ? CsvExport.write(runs, store, progress) : ParquetStore.update(runs, store, false, progress));
            waiting.get(1, TimeUnit.MINUTES);
            assertThat(second).isNotDone();
            assertThat(files(store)).containsExactly(store.resolve(".lock"));
        }

        assertThat(second.get(1, TimeUnit.MINUTES).readCount()).isOne();
    }

    @Test
    void shouldRemoveThePartialFilesOfAnUpgrade() throws IOException {
        final Path store = StoredRuns.unpack("store-12.zip", temp.resolve("store"));
        // The tables before this one are written.
        Files.createFile(store.resolve(StoreTable.EFFECTS.label()));
        final List<Path> before = files(store);

        assertThatThrownBy(() -> ParquetStore.update(List.of(), store, false, SILENT))
                .isInstanceOf(ResultsException.class);

        assertThat(files(store)).isEqualTo(before);
    }

    @Test
    void shouldReportAFileThatDuckDbCannotWriteAsAnIoError() throws IOException {
        final Path staged =
                new StorePart("000001", "2026-01", 0).file(PartFiles.stagingDirectory(temp), StoreTable.RUNS.label());
        Files.createFile(Files.createDirectories(staged).resolve("obstacle"));

        try (DuckDb duckDb = DuckDb.open(Path.of(""))) {
            final PartFiles files = new PartFiles(temp, duckDb);
            assertThatThrownBy(() -> files.write("000001", "2026-01", table -> "SELECT 'a' AS run"))
                    .isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void shouldReportAFailedWriteAsAnIoError() {
        assertThat(WriteFailure.of(temp, new IOException("No space left on device")))
                .isInstanceOf(UncheckedIOException.class);
    }

    private static List<Path> files(final Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
