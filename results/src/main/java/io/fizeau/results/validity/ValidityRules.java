package io.fizeau.results.validity;

import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.validity.OpenLoopRules.LinkRules;
import io.fizeau.results.validity.Validity.Finding;
import io.fizeau.results.validity.Validity.ValidityRule;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one place that says when a row is invalid. A new rule is a method here and a line in {@link #standard()}. Stateless.
 */
public final class ValidityRules {
    /** Fewer iterations than this in a fork, and its halves say nothing about steadiness. */
    public static final int STEADY_MIN_ITERATIONS = 6;
    /** The halves of a steady fork differ by less than this factor. */
    public static final double STEADY_FACTOR = 1.20;
    /** What more than this share of the forks shows is the row's, and no episode of the machine. */
    static final double MANY_FORKS = 0.25;

    /** What is asked of the forks that there are. */
    private static final List<ValidityRule> OF_FORKS = List.of(
            ValidityRules::content,
            Invariant::findings,
            ValidityRules::iterations,
            ValidityRules::losses,
            LinkRules::verdict,
            OpenLoopRules::rate,
            OpenLoopRules::generator,
            OpenLoopRules::ledger,
            MachineRules::spinningThreads,
            MachineRules::noise,
            TailWarning::findings,
            ValidityRules::warmUp,
            ValidityRules::steadiness);

    private ValidityRules() {}

    /** {@return the rules that every table applies, the gravest first} */
    public static List<ValidityRule> standard() {
        return before(
                OF_FORKS,
                ValidityRules::availability,
                ValidityRules::conformance,
                ValidityRules::failedForks,
                ValidityRules::missingForks);
    }

    /**
     * {@return the rules for the forks of one rate of a sweep} Steps have no rounds to be missing in, and what is said of the transport
     * is said once for all its rates. Of a rate that failed, why it did is what the sweep says; what is left is whether the machine
     * had a part in it.
     *
     * @param failed whether the sweep found that the rate did not hold in any fork.
     */
    public static List<ValidityRule> ofSweep(final boolean failed) {
        return failed
                ? List.of(Invariant::findings, MachineRules::spinningThreads, MachineRules::noise)
                : before(OF_FORKS, ValidityRules::failedForks);
    }

    /**
     * {@return the rules for a row that stands by itself, in a store or a file: {@link #standard()}, but for a sweep without the one about
     * rounds, of which its steps have none} A rate that was not reached is invalid here as in any open loop.
     *
     * @param run whose rows are judged.
     */
    public static List<ValidityRule> of(final Run run) {
        return run.manifest().sweep().isEmpty()
                ? standard()
                : before(ofSweep(false), ValidityRules::availability, ValidityRules::conformance);
    }

    /**
     * {@return the rules for a row whose rate was not reached in any fork} That it was not is the answer then, with what follows from it:
     * lost and late messages; what is left is whether it is the transport's.
     *
     * @param run whose row is judged.
     */
    public static List<ValidityRule> ofMissedRate(final Run run) {
        final List<ValidityRule> rules = List.of(
                ValidityRules::availability,
                ValidityRules::conformance,
                ValidityRules::failedForks,
                Invariant::findings,
                LinkRules::verdict,
                OpenLoopRules::generator,
                MachineRules::spinningThreads,
                MachineRules::noise);
        return run.manifest().sweep().isEmpty() ? before(rules, ValidityRules::missingForks) : rules;
    }

    private static List<ValidityRule> before(final List<ValidityRule> last, final ValidityRule... first) {
        return Stream.concat(Stream.of(first), last.stream()).toList();
    }

    private static Stream<Finding> availability(final Run run, final Row row) {
        return run.transport(row.key()).stream()
                .filter(t -> !t.available())
                .map(t -> Finding.invalid("the transport cannot run here: " + t.reason()));
    }

    /** Numbers count only for a transport that keeps its promises. */
    private static Stream<Finding> conformance(final Run run, final Row row) {
        final String spec = row.key().transport();
        if (spec.isEmpty() || !run.hasManifest()) {
            return Stream.empty();
        }
        if (run.manifest().transport(spec).isEmpty()) {
            return Stream.of(Finding.invalid("the manifest does not name this transport"));
        }
        return run.transport(row.key()).stream()
                .map(TransportEntry::kit)
                .filter(kit -> !kit.passed() || !kit.detail().isEmpty())
                .map(kit -> new Finding(!kit.passed(), kit.text()));
    }

    private static Stream<Finding> failedForks(final Run run, final Row row) {
        final List<ForkEntry> failed =
                row.forks().stream().map(ForkResult::entry).filter(f -> !f.ok()).toList();
        if (failed.isEmpty()) {
            return Stream.empty();
        }
        final String reasons = failed.stream()
                .map(f -> f.reason().isEmpty() ? "no reason given" : f.reason())
                .distinct()
                .collect(Collectors.joining("; "));
        return Stream.of(new Finding(
                failed.size() > MANY_FORKS * row.forks().size(),
                failed.size() + " of " + Figures.counted(row.forks().size(), "fork") + " failed: " + reasons));
    }

    /**
     * Rounds in which others ran this benchmark and this row did not; and all rows of a run that stopped before its last round,
     * because a number of rounds that follows from what was seen on the screen is no fixed number. What does not compete is measured in
     * fewer rounds.
     */
    private static Stream<Finding> missingForks(final Run run, final Row row) {
        if (!run.hasManifest()) {
            return Stream.empty();
        }
        final Manifest.Rounds rounds = run.manifest().rounds();
        if (!run.manifest().complete() && rounds.finished() < rounds.planned()) {
            return Stream.of(Finding.invalid("forks missing: the run stopped after " + rounds.finished() + " of "
                    + rounds.planned() + " rounds"));
        }
        if (!run.transport(row.key()).map(TransportEntry::competes).orElse(true)) {
            return Stream.empty();
        }
        final Set<Integer> missing = run.rows().stream()
                .filter(other -> other.key().benchmark().equals(row.key().benchmark()))
                .flatMap(other -> rounds(other).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        missing.removeAll(rounds(row));
        return missing.isEmpty()
                ? Stream.empty()
                : Stream.of(Finding.invalid(Figures.counted(missing.size(), "fork") + " missing: no fork in round "
                        + missing.stream().map(round -> "" + (round + 1)).collect(Collectors.joining(", "))));
    }

    private static Set<Integer> rounds(final Row row) {
        return row.forks().stream().map(f -> f.entry().round()).collect(Collectors.toSet());
    }

    private static Stream<Finding> content(final Run run, final Row row) {
        final long empty = row.okForks().stream().filter(f -> !hasContent(f)).count();
        return empty == 0
                ? Stream.empty()
                : Stream.of(Finding.invalid("nothing was measured in " + empty + " of "
                        + Figures.counted(row.forks().size(), "fork")));
    }

    /** An iteration without a number takes no part in the median of its fork. */
    private static Stream<Finding> iterations(final Run run, final Row row) {
        final List<Double> all = row.okForks().stream()
                .flatMap(fork -> fork.primary().stream())
                .flatMap(data -> data.iterations().stream())
                .toList();
        final long missing =
                all.stream().filter(value -> !Double.isFinite(value)).count();
        return missing == 0
                ? Stream.empty()
                : Stream.of(new Finding(
                        false, missing + " of " + all.size() + " iterations have no number and do not count"));
    }

    private static boolean hasContent(final ForkResult fork) {
        final ForkData data = fork.primary().orElse(new ForkData(List.of(), List.of()));
        return data.samples().isEmpty()
                ? data.median() > 0
                : data.samples().stream().mapToLong(Samples::count).sum() > 0;
    }

    /** Who promises to be reliable and loses a message has measured something else than it promised. */
    private static Stream<Finding> losses(final Run run, final Row row) {
        final long lost = Math.round(row.okForks().stream()
                .mapToDouble(fork -> ForkMetrics.count(fork, ForkMetrics.LOST))
                .sum());
        if (lost == 0) {
            return Stream.empty();
        }
        final boolean reliable = run.transport(row.key())
                .filter(t -> t.guarantees().contains("reliable"))
                .isPresent();
        return Stream.of(new Finding(
                reliable, Figures.counted(lost, "message") + " lost" + (reliable ? ", promised reliable" : "")));
    }

    /** Not steady: the second half of a fork differs from its first. In SingleShotTime the way to the steady state is what is measured. */
    private static Stream<Finding> steadiness(final Run run, final Row row) {
        if (row.mode().equals("ss")) {
            return Stream.empty();
        }
        final double[] drifts = row.okForks().stream()
                .flatMap(
                        f -> f
                                .secondary(OpenLoopMetrics.isOpenLoop(row) ? "response:p50" : "service:p50")
                                .or(f::primary)
                                .stream())
                .filter(data -> data.iterations().size() >= STEADY_MIN_ITERATIONS)
                .mapToDouble(ForkData::secondHalfOverFirst)
                .filter(Double::isFinite)
                .toArray();
        final long drifting = Arrays.stream(drifts)
                .filter(d -> d > STEADY_FACTOR || d < 1 / STEADY_FACTOR)
                .count();
        if (drifting == 0) {
            return Stream.empty();
        }
        final String text = "not steady: in " + drifting + " of " + Figures.counted(drifts.length, "fork")
                + " the second half differs from the first by more than " + Math.round((STEADY_FACTOR - 1) * 100)
                + " %";
        return Stream.of(new Finding(false, text));
    }

    private static Stream<Finding> warmUp(final Run run, final Row row) {
        return WarmUpMetrics.warning(row.okForks()).stream().map(warning -> new Finding(false, warning));
    }
}
