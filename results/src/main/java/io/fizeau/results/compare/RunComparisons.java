package io.fizeau.results.compare;

import io.fizeau.results.compare.ComparedLine.ComparisonVerdict;
import io.fizeau.results.compare.RowMatching.MatchedRow;
import io.fizeau.results.compare.RunComparison.Design;
import io.fizeau.results.compare.RunComparison.ManifestDifference;
import io.fizeau.results.compare.RunComparison.Side;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.HolmCorrection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two sides, row by row and measure by measure. The fork is the sample, never an iteration; forks of one interleaved run are
 * paired by round; of several sessions a side the session is the sample; of one session a side nothing is decided.
 *
 * <p>Holm's correction takes the lines that may get a verdict in two families: latencies and rates, and all others, such as allocation.
 * So a question that nobody asked does not cost the answer to the one that matters. Stateless.
 */
public final class RunComparisons {

    private RunComparisons() {}

    /**
     * Compares.
     *
     * @param base what the candidate is compared with.
     * @param candidate what is judged.
     * @param options which measures, and what is a difference that matters.
     * @return every row of either side, with what may be said; what could not be compared is a problem, one line each.
     * @throws ResultsException if the same run is given twice, if a side holds both sides of one interleaved run, if the topologies differ and that is not forced, or if nothing is left to
     *     compare. One line that says what to do.
     */
    public static RunComparison of(final Side base, final Side candidate, final ComparisonOptions options) {
        if (base.label().equals(candidate.label())) {
            final Path ofBase = base.sessions().get(0).location();
            final Path ofCandidate = candidate.sessions().get(0).location();
            final Map<Path, String> names = ShortNames.ofFiles(List.of(ofBase, ofCandidate));
            return compared(
                    new Side(names.getOrDefault(ofBase, base.label()), base.sessions()),
                    new Side(names.getOrDefault(ofCandidate, candidate.label()), candidate.sessions()),
                    options);
        }
        return compared(base, candidate, options);
    }

    private static RunComparison compared(final Side base, final Side candidate, final ComparisonOptions options) {
        final List<Run> runs = Stream.concat(base.sessions().stream(), candidate.sessions().stream())
                .toList();
        SameRuns.check(runs);
        checkPairs(base, "base");
        checkPairs(candidate, "candidate");
        checkTopology(base, candidate, options);
        final List<String> problems = new ArrayList<>();
        runs.forEach(run -> run.problems().forEach(problem -> problems.add(run.location() + ": " + problem)));
        final Design design = design(base, candidate);
        if (design == Design.SESSIONS && !options.forced()) {
            checkMachine(base, candidate);
        }
        final RowMatching matching = new RowMatching(base, candidate, options.forced());
        problems.addAll(matching.problems());
        final MeasureChoice choice = new MeasureChoice(options.metrics());
        final LineAssembly assembly = new LineAssembly(design);
        final List<ComparedLine> undecided = new ArrayList<>();
        for (final MatchedRow row : matching.rows()) {
            choice.of(row).forEach(measure -> undecided.add(assembly.line(row, measure)));
        }
        problems.addAll(choice.problems());
        if (undecided.isEmpty()) {
            throw new ResultsException(
                    problems.isEmpty()
                            ? base.label() + " and " + candidate.label() + ": hold nothing that can be compared"
                            : problems.get(0));
        }
        final List<ComparedLine> lines = new ArrayList<>(undecided);
        final int family = decide(lines, MeasureChoice::isHeadline, options.threshold());
        final int others = decide(lines, measure -> !MeasureChoice.isHeadline(measure), options.threshold());
        return new RunComparison(
                base,
                candidate,
                design,
                options.threshold(),
                family,
                others,
                lines,
                differences(base, candidate),
                problems);
    }

    /** Decides the lines of one family, in their places; returns how many there are. */
    private static int decide(
            final List<ComparedLine> lines, final Predicate<Measure> isMember, final double threshold) {
        final double[] adjusted = HolmCorrection.adjust(lines.stream()
                .mapToDouble(line -> line.verdict().isDecided() && isMember.test(line.measure())
                        ? line.ratio().pValue()
                        : Double.NaN)
                .toArray());
        final int family =
                (int) Arrays.stream(adjusted).filter(p -> !Double.isNaN(p)).count();
        for (int i = 0; i < adjusted.length; i++) {
            if (!Double.isNaN(adjusted[i])) {
                final ComparedLine line = lines.get(i);
                lines.set(i, line.decided(family, adjusted[i], verdict(line, adjusted[i], threshold)));
            }
        }
        return family;
    }

    /**
     * Returns the verdict. An uncertain median shows no difference, and a single uncertain fork rules out equivalence.
     */
    private static ComparisonVerdict verdict(final ComparedLine line, final double holmP, final double threshold) {
        final ComparisonVerdict verdict =
                ComparisonVerdict.of(line.ratio(), holmP, line.measure().better(), threshold);
        final boolean isUnfounded = switch (verdict) {
            case EQUIVALENT -> line.base().uncertain() + line.candidate().uncertain() > 0;
            case IMPROVED, REGRESSED ->
                line.base().isMedianUncertain() || line.candidate().isMedianUncertain();
            default -> false;
        };
        return isUnfounded ? ComparisonVerdict.INCONCLUSIVE : verdict;
    }

    private static Design design(final Side base, final Side candidate) {
        final Set<String> baseIds = ids(base);
        if (baseIds.size() == base.sessions().size()
                && baseIds.size() == candidate.sessions().size()
                && baseIds.equals(ids(candidate))) {
            return Design.PAIRED;
        }
        return Math.min(countOccasions(base), countOccasions(candidate)) >= ComparisonVerdict.MIN_SESSIONS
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

    private static void checkTopology(final Side base, final Side candidate, final ComparisonOptions options) {
        final Set<String> ofBase = topologies(base);
        final Set<String> ofCandidate = topologies(candidate);
        if (!options.forced() && !ofBase.isEmpty() && !ofCandidate.isEmpty() && !ofBase.equals(ofCandidate)) {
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
                .map(host -> host.get("cpuModel") + ", " + host.get("availableProcessors") + " processors")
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
            final boolean isMeasured =
                    (!before.isEmpty() && !after.isEmpty()) || !name.startsWith(ManifestFields.TRANSPORTS);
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
        return fields;
    }

    /**
     * What is compared and by which measure.
     *
     * @param metrics names of measures; empty for the headline of each row, its p99, its rate and what the client allocates.
     * @param threshold a difference within it does not matter: the margin of equivalence, as a share; over 0 and up to 1.
     * @param forced compare also what differs in topology, or in a parameter that is the same throughout a side.
     */
    public record ComparisonOptions(List<String> metrics, double threshold, boolean forced) {
        /** The margin unless another is given. */
        public static final double DEFAULT_THRESHOLD = Verdict.EQUIVALENCE_MARGIN;

        /** Copies the list; throws {@link ResultsException} if the threshold is out of range. */
        public ComparisonOptions {
            metrics = List.copyOf(metrics);
            if (!(threshold > 0 && threshold <= 1)) {
                throw new ResultsException(
                        "threshold " + threshold + " is not allowed: it takes a share over 0 and up to 1 (100 %)");
            }
        }

        /** {@return what a comparison does unless told otherwise} */
        public static ComparisonOptions standard() {
            return new ComparisonOptions(List.of(), DEFAULT_THRESHOLD, false);
        }
    }
}
