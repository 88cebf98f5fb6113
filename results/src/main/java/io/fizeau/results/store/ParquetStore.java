package io.fizeau.results.store;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunName;
import io.fizeau.results.run.RunNames;
import io.fizeau.results.run.ShortNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Parquet store of runs, partitioned by month: {@code forks/month=2026-11/000007.parquet}. Updates are incremental.
 * The catalog is replaced last, so each batch becomes visible atomically and an interrupted export keeps its completed
 * batches. Not thread-safe; other exports wait for its {@link ExportLock}.
 */
public final class ParquetStore implements RunTarget, AutoCloseable {
    /** The number of records that are buffered before a batch is written. */
    private static final long BATCH_RECORDS = 300_000;
    /**
     * The maximum number of small parts per month, above which the month is compacted. A part is small if it has fewer
     * records than a batch.
     */
    private static final int MAX_SMALL_PARTS = 8;

    private static final Pattern MONTH = Pattern.compile("(\\d{4})-?(\\d{2})-?\\d{2}T.*");

    private final Path directory;
    private final DuckDb duckDb;
    private final PartFiles files;
    private final TableAppenders tables;
    private final Map<String, StorePart> parts = new LinkedHashMap<>();
    private final NavigableMap<String, StoredRun> runs = new TreeMap<>();
    private final Map<String, String> runNamesByHash = new HashMap<>();
    /** The names of the runs of earlier exports, by their start time and label. */
    private final Map<List<String>, List<String>> runNamesByStart = new HashMap<>();
    /** The names of the runs that this export has found or added. */
    private final Set<String> exportedNames = new HashSet<>();
    /** The buffered runs, by month. */
    private final Map<String, Map<String, StoredRun>> pendingRuns = new TreeMap<>();

    /** The parts of the catalog on disk. The files of any other are incomplete or replaced. */
    private Set<String> publishedParts;

    private int nextPartNumber;

    private ParquetStore(final Path directory, final DuckDb duckDb, final StoreCatalog catalog) {
        this.directory = directory;
        this.duckDb = duckDb;
        files = new PartFiles(directory, duckDb);
        tables = new TableAppenders(duckDb);
        nextPartNumber = catalog.next();
        catalog.parts().forEach(part -> parts.put(part.name(), part));
        publishedParts = Set.copyOf(parts.keySet());
        catalog.runs().forEach(entry -> {
            runs.put(entry.run(), entry);
            runNamesByHash.put(entry.hash(), entry.run());
        });
    }

    /**
     * Adds new and changed runs to a store, after any other export to it has ended.
     *
     * @param arguments the runs, which are stored under their given names, or else under the shortest unique ends of their
     *     paths; other runs in the store are kept.
     * @param directory the store directory; created if necessary.
     * @param prune whether to remove runs whose run folder no longer exists.
     * @throws ResultsException if the directory cannot be used.
     * @throws UncheckedIOException if writing fails, as on a full disk. The store then has its completed batches, and no partial files.
     */
    public static ExportReport update(
            final List<RunArgument> arguments,
            final Path directory,
            final boolean prune,
            final ExportProgress progress) {
        final ExportLock lock = ExportLock.acquire(directory, progress);
        try (lock;
                ParquetStore store = open(directory)) {
            final Set<String> deletedRuns = prune ? store.deletedRuns() : Set.of();
            // Prune first, so that a moved run is not treated as a duplicate of its old entry.
            store.commit(deletedRuns);
            store.runNamesByHash.values().removeAll(deletedRuns);
            store.readStartTimes();
            final ExportReport report = new Ingestion(store, progress).ingestAll(arguments);
            store.commit(Set.of());
            store.compact();
            return new ExportReport(
                    report.readCount(),
                    report.unchangedCount(),
                    deletedRuns.size(),
                    report.notices(),
                    report.problems());
        }
    }

    /** Returns whether a directory has the catalog of a store. */
    public static boolean isStore(final Path directory) {
        return Files.exists(directory.resolve(StoreCatalog.FILE));
    }

    private static ParquetStore open(final Path directory) {
        try {
            final Optional<StoreCatalog> catalog = StoreCatalog.read(directory);
            if (catalog.isEmpty() && !PartFiles.listParquetFiles(directory).isEmpty()) {
                throw new ResultsException(directory
                        + ": contains Parquet files but no store.json: choose another directory with"
                        + " --out, or remove this one and export again");
            }
            final DuckDb duckDb =
                    DuckDb.open(PartFiles.stagingDirectory(directory).resolve("spill"));
            final ParquetStore store = new ParquetStore(
                    directory, duckDb, catalog.orElseGet(() -> new StoreCatalog(1, List.of(), List.of())));
            try {
                store.files.deleteAllExcept(store.publishedParts);
                ScratchDirectory.recreate(PartFiles.stagingDirectory(directory));
                catalog.filter(stored -> stored.migration().isPresent()).ifPresent(store::upgrade);
            } catch (final IOException | RuntimeException e) {
                store.close();
                throw e;
            }
            return store;
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** A stored name must not depend on the other runs of an export, unless their file names are equal. */
    @Override
    public List<RunName> names(final List<RunArgument> arguments) {
        final Map<Path, String> shortPaths =
                ShortNames.ofFiles(arguments.stream().map(RunArgument::location).toList());
        final List<RunArgument> named = arguments.stream()
                .map(run -> run.name().isEmpty()
                        ? new RunArgument(shortPaths.getOrDefault(run.location(), ""), run.location())
                        : run)
                .toList();
        return RunNames.of(named, List.of());
    }

    @Override
    public boolean isUpToDate(final IngestSource source) {
        final Optional<StoredRun> entry = namesakes(source)
                .filter(stored -> !stored.migrated()
                        && stored.isUnchanged(source)
                        && stored.stamp().equals(source.fingerprint()))
                .findFirst();
        entry.ifPresent(stored -> exportedNames.add(stored.run()));
        return entry.isPresent();
    }

    @Override
    public Optional<String> describeRedundant(final IngestSource source, final String hash, final Run run) {
        final String twin = runNamesByHash.get(hash);
        if (twin != null && exportedNames.contains(twin)) {
            return Optional.of("a duplicate of " + twin);
        }
        return findSame(source, hash, run).flatMap(stored -> {
            final Completeness old = Completeness.of(stored.run(), table -> selectAll(stored, table), duckDb);
            final Completeness found = Completeness.of(run);
            if (found.lacksPartOf(old)) {
                return Optional.of("an incomplete copy of " + stored.run() + ", which has more forks or histograms");
            }
            final Path location = Path.of(stored.location());
            final boolean isCopy =
                    stored.hash().equals(hash) && !location.equals(source.location()) && Files.exists(location);
            return Optional.of("a duplicate of " + stored.run())
                    .filter(text -> isCopy && !stored.migrated() && !old.lacksPartOf(found));
        });
    }

    private String selectAll(final StoredRun run, final StoreTable table) {
        return files.selectAll(List.of(Objects.requireNonNull(parts.get(run.part()))), table);
    }

    private void readStartTimes() {
        if (!parts.isEmpty()) {
            duckDb.texts("SELECT run, epoch_us(started_at), coalesce(label, '') FROM ("
                            + files.selectAll(List.copyOf(parts.values()), StoreTable.RUNS)
                            + ") WHERE started_at IS NOT NULL")
                    .forEach(run -> runNamesByStart
                            .computeIfAbsent(run.subList(1, run.size()), start -> new ArrayList<>())
                            .add(run.get(0)));
        }
    }

    /** Returns what an earlier export stored of this run, under any name and perhaps in another state. */
    private Optional<StoredRun> findSame(final IngestSource source, final String hash, final Run run) {
        return Stream.of(
                        Stream.ofNullable(runNamesByHash.get(hash)).flatMap(name -> Stream.ofNullable(runs.get(name))),
                        runs.values().stream().filter(stored -> stored.isUnchanged(source)),
                        startedWith(run).filter(stored -> stored.migrated() || hasTakenPlaceOf(stored, source)))
                .flatMap(Function.identity())
                .filter(stored -> !exportedNames.contains(stored.run()))
                .findFirst();
    }

    /** The sides of an interleaved pair started in the same microsecond, but have different labels. */
    private Stream<StoredRun> startedWith(final Run run) {
        return Stream.ofNullable(RunRecords.instantOrNull(run.manifest().startedAt()))
                .map(start -> List.of(
                        "" + ChronoUnit.MICROS.between(Instant.EPOCH, start),
                        run.manifest().label()))
                .flatMap(start -> runNamesByStart.getOrDefault(start, List.of()).stream())
                .flatMap(name -> Stream.ofNullable(runs.get(name)));
    }

    private static boolean hasTakenPlaceOf(final StoredRun stored, final IngestSource source) {
        final Path location = Path.of(stored.location());
        return location.equals(source.location()) || !Files.exists(location);
    }

    /** Returns the runs of earlier exports that may be the source: those with its name, or with its side's name and a number. */
    private Stream<StoredRun> namesakes(final IngestSource source) {
        final String prefix = source.side() + ' ';
        return Stream.concat(
                        Stream.ofNullable(runs.get(source.name())),
                        runs.subMap(prefix + '1', prefix + ':').values().stream())
                .filter(stored -> !exportedNames.contains(stored.run()));
    }

    /** Returns the name of the same run in the store, or else a name that no run has. */
    private String storedName(final IngestSource source, final String hash, final Run run) {
        return findSame(source, hash, run)
                .map(StoredRun::run)
                .orElseGet(() -> Stream.concat(
                                Stream.of(source.name()),
                                Stream.iterate(2, number -> number + 1).map(number -> source.side() + ' ' + number))
                        .filter(name -> !runs.containsKey(name) && !exportedNames.contains(name))
                        .findFirst()
                        .orElseThrow());
    }

    @Override
    public List<String> accept(final IngestSource source, final String hash, final Run run) {
        final String name = storedName(source, hash, run);
        final List<String> problems = new ArrayList<>();
        try {
            problems.addAll(ResultsException.isolate(
                    run.location(), () -> RunRecords.write(run, source.withName(name), tables)));
        } catch (final ResultsException e) {
            // Commit the pending runs and discard the records of the failed run.
            commit(Set.of());
            tables.clear();
            throw e;
        }
        if (!name.equals(source.name())) {
            problems.add("stored as '" + name
                    + (runs.containsKey(name) ? "', as before" : "', because another run has its name"));
        }
        pendingRuns
                .computeIfAbsent(month(run, name), month -> new TreeMap<>())
                .put(name, new StoredRun(name, source.location().toString(), source.fingerprint(), hash, "", false));
        exportedNames.add(name);
        runNamesByHash.values().remove(name);
        runNamesByHash.put(hash, name);
        if (tables.recordCount() >= BATCH_RECORDS) {
            commit(Set.of());
        }
        return problems;
    }

    /** Rewrites the parts of an earlier release. They stay valid until the new catalog replaces theirs. */
    private void upgrade(final StoreCatalog catalog) {
        runs.replaceAll((name, entry) -> entry.asMigrated());
        for (final StorePart part : catalog.parts()) {
            write(
                    part.month(),
                    runsInParts(Set.of(part.name())),
                    table -> "SELECT * EXCLUDE (month) FROM (" + catalog.select(directory, List.of(part), table) + ')');
            parts.remove(part.name());
        }
        publish();
        files.delete(catalog.files(directory));
    }

    private static String month(final Run run, final String name) {
        final Matcher startTimeMatcher = MONTH.matcher(run.manifest().startedAt());
        final Matcher nameMatcher = MONTH.matcher(name);
        return startTimeMatcher.matches()
                ? startTimeMatcher.group(1) + '-' + startTimeMatcher.group(2)
                : nameMatcher.matches() ? nameMatcher.group(1) + '-' + nameMatcher.group(2) : "unknown";
    }

    private Set<String> deletedRuns() {
        return runs.entrySet().stream()
                .filter(run -> !Files.exists(Path.of(run.getValue().location())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Writes the buffered runs, removes replaced and deleted runs, and publishes the result atomically. */
    private void commit(final Set<String> deletedRuns) {
        final Set<String> removedRuns = new TreeSet<>(deletedRuns);
        pendingRuns.values().forEach(batch -> removedRuns.addAll(batch.keySet()));
        removedRuns.retainAll(runs.keySet());
        if (pendingRuns.isEmpty() && removedRuns.isEmpty()) {
            return;
        }
        for (final String part : partsOf(removedRuns)) {
            rewrite(part, removedRuns);
        }
        removedRuns.forEach(runs::remove);
        tables.finish();
        pendingRuns.forEach((month, batch) -> write(
                month,
                batch,
                table -> "SELECT * FROM " + table.label() + " WHERE run IN (" + sqlList(batch.keySet()) + ')'));
        pendingRuns.clear();
        tables.clear();
        publish();
    }

    private Set<String> partsOf(final Set<String> names) {
        return runs.entrySet().stream()
                .filter(run -> names.contains(run.getKey()))
                .map(run -> run.getValue().part())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Copies the remaining runs of a part to a new part. */
    private void rewrite(final String name, final Set<String> removedRuns) {
        final StorePart part = Objects.requireNonNull(parts.remove(name));
        final Map<String, StoredRun> retainedRuns = runsInParts(Set.of(name));
        retainedRuns.keySet().removeAll(removedRuns);
        if (!retainedRuns.isEmpty()) {
            write(
                    part.month(),
                    retainedRuns,
                    table ->
                            files.selectAll(List.of(part), table) + " WHERE run NOT IN (" + sqlList(removedRuns) + ')');
        }
    }

    private Map<String, StoredRun> runsInParts(final Set<String> partNames) {
        final Map<String, StoredRun> matchingRuns = new TreeMap<>(runs);
        matchingRuns.values().removeIf(entry -> !partNames.contains(entry.part()));
        return matchingRuns;
    }

    private void write(
            final String month, final Map<String, StoredRun> batch, final Function<StoreTable, String> queryForTable) {
        final String name = String.format(Locale.ROOT, "%06d", nextPartNumber++);
        parts.put(name, files.write(name, month, queryForTable));
        batch.forEach((run, entry) -> runs.put(run, entry.withPart(name)));
    }

    private static String sqlList(final Set<String> names) {
        return names.stream().map(DuckDb::sqlLiteral).collect(Collectors.joining(", "));
    }

    /** Merges the small parts of each month to limit the number of files. */
    private void compact() {
        final Map<String, List<StorePart>> smallParts = parts.values().stream()
                .filter(part -> part.lines() < BATCH_RECORDS)
                .collect(Collectors.groupingBy(StorePart::month, TreeMap::new, Collectors.toList()));
        smallParts.values().removeIf(monthParts -> monthParts.size() <= MAX_SMALL_PARTS);
        smallParts.forEach((month, monthParts) -> {
            final Set<String> partNames =
                    monthParts.stream().map(StorePart::name).collect(Collectors.toSet());
            write(month, runsInParts(partNames), table -> files.selectAll(monthParts, table));
            parts.keySet().removeAll(partNames);
        });
        if (!smallParts.isEmpty()) {
            publish();
        }
    }

    private void publish() {
        try {
            new StoreCatalog(nextPartNumber, parts.values(), runs.values()).write(directory);
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
        publishedParts = Set.copyOf(parts.keySet());
        files.deleteAllExcept(publishedParts);
    }

    /** Deletes whatever was written but not published. */
    @Override
    public void close() {
        try (duckDb) {
            tables.close();
        } finally {
            files.deleteStagedFiles();
            files.deleteAllExcept(publishedParts);
        }
    }
}
