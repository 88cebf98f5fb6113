package io.fizeau.results.compare;

import io.fizeau.results.compare.RunComparison.ManifestDifference;
import io.fizeau.results.compare.RunComparison.Side;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares two runs, or several sessions per side: it checks the inputs, determines the design and matches the rows. Stateless. */
public final class RunComparisons {
    private static final String JMH_PREFIX = "jmh.";

    private RunComparisons() {}

    /**
     * Compares.
     *
     * @param base what the candidate is compared with.
     * @param candidate what is judged.
     * @param options which measures, and what is a difference that matters.
     * @param isForced whether to compare across topologies and machines, and despite a parameter that differs throughout.
     * @return every row of either side, with what may be said; what could not be compared is a problem, one line each.
     * @throws ResultsException if the same run is given twice, if a side holds both sides of one interleaved run, if the topologies differ and that is not forced, or if nothing is left to
     *     compare. One line that says what to do.
     */
    public static RunComparison of(
            final Side base, final Side candidate, final ComparisonOptions options, final boolean isForced) {
        if (base.label().equals(candidate.label())) {
            final Path ofBase = base.sessions().get(0).location();
            final Path ofCandidate = candidate.sessions().get(0).location();
            final Map<Path, String> names = ShortNames.ofFiles(List.of(ofBase, ofCandidate));
            return compared(
                    new Side(names.getOrDefault(ofBase, base.label()), base.sessions()),
                    new Side(names.getOrDefault(ofCandidate, candidate.label()), candidate.sessions()),
                    options,
                    isForced);
        }
        return compared(base, candidate, options, isForced);
    }

    private static RunComparison compared(
            final Side base, final Side candidate, final ComparisonOptions options, final boolean isForced) {
        final List<Run> runs = Stream.concat(base.sessions().stream(), candidate.sessions().stream())
                .toList();
        SameRuns.check(runs);
        checkPairs(base, "base");
        checkPairs(candidate, "candidate");
        checkTopology(base, candidate, isForced);
        final List<String> problems = new ArrayList<>();
        runs.forEach(run -> run.problems().forEach(problem -> problems.add(run.location() + ": " + problem)));
        final Design design = design(base, candidate);
        if (design == Design.SESSIONS && !isForced) {
            checkMachine(base, candidate);
        }
        final RowMatching matching = new RowMatching(base, candidate, isForced);
        problems.addAll(matching.problems());
        final MetricSelection metrics = new MetricSelection(matching.rows(), options, true);
        final List<Comparison> comparisons = ComparisonEngine.compare(matching.rows(), design, metrics);
        problems.addAll(metrics.problems());
        if (comparisons.isEmpty()) {
            throw new ResultsException(
                    problems.isEmpty()
                            ? base.label() + " and " + candidate.label() + ": hold nothing that can be compared"
                            : problems.get(0));
        }
        return new RunComparison(base, candidate, design, comparisons, differences(base, candidate), problems);
    }

    private static Design design(final Side base, final Side candidate) {
        final Set<String> baseIds = ids(base);
        if (baseIds.size() == base.sessions().size()
                && baseIds.size() == candidate.sessions().size()
                && baseIds.equals(ids(candidate))) {
            return Design.PAIRED;
        }
        return Math.min(countOccasions(base), countOccasions(candidate)) >= Verdict.MIN_SESSIONS
                ? Design.SESSIONS
                : Design.SESSION_CONFOUNDED;
    }

    /** Both sides of an interleaved run are one occasion, whatever the number of their folders. */
    private static long countOccasions(final Side side) {
        return side.sessions().stream()
                .map(run -> run.manifest()
                        .interleaved()
                        .<Object>map(Manifest.Interleaved::id)
                        .orElseGet(run::identity))
                .distinct()
                .count();
    }

    /** Both sides of a pair in one side would average the two that are to be told apart. */
    private static void checkPairs(final Side side, final String which) {
        final Map<String, Run> byId = new HashMap<>();
        for (final Run run : side.sessions()) {
            final String id =
                    run.manifest().interleaved().map(Manifest.Interleaved::id).orElse("");
            final Run other = byId.put(id, run);
            if (!id.isEmpty() && other != null) {
                throw new ResultsException(run.location() + ": and " + other.location()
                        + " are both sides of one interleaved run, and both given as the " + which
                        + ": give one as a session of the base and the other as one of the candidate");
            }
        }
    }

    /** Which side is called which does not matter: the user may swap them. */
    private static Set<String> ids(final Side side) {
        return side.sessions().stream()
                .flatMap(run -> run.manifest().interleaved().stream())
                .map(interleaved -> interleaved.id())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static void checkTopology(final Side base, final Side candidate, final boolean isForced) {
        final Set<String> ofBase = topologies(base);
        final Set<String> ofCandidate = topologies(candidate);
        if (!isForced && !ofBase.isEmpty() && !ofCandidate.isEmpty() && !ofBase.equals(ofCandidate)) {
            throw new ResultsException("topology " + String.join(", ", ofBase) + " in " + base.label() + " and "
                    + String.join(", ", ofCandidate) + " in " + candidate.label()
                    + ": a network lies between them; --force compares all the same");
        }
    }

    /** Where the session is the sample, another machine would be judged in the place of another program. */
    private static void checkMachine(final Side base, final Side candidate) {
        final Set<String> ofBase = machines(base);
        final Set<String> ofCandidate = machines(candidate);
        if (!ofBase.isEmpty() && !ofCandidate.isEmpty() && !ofBase.equals(ofCandidate)) {
            throw new ResultsException("machine " + String.join(" | ", ofBase) + " in " + base.label() + " and "
                    + String.join(" | ", ofCandidate) + " in " + candidate.label()
                    + ": the difference may be the machines'; --force compares all the same");
        }
    }

    private static Set<String> machines(final Side side) {
        return side.sessions().stream()
                .map(run -> run.manifest().host())
                .filter(host -> host.containsKey("cpuModel") && host.containsKey("availableProcessors"))
                .map(host -> host.get("cpuModel") + ", " + host.get("availableProcessors") + " CPUs")
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Set<String> topologies(final Side side) {
        return side.sessions().stream()
                .map(run -> run.manifest().topology())
                .filter(topology -> !topology.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static List<ManifestDifference> differences(final Side base, final Side candidate) {
        final Map<String, Set<String>> ofBase = fields(base);
        final Map<String, Set<String>> ofCandidate = fields(candidate);
        if (ofBase.isEmpty() || ofCandidate.isEmpty()) {
            return List.of();
        }
        final Set<String> names = new TreeSet<>(ofBase.keySet());
        names.addAll(ofCandidate.keySet());
        final List<ManifestDifference> differences = new ArrayList<>();
        for (final String name : names) {
            final String before = String.join(" | ", ofBase.getOrDefault(name, Set.of()));
            final String after = String.join(" | ", ofCandidate.getOrDefault(name, Set.of()));
            // What only one side measured is seen by its rows.
            final boolean isMeasured = (!before.isEmpty() && !after.isEmpty())
                    || !(name.startsWith(ManifestFields.TRANSPORTS) || name.startsWith(JMH_PREFIX));
            if (isMeasured && !before.equals(after)) {
                differences.add(new ManifestDifference(name, before, after));
            }
        }
        return differences;
    }

    private static Map<String, Set<String>> fields(final Side side) {
        final Map<String, Set<String>> fields = new TreeMap<>();
        side.sessions().stream()
                .filter(Run::hasManifest)
                .forEach(run -> ManifestFields.of(run.manifest())
                        .forEach((name, value) -> fields.computeIfAbsent(name, key -> new LinkedHashSet<>())
                                .add(value)));
        side.sessions().stream()
                .filter(Run::hasManifest)
                .flatMap(run -> run.rows().stream())
                .forEach(row -> addIterationSettings(fields, row));
        return fields;
    }

    private static void addIterationSettings(final Map<String, Set<String>> fields, final Row row) {
        final String prefix = JMH_PREFIX + row.key().simpleName() + '.';
        row.okForks().stream()
                .flatMap(fork -> fork.result().stream())
                .forEach(result -> result.iterationSettings()
                        .forEach((name, value) -> fields.computeIfAbsent(prefix + name, key -> new TreeSet<>())
                                .add(value)));
    }
}
