package io.fizeau.results.validity;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.RoundCounts;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.Slices;
import io.fizeau.results.run.TckOutcome;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that produce the findings about a row. Stateless. */
final class ValidityRules {
    /** The halves of a fork are compared only if it has this many iterations. */
    private static final int STEADY_MIN_ITERATIONS = 6;
    /** The halves of a steady fork differ by less than this factor. */
    private static final double STEADY_FACTOR = 1.20;

    private static final List<BiFunction<Run, Row, Stream<Finding>>> RULES = List.of(
            ValidityRules::availability,
            ValidityRules::conformance,
            ValidityRules::jvms,
            ValidityRules::failedForks,
            ValidityRules::missingForks,
            ValidityRules::emptyForks,
            Invariants::findings,
            ValidityRules::iterations,
            ValidityRules::losses,
            LinkRules::findings,
            OpenLoopRules::findings,
            HostRules::spinningThreads,
            HostRules::contention,
            HostRules::noise,
            TailRules::findings,
            ValidityRules::slicing,
            ValidityRules::warmUp,
            ValidityRules::steadiness);

    private ValidityRules() {}

    /** Returns the findings, the most fundamental first. */
    static List<Finding> findings(final Run run, final Row row) {
        return RULES.stream().flatMap(rule -> rule.apply(run, row)).toList();
    }

    private static Stream<Finding> availability(final Run run, final Row row) {
        return run.transport(row.key()).stream()
                .filter(transport -> !transport.available())
                .map(transport -> Finding.invalid(FindingKind.TRANSPORT_UNAVAILABLE, orUnknown(transport.reason())));
    }

    private static Stream<Finding> conformance(final Run run, final Row row) {
        if (row.key().transport().isEmpty() || !run.hasManifest()) {
            return Stream.empty();
        }
        final Optional<TckOutcome> tck = run.transport(row.key()).map(ManifestTransport::tck);
        if (tck.isEmpty()) {
            return Stream.of(Finding.invalid(FindingKind.TRANSPORT_UNKNOWN));
        }
        final String detail = tck.get().detail();
        return switch (tck.get().verdict()) {
            case "PASSED" ->
                detail.isEmpty() ? Stream.empty() : Stream.of(Finding.warning(FindingKind.TCK_WARNING, detail));
            case "NOT_RUN" -> Stream.of(Finding.invalid(FindingKind.TCK_NOT_RUN, orUnknown(detail)));
            default -> Stream.of(Finding.invalid(FindingKind.TCK_FAILED, orUnknown(detail)));
        };
    }

    /** Only a server that the run started itself reports {@code serverJvm}. */
    private static Stream<Finding> jvms(final Run run, final Row row) {
        return row.successfulForks().stream()
                .filter(fork -> !fork.note("clientJvm").isEmpty()
                        && !fork.note("serverJvm").isEmpty())
                .filter(fork -> !fork.note("clientJvm").equals(fork.note("serverJvm")))
                .map(fork -> Finding.invalid(FindingKind.JVM_MISMATCH, fork.note("clientJvm"), fork.note("serverJvm")))
                .distinct();
    }

    private static String orUnknown(final String reason) {
        return reason.isEmpty() ? "no reason given" : reason;
    }

    private static Stream<Finding> failedForks(final Run run, final Row row) {
        final List<ForkEntry> failed =
                row.forks().stream().map(ForkResult::entry).filter(f -> !f.ok()).toList();
        if (failed.isEmpty()) {
            return Stream.empty();
        }
        final String reasons =
                failed.stream().map(f -> orUnknown(f.reason())).distinct().collect(Collectors.joining("; "));
        final int forks = row.forks().size();
        return Stream.of(Finding.of(
                FindingKind.FORKS_FAILED,
                failed.size() > Finding.MAX_AFFECTED_FRACTION * forks,
                failed.size(),
                forks,
                reasons));
    }

    /**
     * Invalidates all rows of a run that stopped early, because optional stopping biases confidence intervals. A sweep has
     * no rounds, and the in-process baseline runs in fewer of them.
     */
    private static Stream<Finding> missingForks(final Run run, final Row row) {
        if (!run.hasManifest() || run.manifest().sweep().isPresent()) {
            return Stream.empty();
        }
        final RoundCounts rounds = run.manifest().rounds();
        if (!run.manifest().complete() && rounds.finished() < rounds.planned()) {
            return Stream.of(Finding.invalid(FindingKind.RUN_INCOMPLETE, rounds.finished(), rounds.planned()));
        }
        if (!run.transport(row.key()).map(ManifestTransport::isRanked).orElse(true)) {
            return Stream.empty();
        }
        final Set<Integer> missing = run.rows().stream()
                .filter(other -> other.key().benchmark().equals(row.key().benchmark()))
                .flatMap(other -> rounds(other).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        missing.removeAll(rounds(row));
        if (run.manifest().stopping().isPresent()
                && row.forks().get(row.forks().size() - 1).entry().ok()) {
            // Each scenario of a sequential run stops by itself.
            missing.removeIf(round -> round > Collections.max(rounds(row)));
        }
        return missing.isEmpty()
                ? Stream.empty()
                : Stream.of(Finding.invalid(
                        FindingKind.FORKS_MISSING,
                        missing.size(),
                        missing.stream().map(round -> "" + (round + 1)).collect(Collectors.joining(", "))));
    }

    private static Set<Integer> rounds(final Row row) {
        return row.forks().stream().map(f -> f.entry().round()).collect(Collectors.toSet());
    }

    private static Stream<Finding> emptyForks(final Run run, final Row row) {
        final long empty =
                row.successfulForks().stream().filter(f -> !hasSamples(f)).count();
        return empty == 0
                ? Stream.empty()
                : Stream.of(Finding.invalid(
                        FindingKind.NO_SAMPLES, empty, row.forks().size()));
    }

    private static Stream<Finding> iterations(final Run run, final Row row) {
        final List<Double> all = row.successfulForks().stream()
                .flatMap(fork -> fork.primary().stream())
                .flatMap(data -> data.iterations().stream())
                .toList();
        final long missing =
                all.stream().filter(value -> !Double.isFinite(value)).count();
        return missing == 0
                ? Stream.empty()
                : Stream.of(Finding.warning(FindingKind.EMPTY_ITERATIONS, missing, all.size()));
    }

    private static boolean hasSamples(final ForkResult fork) {
        final ForkData data = fork.primary().orElse(new ForkData(List.of(), List.of()));
        return data.samples().isEmpty()
                ? data.median() > 0
                : data.samples().stream().mapToLong(Samples::count).sum() > 0;
    }

    private static Stream<Finding> losses(final Run run, final Row row) {
        final long lost = Math.round(row.successfulForks().stream()
                .mapToDouble(fork -> ForkMetrics.count(fork, ForkMetrics.LOST))
                .sum());
        if (lost == 0) {
            return Stream.empty();
        }
        final boolean reliable = run.transport(row.key())
                .filter(t -> t.guarantees().contains("reliable"))
                .isPresent();
        return Stream.of(Finding.of(FindingKind.MESSAGES_LOST, reliable, lost));
    }

    private static Stream<Finding> slicing(final Run run, final Row row) {
        final List<String> reasons = row.successfulForks().stream()
                .map(fork -> fork.note(Slices.UNSLICED_NOTE))
                .filter(reason -> !reason.isEmpty())
                .toList();
        return reasons.stream()
                .limit(1)
                .map(reason -> Finding.warning(
                        FindingKind.NOT_SLICED,
                        reasons.size(),
                        row.successfulForks().size(),
                        reason));
    }

    /** Skips SingleShotTime, which measures the approach to the steady state, and slices, in which the host's drift dominates. */
    private static Stream<Finding> steadiness(final Run run, final Row row) {
        if (row.mode().equals("ss")) {
            return Stream.empty();
        }
        final double[] drifts = row.successfulForks().stream()
                .filter(fork -> !Slices.isSliced(fork))
                .flatMap(
                        f -> f
                                .secondary(OpenLoopMetrics.isOpenLoop(row) ? "response:p50" : "service:p50")
                                .or(f::primary)
                                .stream())
                .filter(data -> data.iterations().size() >= STEADY_MIN_ITERATIONS)
                .mapToDouble(ForkData::driftRatio)
                .filter(Double::isFinite)
                .toArray();
        final long drifting = Arrays.stream(drifts)
                .filter(d -> d > STEADY_FACTOR || d < 1 / STEADY_FACTOR)
                .count();
        if (drifting == 0) {
            return Stream.empty();
        }
        return Stream.of(Finding.warning(FindingKind.NOT_STEADY, drifting, drifts.length, STEADY_FACTOR - 1));
    }

    private static Stream<Finding> warmUp(final Run run, final Row row) {
        final long unsettled = WarmUpMetrics.unsettledForks(row);
        return unsettled == 0
                ? Stream.empty()
                : Stream.of(Finding.warning(
                        FindingKind.WARM_UP_UNSETTLED,
                        unsettled,
                        row.successfulForks().size()));
    }
}
