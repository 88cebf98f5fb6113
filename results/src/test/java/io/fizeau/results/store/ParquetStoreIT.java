package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.TimelineBin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ParquetStoreIT {
    private static final ExportProgress SILENT = new ExportProgress(line -> {}, () -> 0);

    @TempDir
    private Path temp;

    private Path runs;
    private Path store;

    @BeforeEach
    void setUp() {
        runs = temp.resolve("runs");
        store = temp.resolve("store");
    }

    @Test
    void shouldKeepUserFilesInTheStore() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        export(run);
        final Path parquet = Files.writeString(store.resolve("forks/month=2026-01/mine.parquet"), "mine");
        export(run);
        final Path notes =
                Files.writeString(Files.createDirectory(store.resolve(".aside")).resolve("notes"), "mine");

        assertThatThrownBy(() -> export(run)).hasMessageContaining("not a scratch directory");

        assertThat(parquet).hasContent("mine");
        assertThat(notes).hasContent("mine");
    }

    @Test
    void shouldBeReadableByApacheParquet() throws IOException {
        final Path first = StoreFixture.run(runs, "first", 1, 8_000);
        final Path second = StoreFixture.run(runs, "second", 2, 1e-3 / 3);
        final Path sweep = sweep();
        Files.writeString(
                Files.createDirectories(first.resolve("histograms")).resolve("000-timeline.csv"),
                TimelineBin.CSV_HEADER + "\n5,10,2,8000,9000,0,700,0,0,0,0\n");

        final Path tuning = Path.of("reference/tuning.zip");

        assertThat(export(first, second, sweep).problems()).isEmpty();

        final Map<StoreTable, List<List<Object>>> expected = StoreFixture.records(first, second, sweep);
        for (final StoreTable table : EnumSet.complementOf(EnumSet.of(StoreTable.EFFECTS))) {
            assertThat(ApacheParquetReader.read(store, table))
                    .as(table.label())
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(toMicros(expected.get(table)));
        }
        assertThat(ApacheParquetReader.files(store, StoreTable.FORKS).stream()
                        .map(file -> store.relativize(file).toString()))
                .containsExactly(
                        "forks/month=2026-01/000001.parquet",
                        "forks/month=2026-02/000002.parquet",
                        "forks/month=2026-03/000003.parquet");

        assertThat(export(tuning).problems()).isEmpty();
        assertThat(ApacheParquetReader.read(store, StoreTable.EFFECTS))
                .hasSize(6)
                .anySatisfy(
                        effect -> assertThat(effect).containsSubsequence("tuning", "idle", "sleep", "spin", "WORSE"));
    }

    @Test
    void shouldSkipUnchangedRuns() throws IOException {
        final Path first = StoreFixture.run(runs, "first", 1, 8_000);
        final Path second = StoreFixture.run(runs, "second", 1, 9_000);
        export(first);
        final List<Path> before = ApacheParquetReader.files(store, StoreTable.FORKS);

        // Blank the manifest but keep its size and time, so that reading it again would fail.
        final Path manifest = first.resolve("manifest.json");
        final var time = Files.getLastModifiedTime(manifest);
        Files.writeString(manifest, " ".repeat((int) Files.size(manifest)));
        Files.setLastModifiedTime(manifest, time);
        final ExportReport report = export(first, second);

        assertThat(report.unchangedCount()).isEqualTo(1);
        assertThat(report.readCount()).isEqualTo(1);
        assertThat(ApacheParquetReader.files(store, StoreTable.FORKS))
                .hasSize(2)
                .containsAll(before);
    }

    @Test
    void shouldReplaceChangedRun() throws IOException {
        final Path other = StoreFixture.run(runs, "other", 1, 9_000);
        final Path changed = StoreFixture.run(runs, "changed", 1, 8_000);
        export(other, changed);
        StoreFixture.run(runs, "changed", 1, 7_777);
        touch(changed);

        assertThat(export(other, changed).readCount()).isEqualTo(1);

        assertStoreContains(other, changed);
    }

    @Test
    void shouldKeepDeletedRunUntilPruned() throws IOException {
        final Path deleted = StoreFixture.run(runs, "gone", 1, 9_000);
        final Path existing = StoreFixture.run(runs, "there", 1, 8_000);
        export(deleted, existing);
        Files.move(deleted, temp.resolve("moved"));
        export(existing);
        assertThat(runNames()).hasSize(2);

        assertThat(ParquetStore.update(StoreFixture.unnamed(List.of(existing)), store, true, SILENT)
                        .removedCount())
                .isEqualTo(1);

        assertStoreContains(existing);
    }

    @Test
    void shouldImportRenamedRunWhenPruning() throws IOException {
        final Path old = StoreFixture.run(runs, "old", 1, 9_000);
        export(old);
        final Path renamed = Files.move(old, runs.resolve("renamed"));

        final ExportReport report = ParquetStore.update(StoreFixture.unnamed(List.of(renamed)), store, true, SILENT);

        assertThat(report.notices()).isEmpty();
        assertThat(report.readCount()).isEqualTo(1);
        assertThat(report.removedCount()).isEqualTo(1);
        assertStoreContains(renamed);
    }

    @Test
    void shouldReportCorruptRunAndExportTheOthers() throws IOException {
        final List<Path> runFolders = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            runFolders.add(StoreFixture.run(runs, "run" + i, 1, 8_000 + i));
        }
        final Path broken = runFolders.get(2).resolve("manifest.json");
        Files.writeString(broken, Files.readString(broken).substring(0, 200));
        runFolders.add(Files.createDirectory(runs.resolve("empty")));
        new RunFolderBuilder(runs.resolve("newer")).manifest();
        final RunFolderBuilder newer = new RunFolderBuilder(runs.resolve("newer")).transport("tcp-nio", "spinning");
        newer.closed(0, "tcp-nio", 8_000).manifest().put("schema", "fizeau.manifest/99");
        runFolders.add(newer.write());

        final ExportReport report = export(runFolders.toArray(Path[]::new));

        assertThat(report.readCount()).isEqualTo(4);
        assertThat(report.problems())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith(broken + ": is truncated"),
                        line -> assertThat(line).contains("newer", "has schema \"fizeau.manifest/99\""));
        assertThat(report.notices())
                .singleElement()
                .asString()
                .startsWith(runs.resolve("empty") + ": is not a run folder");
        assertThat(runNames()).hasSize(4);
    }

    @Test
    void shouldExportDuplicateRunOnce() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        final Path copy = StoreFixture.run(temp.resolve("copies"), "run", 1, 8_000);
        final Path renamed = Files.move(copy, temp.resolve("copies").resolve("renamed"));

        final ExportReport report = export(run, run, renamed);

        assertThat(report.notices())
                .containsExactly(
                        run + ": specified twice; exported once",
                        renamed + ": skipped as a duplicate of " + run.getFileName());
        assertThat(export(renamed).notices()).hasSize(1);
        assertStoreContains(run);
    }

    @Test
    void shouldStoreAnotherRunWithTheSameNameOnlyUnderANewName() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        final Path other = StoreFixture.run(temp.resolve("elsewhere"), "run", 1, 9_000);
        touch(other);
        export(run);

        assertThat(export(other).notices()).singleElement().asString().contains("because another run has its name");
        assertThat(export(other).unchangedCount()).isEqualTo(1);
        assertThat(runNames()).containsExactlyInAnyOrder(String.valueOf(run.getFileName()), run.getFileName() + " 2");
    }

    @Test
    void shouldIgnoreAndDeleteLeftoversOfInterruptedExport() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        export(run);
        final Path part = ApacheParquetReader.files(store, StoreTable.FORKS).get(0);
        final Path orphan = Files.copy(part, part.resolveSibling("000002.parquet"));
        ScratchDirectory.recreate(store.resolve(".aside"));
        final Path stagedFile = Files.createDirectories(store.resolve(".aside/forks/month=2026-01"))
                .resolve("000003.parquet");
        Files.writeString(stagedFile, "half");

        final List<List<Object>> counted = new ArrayList<>();
        StoreQuery.execute(store, "SELECT count(*) FROM forks", 0, collectingHandler(counted));
        assertThat(counted).containsExactly(List.of((long)
                StoreFixture.records(run).get(StoreTable.FORKS).size()));

        export(run);
        assertThat(orphan).doesNotExist();
        assertThat(stagedFile).doesNotExist();
        assertStoreContains(run);
    }

    @Test
    void shouldTimeOutLongQuery() throws IOException {
        export(StoreFixture.run(runs, "run", 1, 8_000));
        assertThatThrownBy(() -> StoreQuery.execute(
                        store,
                        "SELECT sum(sqrt(range)) FROM range(100000000000000)",
                        1,
                        collectingHandler(new ArrayList<>())))
                .isInstanceOf(ResultsException.class)
                .hasMessage("the query timed out after 1 s: simplify it, or increase --timeout (0 for no limit)");
    }

    @Test
    void shouldReportQueryThatExceedsMemoryLimit() throws IOException {
        export(StoreFixture.run(runs, "run", 1, 8_000));
        assertThatThrownBy(() -> StoreQuery.execute(
                        store,
                        "SELECT count(*) FROM range(10000000000) a, range(10000000000) b WHERE (a.range + b.range) % 7 = 3",
                        60,
                        collectingHandler(new ArrayList<>())))
                .isInstanceOf(ResultsException.class)
                .hasMessageStartingWith("the query needs more than ");
    }

    @Test
    void shouldCompactSmallParts() throws IOException {
        final List<Path> runFolders = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            runFolders.add(StoreFixture.run(runs, "run" + i, 1, 8_000 + i));
            export(runFolders.get(i));
        }

        assertThat(ApacheParquetReader.files(store, StoreTable.FORKS)).hasSizeLessThan(10);
        assertStoreContains(runFolders.toArray(Path[]::new));
    }

    @Test
    void shouldReportUnusableStoreInOneLine() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        export(run);
        final Path catalog = store.resolve("store.json");
        final String text = Files.readString(catalog);

        Files.writeString(catalog, text.substring(0, text.length() / 2));
        assertRejected("is damaged or truncated", run);
        for (final String list : List.of("parts", "runs")) {
            Files.writeString(catalog, text.replace('"' + list + '"', "\"other\""));
            assertRejected("is damaged or truncated", run);
        }
        Files.delete(catalog);
        assertRejected("contains Parquet files but no store.json", run);
        Files.writeString(catalog, text);
        assertThat(export(run).unchangedCount()).isEqualTo(1);
    }

    @Test
    void shouldRefuseToUpdateOrQueryStoreOfAnotherSchemaAndKeepItsFiles() throws IOException {
        final Path run = StoreFixture.run(runs, "run", 1, 8_000);
        export(run);
        final Path catalog = store.resolve("store.json");
        final String foreign = Files.readString(catalog).replace(StoreTable.SCHEMA, "fizeau.store/99");
        Files.writeString(catalog, foreign);

        assertRejected("use a newer Fizeau", run);
        assertThatThrownBy(
                        () -> StoreQuery.execute(store, "SELECT * FROM runs", 60, collectingHandler(new ArrayList<>())))
                .isInstanceOf(ResultsException.class)
                .hasMessageEndingWith("use a newer Fizeau");
        assertThat(catalog).hasContent(foreign);
        assertStoreContains(run);
    }

    private void assertRejected(final String message, final Path run) {
        assertThatThrownBy(() -> export(run))
                .isInstanceOf(ResultsException.class)
                .hasMessageStartingWith(store.toString())
                .hasMessageContaining(message);
    }

    private void assertStoreContains(final Path... runFolders) throws IOException {
        final Map<StoreTable, List<List<Object>>> expected = StoreFixture.records(runFolders);
        for (final StoreTable table : StoreTable.values()) {
            assertThat(ApacheParquetReader.read(store, table))
                    .as(table.label())
                    .containsExactlyInAnyOrderElementsOf(toMicros(expected.get(table)));
        }
    }

    private List<Object> runNames() throws IOException {
        return ApacheParquetReader.read(store, StoreTable.RUNS).stream()
                .map(line -> line.get(0))
                .toList();
    }

    private ExportReport export(final Path... runFolders) {
        return ParquetStore.update(StoreFixture.unnamed(List.of(runFolders)), store, false, SILENT);
    }

    static QueryResultHandler collectingHandler(final List<List<Object>> lines) {
        return new QueryResultHandler() {
            @Override
            public void onColumns(final List<String> columns) {
                assertThat(columns).isNotEmpty();
            }

            @Override
            public void onRow(final List<Object> values) {
                lines.add(values);
            }
        };
    }

    private static List<List<Object>> toMicros(final List<List<Object>> lines) {
        return lines.stream()
                .map(line -> line.stream()
                        .map(value -> value instanceof Instant time ? time.truncatedTo(ChronoUnit.MICROS) : value)
                        .collect(java.util.stream.Collectors.<Object>toList()))
                .toList();
    }

    private Path sweep() {
        final RunFolderBuilder builder =
                new RunFolderBuilder(runs.resolve("sweep")).transport("tcp-nio", "spinning", "reliable");
        builder.useVariant("zgc", "-XX:+UseZGC")
                .manifest()
                .withObject("/variants/0/server")
                .put("collector", "Z");
        builder.openLoop(0, "tcp-nio", "10000", 10_000, 10_000, 0, 9_000, 12_000);
        builder.manifest().put("startedAt", "2026-03-01T00:00:00Z");
        final var bracket =
                builder.manifest().putObject("sweep").putArray("brackets").addObject();
        bracket.putObject("params").put("transport", "tcp-nio").put("messageBytes", "32");
        bracket.put("sustainedPerSecond", 10_000.0).put("state", "NO_LIMIT").put("reason", "");
        return builder.write();
    }

    private static void touch(final Path run) {
        try {
            final Path manifest = run.resolve("manifest.json");
            Files.setLastModifiedTime(
                    manifest,
                    java.nio.file.attribute.FileTime.from(
                            Files.getLastModifiedTime(manifest).toInstant().plusSeconds(60)));
        } catch (final IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
