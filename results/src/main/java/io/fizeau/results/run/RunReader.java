package io.fizeau.results.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fizeau.results.run.ForkResult.ForkNoise;
import io.fizeau.results.suite.Suites;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Reads a run folder, a packed one, or a single JMH JSON file. What is partly there is read as far as it goes: a fork whose file is missing
 * or broken becomes a failed fork with that reason, and a folder without a manifest is an incomplete run. Stateless.
 */
public final class RunReader {
    /** The estimated heap of a fork and its row, without their data. */
    static final long FORK_BYTES = 1024;

    private static final String MANIFEST = "manifest.json";
    private static final String NOISE = "noise.json";

    private RunReader() {}

    /**
     * {@return what is there; at least one row} The parts of a run are merged in memory; nothing is written.
     *
     * @param location a run folder, a {@link PackedRun}, or a JMH JSON file.
     *
     * @throws ResultsException if there is nothing to show: no such file or folder, not JSON, half a file, another schema, no
     *     fork. One line that names the file and what is wrong.
     */
    public static Run read(final Path location) {
        final RunFiles files = RunFiles.open(location);
        final Run run = ResultsException.isolate(location, () -> parse(files));
        // Unlike a damaged file, an exceeded budget fails the whole run: it hits arbitrary forks.
        files.budget().check();
        return run;
    }

    /**
     * Reads a run between two of its rounds as if it were complete, for an interim analysis.
     *
     * @throws ResultsException if the folder cannot be read or contains no fork.
     */
    public static Run readInterim(final Path folder) {
        final RunFiles files = RunFiles.open(folder);
        final JsonNode manifest = manifestJson(files);
        ((ObjectNode) manifest).put("complete", true);
        return withManifest(files, ManifestReader.read(manifest, files), Map.of(), new ArrayList<>());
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

    /**
     * Reads many runs, one at a time. A run that could be read in part comes after those that could be read whole: if it is a copy of one
     * of them, whoever counts each run once takes the whole one.
     *
     * @param locations run folders and JMH JSON files.
     * @param runs takes each run that could be read, at least in part.
     * @param unreadable takes why a run cannot be used.
     * @param progress is told how many are done.
     */
    public static void readEach(
            final List<Path> locations,
            final Consumer<Run> runs,
            final Consumer<ResultsException> unreadable,
            final IntConsumer progress) {
        int done = 0;
        final Set<Path> damaged = new LinkedHashSet<>();
        final Deque<Path> waiting = new ArrayDeque<>(locations);
        while (!waiting.isEmpty()) {
            final Path location = waiting.remove();
            try {
                final Run run = read(location);
                if (run.hasManifest() && !run.problems().isEmpty() && damaged.add(location)) {
                    // Read again later: all damaged runs together may not fit into memory.
                    waiting.add(location);
                    continue;
                }
                ResultsException.isolate(location, () -> {
                    runs.accept(run);
                    return run;
                });
            } catch (final ResultsException e) {
                unreadable.accept(e);
            }
            progress.accept(++done);
        }
    }

    private static Run parse(final RunFiles files) {
        if (RunParts.isSubmitted(files)) {
            final RunParts parts = new RunParts(files);
            final Manifest manifest = ManifestReader.read(parts.manifest(), files);
            final Map<Integer, ForkNoise> noises = noise(parts.noise());
            return withManifest(files, manifest, noises, new ArrayList<>(parts.problems()));
        }
        if (files.isSingleFile() || !files.contains(MANIFEST)) {
            return plain(files);
        }
        final List<String> problems = new ArrayList<>();
        return withManifest(files, ManifestReader.read(manifestJson(files), files), noise(files, problems), problems);
    }

    private static Run withManifest(
            final RunFiles files,
            final Manifest manifest,
            final Map<Integer, ForkNoise> noises,
            final List<String> problems) {
        if (manifest.forks().isEmpty()) {
            throw ResultsException.nothingIn(
                    files.location().resolve(MANIFEST),
                    "names no forks: nothing was measured"
                            + (manifest.incompleteReason().isEmpty() ? "" : " (" + manifest.incompleteReason() + ")"));
        }
        final Map<RowKey, List<ForkResult>> rows = new LinkedHashMap<>();
        // In parallel: nearly all the time of reading goes into the files of the forks, of which there may be
        // thousands.
        final List<ForkResult> forks = Slices.withFittedMedians(manifest.forks().parallelStream()
                .map(entry -> fork(files, entry, noises.getOrDefault(entry.index(), ForkNoise.NONE)))
                .toList());
        for (int i = 0; i < forks.size(); i++) {
            final ForkResult fork = forks.get(i);
            rows.computeIfAbsent(fork.entry().key(), key -> new ArrayList<>()).add(fork);
            if (manifest.forks().get(i).ok() && !fork.entry().ok()) {
                problems.add(fork.entry().reason());
            }
        }
        return new Run(files.location(), files, manifest, true, rows(rows, manifest), problems);
    }

    /** A run from before noise was written has no such file; what cannot be read is said and changes no number. */
    private static Map<Integer, ForkNoise> noise(final RunFiles files, final List<String> problems) {
        if (!files.contains(NOISE)) {
            return Map.of();
        }
        try {
            return noise(JsonFile.read(files.file(NOISE), "fizeau.noise/1"));
        } catch (final ResultsException e) {
            problems.add(e.within(files.location()));
            return Map.of();
        }
    }

    private static ForkResult fork(final RunFiles files, final ForkEntry entry, final ForkNoise noise) {
        if (!entry.ok()) {
            return new ForkResult(entry, Optional.empty(), noise, 0);
        }
        try {
            if (entry.file().isEmpty()) {
                throw new ResultsException(files.file(MANIFEST), "fork " + entry.index() + " names no file");
            }
            if (!RunFile.isConfined(entry.file())) {
                throw new ResultsException(
                        files.file(MANIFEST),
                        "fork " + entry.index() + " names a file outside the run: " + entry.file());
            }
            final RunFile file = files.file(entry.file());
            final JmhResult result = JmhReader.read(file).stream()
                    .filter(r -> r.benchmark().equals(entry.key().benchmark()))
                    .findFirst()
                    .orElseThrow(() -> new ResultsException(
                            file, "holds no result of " + entry.key().simpleName() + ", which the manifest names"));
            return new ForkResult(
                    entry, Optional.of(result), noise, 0, RecordedLatencies.of(files, entry, result), Double.NaN);
        } catch (final ResultsException e) {
            final String problem = e.within(files.location());
            final ForkEntry failed = new ForkEntry(
                    entry.index(), entry.round(), entry.file(), entry.key(), false, problem, entry.notes());
            return new ForkResult(failed, Optional.empty(), noise, 0);
        }
    }

    /** Reads JMH files that no manifest describes. Which forks belong together in a round is then unknown. */
    private static Run plain(final RunFiles files) {
        final Path location = files.location();
        final List<RunFile> jmhFiles = files.jmhResults();
        if (jmhFiles.isEmpty()) {
            final String missing = "is no run folder: it holds neither manifest.json nor jmh/*.json";
            final List<String> ignored = files.ignored().lines();
            throw ignored.isEmpty()
                    ? ResultsException.nothingIn(location, missing)
                    : new ResultsException(location, missing + "; " + String.join("; ", ignored));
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
                problems.add(e.within(files.location()));
            }
        }
        final Map<RowKey, Set<String>> differing = differing(results.values());
        int index = 0;
        for (final Map.Entry<RunFile, List<JmhResult>> file : results.entrySet()) {
            for (final JmhResult result : file.getValue()) {
                final RowKey row = result.key(differing.getOrDefault(result.key(Set.of()), Set.of()));
                if (result.primary().forks().isEmpty()) {
                    problems.add(row + ": has a score of " + result.primary().score() + ' '
                            + result.primary().unit() + " and no rawData, so nothing is known of its forks");
                }
                files.budget().reserve(FORK_BYTES * result.primary().forks().size());
                for (int fork = 0; fork < result.primary().forks().size(); fork++) {
                    final ForkEntry entry =
                            new ForkEntry(index++, 0, file.getKey().fileName(), row, true, "", Map.of());
                    rows.computeIfAbsent(row, key -> new ArrayList<>())
                            .add(new ForkResult(entry, Optional.of(result), ForkNoise.NONE, fork));
                }
            }
        }
        if (rows.isEmpty()) {
            throw new ResultsException(
                    location, problems.isEmpty() ? "contains no forks: nothing was measured" : problems.get(0));
        }
        final Manifest manifest = ManifestReader.absent(
                String.valueOf(location.getFileName()), files.isSingleFile() ? "" : "manifest.json is missing");
        return new Run(files.location(), files, manifest, false, rows(rows, manifest), problems);
    }

    /** In which conditions the entries of a row differ: what one mode or JDK measured is no fork of what another did. */
    private static Map<RowKey, Set<String>> differing(final Collection<List<JmhResult>> results) {
        final Map<RowKey, JmhResult> first = new HashMap<>();
        final Map<RowKey, Set<String>> differing = new HashMap<>();
        results.stream().flatMap(List::stream).forEach(result -> {
            final RowKey row = result.key(Set.of());
            final JmhResult other = first.computeIfAbsent(row, key -> result);
            result.conditions().forEach((name, value) -> {
                if (!value.equals(other.conditions().get(name))) {
                    differing.computeIfAbsent(row, key -> new TreeSet<>()).add(name);
                }
            });
        });
        return differing;
    }

    private static List<Row> rows(final Map<RowKey, List<ForkResult>> forks, final Manifest manifest) {
        return forks.entrySet().stream()
                .map(e -> new Row(
                        e.getKey(),
                        e.getValue(),
                        Stream.concat(Suites.builtIn().stream(), manifest.suites().stream())
                                .filter(suite -> suite.holds(e.getKey().benchmark()))
                                .findFirst()))
                .toList();
    }

    /** The figures of {@code noise.json} by the index of the fork. Lenient about what is absent. */
    private static Map<Integer, ForkNoise> noise(final JsonNode root) {
        final Map<Integer, ForkNoise> forks = new HashMap<>();
        for (final JsonNode fork : root.path("forks")) {
            forks.put(
                    JsonFile.integer(fork, "index", -1),
                    new ForkNoise(fork.path("iterations")
                            .valueStream()
                            .map(node -> new ForkNoise.Iteration(
                                    JsonFile.number(node, "durationMs"),
                                    figures(node.path("fork")),
                                    figures(node.path("server")),
                                    figures(node.path("host"))))
                            .toList()));
        }
        return forks;
    }

    /** Only numbers are figures; a text says why there is none. */
    private static Map<String, Double> figures(final JsonNode object) {
        final Map<String, Double> figures = new HashMap<>();
        object.properties().forEach(entry -> {
            if (entry.getValue().isNumber()) {
                figures.put(entry.getKey(), entry.getValue().doubleValue());
            }
        });
        return figures;
    }
}
