package io.fizeau.results.run;

import io.fizeau.results.migration.RunMigration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads a run folder, a packed run or a JMH JSON file, tolerating partial data. A fork with a missing or corrupt file
 * becomes a failed fork, and a run folder without a manifest becomes an incomplete run. An instance follows a
 * run in progress, and parses each fork only once. Not thread-safe.
 */
public final class RunReader {
    private static final String MANIFEST = "manifest.json";

    private final Path location;
    private final Map<ForkEntry, ForkResult> parsedForks = new HashMap<>();

    /** Creates a reader for repeated reads of one run. */
    public RunReader(final Path location) {
        this.location = location;
    }

    /**
     * Reads the {@linkplain #readResult result} of a run, which has at least one row.
     * Parts are merged in memory; nothing is written.
     *
     * @param location a run folder, a {@link PackedRun}, or a JMH JSON file.
     * @throws ResultsException if the input is missing, not JSON, truncated, of another schema, or has no forks.
     */
    public static Run read(final Path location) {
        return new RunReader(location).readResult();
    }

    /**
     * Reads the complete rounds, or the finished forks if there is no such round. A later fork is included only if it failed
     * by itself or saw a violation. Fails like {@link #read}.
     */
    public Run readResult() {
        final Run run = readAllForks();
        // The parts of a run end independently, so it has no single unfinished round.
        final boolean isStoppedSweep =
                run.manifest().sweep().isPresent() && !run.manifest().complete();
        if (!(run.manifest().lacksRounds() || isStoppedSweep) || RunParts.isSubmitted(run.files())) {
            return run;
        }
        final Predicate<ForkEntry> isFinished = isStoppedSweep
                ? _ -> true
                : run.inFirstRounds(Math.max(1, run.manifest().rounds().finished()));
        final Run result = run.filter(fork -> fork.hasViolation()
                || (fork.ok() ? isFinished.test(fork) : !fork.notes().containsKey(Notes.INTERRUPTED)));
        if (result.rows().isEmpty()) {
            throw ResultsException.emptyRun(location, "no fork has finished");
        }
        return result;
    }

    /** Reads all forks, also those of an unfinished round. Fails like {@link #read}. */
    public Run readAllForks() {
        final RunFiles files = RunFiles.open(location);
        final Run run = ResultsException.isolate(location, () -> parse(files));
        // Unlike a damaged file, an exceeded budget fails the whole run, because it affects arbitrary forks.
        files.budget().checkLimit();
        return run;
    }

    /**
     * Reads the manifest as JSON, including fields that {@link Manifest} lacks. The caller owns the tree.
     *
     * @throws ResultsException if there is no readable manifest.
     */
    public static JsonNode manifestJson(final RunFiles files) {
        return RunParts.isSubmitted(files)
                ? new RunParts(files).manifest()
                : JsonFile.read(files.file(MANIFEST), Manifest.SCHEMA);
    }

    /** Reads only the manifest. It is a placeholder for a JMH JSON file, and for a run that {@link #read} rejects. */
    public static Manifest readManifest(final Path location) {
        try {
            final RunFiles files = RunFiles.open(location);
            return ResultsException.isolate(
                    location,
                    () -> RunParts.isSubmitted(files) || (!files.isSingleFile() && files.contains(MANIFEST))
                            ? ManifestReader.read(manifestJson(files), files)
                            : placeholder(files));
        } catch (final ResultsException e) {
            return ManifestReader.placeholder(String.valueOf(location.getFileName()), String.valueOf(e.getMessage()));
        }
    }

    /** Returns a run without rows, if the files are those of a comparison of jars whose finished parts needed no fork. */
    public static Optional<Run> readUnmeasured(final RunFiles files) {
        final Manifest manifest = readManifest(files.location());
        return manifest.isJarRun() && manifest.forks().isEmpty() && (manifest.complete() || RunParts.isSubmitted(files))
                ? Optional.of(new Run(files.location(), files, manifest, true, List.of(), List.of(), List.of()))
                : Optional.empty();
    }

    /** Returns whether a directory directly contains the files of a run. It does not validate them. */
    public static boolean isRunFolder(final Path directory) {
        return Stream.of(MANIFEST, RunParts.JOB, "jmh").map(directory::resolve).anyMatch(Files::exists);
    }

    private static Manifest placeholder(final RunFiles files) {
        return ManifestReader.placeholder(
                String.valueOf(files.location().getFileName()), files.isSingleFile() ? "" : "manifest.json is missing");
    }

    private Run parse(final RunFiles files) {
        if (RunParts.isSubmitted(files)) {
            final RunParts parts = new RunParts(files);
            return readWithManifest(files, parts.manifest(), new ArrayList<>(parts.problems()));
        }
        if (files.isSingleFile() || !files.contains(MANIFEST)) {
            return readWithoutManifest(files);
        }
        return readWithManifest(files, manifestJson(files), new ArrayList<>());
    }

    private Run readWithManifest(final RunFiles files, final JsonNode json, final List<String> problems) {
        final Manifest manifest = ManifestReader.read(json, files);
        final RunMigration migration = RunMigration.of(json);
        if (manifest.forks().isEmpty()) {
            throw ResultsException.emptyRun(
                    files.location().resolve(MANIFEST),
                    "lists no forks: nothing was measured"
                            + (manifest.incompleteReason().isEmpty() ? "" : " (" + manifest.incompleteReason() + ")"));
        }
        final Map<RowKey, List<ForkResult>> rows = new LinkedHashMap<>();
        // Parsing the fork files dominates the read time, and there may be thousands.
        final List<ForkResult> forks = manifest.forks().parallelStream()
                .map(entry ->
                        Objects.requireNonNullElseGet(parsedForks.get(entry), () -> readFork(files, entry, migration)))
                .toList();
        for (int i = 0; i < forks.size(); i++) {
            final ForkResult fork = forks.get(i);
            parsedForks.put(manifest.forks().get(i), fork);
            rows.computeIfAbsent(fork.entry().key(), key -> new ArrayList<>()).add(fork);
            if (manifest.forks().get(i).ok() && !fork.entry().ok()) {
                problems.add(fork.entry().reason());
            }
        }
        final List<Intervention> interventions = Intervention.readAll(files, problems);
        return new Run(files.location(), files, manifest, true, rows(rows, manifest), problems, interventions);
    }

    private static ForkResult readFork(final RunFiles files, final ForkEntry entry, final RunMigration migration) {
        if (!entry.ok()) {
            return new ForkResult(entry, Optional.empty(), 0);
        }
        try {
            if (entry.file().isEmpty()) {
                throw files.file(MANIFEST).invalid("fork " + entry.index() + " names no file");
            }
            if (!RunFile.isConfined(entry.file())) {
                throw files.file(MANIFEST)
                        .invalid("fork " + entry.index() + " names a file outside the run: " + entry.file());
            }
            final RunFile file = files.file(entry.file());
            final JmhResult stored = JmhReader.read(file).stream()
                    .filter(r -> migration
                            .benchmark(r.benchmark())
                            .equals(entry.key().benchmark()))
                    .findFirst()
                    .orElseThrow(() -> file.invalid(
                            "contains no result of " + entry.key().simpleName() + ", which the manifest lists"));
            final JmhResult result = stored.migrated(migration);
            final JsonNode findings = migration.findings(
                    entry.key().params(),
                    label -> result.secondary(label).map(JmhMetric::score).orElse(Double.NaN));
            return new ForkResult(
                    entry.withFindings(ManifestReader.findings(findings)),
                    Optional.of(result),
                    0,
                    RecordedLatencies.of(
                            files, entry, stored.benchmark(), migration, Slices.loggedIntervalCount(result)));
        } catch (final ResultsException e) {
            return new ForkResult(entry.failed(e.messageRelativeTo(files.location())), Optional.empty(), 0);
        }
    }

    /** Reads JMH files without a manifest. The rounds of the forks are then unknown. */
    private static Run readWithoutManifest(final RunFiles files) {
        final Path location = files.location();
        final List<RunFile> jmhFiles = files.jmhResults();
        if (jmhFiles.isEmpty()) {
            final String message = "is not a run folder: it contains neither manifest.json nor jmh/*.json";
            final List<String> ignored = files.ignored().lines();
            throw ignored.isEmpty()
                    ? ResultsException.emptyRun(location, message)
                    : new ResultsException(location, message + "; " + String.join("; ", ignored));
        }
        final Map<RowKey, List<ForkResult>> rows = new LinkedHashMap<>();
        final List<String> problems = new ArrayList<>();
        final Map<RunFile, List<JmhResult>> results = new LinkedHashMap<>();
        for (final RunFile file : jmhFiles) {
            try {
                results.put(file, JmhReader.read(file));
            } catch (final ResultsException e) {
                if (jmhFiles.size() == 1) {
                    throw e;
                }
                problems.add(e.messageRelativeTo(files.location()));
            }
        }
        final Map<RowKey, Set<String>> varyingConditions = varyingConditions(results.values());
        int index = 0;
        for (final Map.Entry<RunFile, List<JmhResult>> file : results.entrySet()) {
            for (final JmhResult result : file.getValue()) {
                final RowKey row = result.key(varyingConditions.getOrDefault(result.key(Set.of()), Set.of()));
                if (result.primary().forks().isEmpty()) {
                    problems.add(row + ": has a score of " + result.primary().score() + ' '
                            + result.primary().unit() + " but no rawData, so its forks are unknown");
                }
                files.budget()
                        .reserve(RunMemoryBudget.FORK_BYTES
                                * result.primary().forks().size());
                for (int forkIndex = 0; forkIndex < result.primary().forks().size(); forkIndex++) {
                    final ReportedFork report = forkIndex < result.reports().size()
                            ? result.reports().get(forkIndex)
                            : ReportedFork.NONE;
                    final ForkEntry entry = new ForkEntry(
                            index++,
                            0,
                            0,
                            file.getKey().fileName(),
                            row,
                            true,
                            "",
                            "",
                            "",
                            report.notes(),
                            report.findings());
                    rows.computeIfAbsent(row, key -> new ArrayList<>())
                            .add(new ForkResult(entry, Optional.of(result), forkIndex));
                }
            }
        }
        if (rows.isEmpty()) {
            throw new ResultsException(
                    location, problems.isEmpty() ? "contains no forks: nothing was measured" : problems.get(0));
        }
        final Manifest manifest = placeholder(files);
        return new Run(files.location(), files, manifest, false, rows(rows, manifest), problems, List.of());
    }

    /**
     * Returns the conditions that vary between entries of each row. Results of different modes or JDKs must not be
     * pooled as forks.
     */
    private static Map<RowKey, Set<String>> varyingConditions(final Collection<List<JmhResult>> results) {
        final Map<RowKey, JmhResult> firstResults = new HashMap<>();
        final Map<RowKey, Set<String>> varyingConditions = new HashMap<>();
        results.stream().flatMap(List::stream).forEach(result -> {
            final RowKey row = result.key(Set.of());
            final JmhResult firstResult = firstResults.computeIfAbsent(row, key -> result);
            result.conditions().forEach((name, value) -> {
                if (!value.equals(firstResult.conditions().get(name))) {
                    varyingConditions
                            .computeIfAbsent(row, key -> new TreeSet<>())
                            .add(name);
                }
            });
        });
        return varyingConditions;
    }

    private static List<Row> rows(final Map<RowKey, List<ForkResult>> forks, final Manifest manifest) {
        final String path = manifest.networkPath().map(ManifestPath::spec).orElse("");
        return HostStates.assign(
                forks.entrySet().stream()
                        .map(e -> new Row(
                                e.getKey(),
                                e.getValue(),
                                manifest.suite(e.getKey()),
                                path,
                                List.of(),
                                Optional.empty()))
                        .toList(),
                manifest);
    }
}
