package io.fizeau.results.validity;

import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Responses;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.metric.WarmUpRules;
import io.fizeau.results.run.ForkData;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ManifestTransport;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.PlannedTimes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.Samples;
import io.fizeau.results.run.TckOutcome;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that produce the findings about a row. Stateless. */
final class ValidityRules {
    private static final List<BiFunction<Run, Row, Stream<Finding>>> RULES = List.of(
            ValidityRules::checkAvailability,
            ValidityRules::checkConformance,
            ValidityRules::checkSameJvm,
            ValidityRules::checkReportedFindings,
            ValidityRules::checkFailedForks,
            ValidityRules::checkMissingForks,
            ValidityRules::checkEmptyForks,
            exceptJars(Invariants::findings),
            Invariants::rounds,
            ValidityRules::checkEmptyIterations,
            exceptJars(ValidityRules::checkMessageLoss),
            ValidityRules::checkUnansweredRequests,
            exceptJars(LinkRules::findings),
            exceptJars(OpenLoopRules::findings),
            exceptJars(ValidityRules::checkTimes),
            HostRules::spinningThreads,
            HostRules::throttling,
            HostRules::cappedBuffers,
            ValidityRules::checkDefaultWindow,
            ValidityRules::checkPath,
            ValidityRules::checkTimeSlicing,
            ValidityRules::checkWarmUp,
            exceptJars(ValidityRules::checkBatches),
            ValidityRules::checkFallbacks);

    private static final String NO_STEADY_STATE = "no steady state, because {reason}: ";

    private static final String NO_VERDICT = ", so it has no verdict against another transport: ";

    /** Whole messages always fill more than half of a batch. */
    private static final double MIN_BATCH_FILL = 1.0 / 3;

    private ValidityRules() {}

    /** The counters of a JMH jar may have the labels of the suites' results, without their meaning. */
    private static BiFunction<Run, Row, Stream<Finding>> exceptJars(final BiFunction<Run, Row, Stream<Finding>> rule) {
        return (run, row) -> run.manifest().isJarRun() ? Stream.empty() : rule.apply(run, row);
    }

    /** Returns the findings, the most fundamental first. A skipped TCK comes last, because it is the cause of nothing. */
    static List<Finding> findings(final Run run, final Row row) {
        final List<Finding> findings =
                RULES.stream().flatMap(rule -> rule.apply(run, row)).toList();
        // That finding names the warm-up that the row needs.
        final boolean isTooShort = findings.stream().map(Finding::kind).anyMatch(FindingKind.TOO_SHORT::equals);
        return findings.stream()
                .filter(finding -> !isTooShort || !finding.kind().equals(FindingKind.WARM_UP_UNSETTLED))
                .sorted(Comparator.comparing(finding -> finding.kind().equals(FindingKind.TCK_NOT_RUN)))
                .toList();
    }

    /** Returns one finding for each kind and label that forks reported, with the first text. Violations come first. */
    private static Stream<Finding> checkReportedFindings(final Run run, final Row row) {
        final Map<Map.Entry<FindingKind, String>, List<ForkFinding>> reportsByKind = new LinkedHashMap<>();
        for (final ForkResult fork : row.forks()) {
            for (final ForkFinding report : fork.entry().findings()) {
                if (fork.entry().ok() || report.violates()) {
                    reportsByKind
                            .computeIfAbsent(
                                    Map.entry(FindingKind.of(report), report.label()), any -> new ArrayList<>())
                            .add(report);
                }
            }
        }
        final int forkCount = row.successfulForks().size();
        final List<Finding> findings = new ArrayList<>();
        reportsByKind.forEach((kindAndLabel, reports) -> {
            final FindingKind kind = kindAndLabel.getKey();
            final ForkFinding first = reports.get(0);
            if (first.violates()) {
                findings.add(0, Finding.invalid(kind, first.label(), "{text}", first.text()));
            } else {
                final boolean isInvalid = first.impact() == ForkImpact.CENSORED
                        || (first.impact() == ForkImpact.DISTORTION
                                && reports.size() > Finding.MAX_AFFECTED_FRACTION * forkCount);
                findings.add(Finding.of(
                        kind,
                        isInvalid,
                        first.label(),
                        "{text} ({affected} of {forks:fork})",
                        first.text(),
                        reports.size(),
                        forkCount));
            }
        });
        return findings.stream();
    }

    private static Stream<Finding> checkBatches(final Run run, final Row row) {
        final double flushedBytes = ForkMetrics.summarize(
                        row,
                        fork -> ForkMetrics.count(fork, "transport:batchedBytes")
                                / ForkMetrics.count(fork, "transport:batches"))
                .median();
        final double batchBytes = RowMetrics.value(row, Metrics.BATCH_SIZE).value();
        return flushedBytes < MIN_BATCH_FILL * batchBytes
                ? Stream.of(Finding.warning(
                        FindingKind.SHORT_BATCHES,
                        "{flushed} per flush, not the batch of {batch}: the transport's window or queue takes no more, so set batchBytes to compare equal batches",
                        NumberFormats.bytes(Math.round(flushedBytes)),
                        NumberFormats.bytes(Math.round(batchBytes))))
                : Stream.empty();
    }

    /** A capped buffer has its own finding, because no option can enlarge that window. */
    private static Stream<Finding> checkDefaultWindow(final Run run, final Row row) {
        final String options =
                notes(row, Notes.UNSET_WINDOW_OPTIONS).findFirst().orElse("").replace(",", " and ");
        if (options.isEmpty() || HostRules.cappedBuffers(run, row).findAny().isPresent()) {
            return Stream.empty();
        }
        if (Diagnosis.isLimitedByWindow(row)) {
            return Stream.of(Finding.warning(
                    FindingKind.DEFAULT_WINDOW,
                    "its default window limits it on this path" + NO_VERDICT + "set {options} in its spec",
                    options));
        }
        if (Diagnosis.mayBeLimitedByWindow(row)) {
            return Stream.of(Finding.warning(
                    FindingKind.DEFAULT_WINDOW,
                    "its default window or the path's unknown rate limits it" + NO_VERDICT
                            + "set {options} in its spec",
                    options));
        }
        return notes(row, Notes.WINDOW_LACKS_QUEUE).anyMatch(Boolean::parseBoolean)
                        && Diagnosis.mayBeLimitedByQueueDrops(row)
                ? Stream.of(Finding.warning(
                        FindingKind.DEFAULT_WINDOW,
                        "its default window may overflow a queue of the path" + NO_VERDICT
                                + "set pathQueue or {options} in its spec",
                        options))
                : Stream.empty();
    }

    private static Stream<Finding> checkPath(final Run run, final Row row) {
        return run.manifest().networkPath().flatMap(path -> Diagnosis.pathContradiction(row)).stream()
                .map(contradiction -> Finding.warning(
                        FindingKind.PATH_CONTRADICTED,
                        "{contradiction}, so the path is wrong or has changed, and windows may be missized: probe or specify it again",
                        contradiction));
    }

    private static Stream<Finding> checkFallbacks(final Run run, final Row row) {
        return Stream.concat(notes(row, Notes.FALLBACK.client()), notes(row, Notes.FALLBACK.server()))
                .distinct()
                .map(fallback -> Finding.warning(FindingKind.FALLBACK, "fallback: {fallback}", fallback));
    }

    private static Stream<String> notes(final Row row, final Note key) {
        return row.forks().stream().map(fork -> fork.note(key)).filter(note -> !note.isEmpty());
    }

    private static Stream<Finding> checkAvailability(final Run run, final Row row) {
        return run.transport(row.key()).stream()
                .filter(transport -> !transport.available())
                .map(transport -> Finding.invalid(
                        FindingKind.TRANSPORT_UNAVAILABLE,
                        "transport unavailable",
                        "transport unavailable: {reason}",
                        orUnknown(transport.reason())));
    }

    private static Stream<Finding> checkConformance(final Run run, final Row row) {
        if (row.key().transport().isEmpty() || !run.hasManifest()) {
            return Stream.empty();
        }
        final Optional<TckOutcome> tck = run.transport(row.key()).map(ManifestTransport::tck);
        if (tck.isEmpty()) {
            return Stream.of(Finding.invalid(
                    FindingKind.TRANSPORT_UNKNOWN,
                    "transport not in manifest",
                    "the manifest does not list this transport"));
        }
        final String detail = tck.get().detail();
        return switch (tck.get().verdict()) {
            case "PASSED", "NOT_APPLICABLE" ->
                detail.isEmpty()
                        ? Stream.empty()
                        : Stream.of(Finding.warning(
                                FindingKind.TCK_FAULT, "conformance tests passed with a warning: {detail}", detail));
            case "NOT_RUN" ->
                Stream.of(Finding.invalid(
                        FindingKind.TCK_NOT_RUN,
                        "conformance tests not run",
                        "conformance tests not run: {detail}",
                        orUnknown(detail)));
            default ->
                Stream.of(Finding.invalid(
                        FindingKind.TCK_FAULT,
                        "conformance tests failed",
                        "conformance tests failed: {detail}",
                        orUnknown(detail)));
        };
    }

    /**
     * Checks that client and server used the same JVM. Only a server that the run started reports {@code serverJvm}.
     */
    private static Stream<Finding> checkSameJvm(final Run run, final Row row) {
        return row.successfulForks().stream()
                .filter(fork -> !fork.note(Notes.JVM.client()).isEmpty()
                        && !fork.note(Notes.JVM.server()).isEmpty())
                .filter(fork -> !fork.note(Notes.JVM.client()).equals(fork.note(Notes.JVM.server())))
                .map(fork -> Finding.invalid(
                        FindingKind.JVM_MISMATCH,
                        "JVMs differ",
                        "client and server ran on different JVMs: {client} and {server}; give both the same JDK and options",
                        fork.note(Notes.JVM.client()),
                        fork.note(Notes.JVM.server())))
                .distinct();
    }

    private static String orUnknown(final String reason) {
        return reason.isEmpty() ? "no reason given" : reason;
    }

    private static Stream<Finding> checkFailedForks(final Run run, final Row row) {
        final List<ForkEntry> failedEntries = row.forks().stream()
                .map(ForkResult::entry)
                .filter(f -> !f.ok() && !(OpenLoopMetrics.isOpenLoop(row) && Saturation.isAbandoned(f.findings())))
                .filter(f -> f.findings().stream()
                        .noneMatch(finding -> finding.violates() && finding.reportsFailedRequests()))
                .toList();
        if (failedEntries.isEmpty()) {
            return Stream.empty();
        }
        final String reasons = failedEntries.stream()
                .map(f -> orUnknown(f.reason()))
                .distinct()
                .collect(Collectors.joining("; "));
        final int forkCount = row.forks().size();
        return Stream.of(Finding.of(
                FindingKind.FORKS_MISSING,
                failedEntries.size() > Finding.MAX_AFFECTED_FRACTION * forkCount,
                "forks failed",
                "{failed} of {forks:fork} failed: {reason}",
                failedEntries.size(),
                forkCount,
                reasons));
    }

    /** Checks for forks that are missing in a finished round. Sweeps are exempt because they have no rounds. */
    private static Stream<Finding> checkMissingForks(final Run run, final Row row) {
        if (run.manifest().sweep().isPresent()) {
            return Stream.empty();
        }

        final Set<Integer> missingRounds = run.index().partners(row.key()).stream()
                .flatMap(other -> rounds(other).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        missingRounds.removeAll(rounds(row));
        if (run.manifest().lacksRounds()) {
            missingRounds.removeIf(round -> round >= run.manifest().rounds().finished());
        }
        if (run.manifest().stopping().isPresent()
                && row.forks().get(row.forks().size() - 1).entry().ok()) {
            // In a sequential run, each scenario stops independently.
            missingRounds.removeIf(round -> round > Collections.max(rounds(row)));
        }
        return missingRounds.isEmpty()
                ? Stream.empty()
                : Stream.of(Finding.invalid(
                        FindingKind.FORKS_MISSING,
                        "forks missing",
                        "{missing:fork} missing: no fork in round {rounds}",
                        missingRounds.size(),
                        missingRounds.stream().map(round -> "" + (round + 1)).collect(Collectors.joining(", "))));
    }

    private static Set<Integer> rounds(final Row row) {
        return row.forks().stream().map(f -> f.entry().round()).collect(Collectors.toSet());
    }

    private static Stream<Finding> checkEmptyForks(final Run run, final Row row) {
        final boolean countsResponses = row.suite().isPresent();
        final List<ForkResult> emptyForks = row.successfulForks().stream()
                .filter(fork -> !hasOperations(fork) || (countsResponses && Responses.areMissing(row, fork)))
                .toList();
        if (emptyForks.isEmpty()) {
            return Stream.empty();
        }
        // A delivery fault is evidence that the row fails its rate or its limits.
        return Stream.of(
                emptyForks.stream().allMatch(Responses::areAllLost)
                        ? Finding.invalid(
                                FindingKind.DELIVERY_FAULT,
                                "no responses",
                                "no message got a response in {affected} of {forks:fork}",
                                emptyForks.size(),
                                row.forks().size())
                        : Finding.invalid(
                                FindingKind.NO_SAMPLES,
                                "no samples",
                                "no samples in {affected} of {forks:fork}: measure longer",
                                emptyForks.size(),
                                row.forks().size()));
    }

    private static Stream<Finding> checkEmptyIterations(final Run run, final Row row) {
        final List<Double> scores = row.successfulForks().stream()
                .flatMap(fork -> fork.primary().stream())
                .flatMap(data -> data.iterations().stream())
                .toList();
        final long missingCount =
                scores.stream().filter(value -> !Double.isFinite(value)).count();
        return missingCount == 0
                ? Stream.empty()
                : Stream.of(Finding.warning(
                        FindingKind.EMPTY_ITERATIONS,
                        "{affected} of {iterations} iterations have no score and are excluded",
                        missingCount,
                        scores.size()));
    }

    private static boolean hasOperations(final ForkResult fork) {
        final ForkData data = fork.primary().orElse(new ForkData(List.of(), List.of()));
        return data.samples().isEmpty()
                ? data.median() > 0
                : data.samples().stream().mapToLong(Samples::count).sum() > 0;
    }

    private static Stream<Finding> checkMessageLoss(final Run run, final Row row) {
        final long lostCount = Math.round(row.successfulForks().stream()
                .mapToDouble(fork -> ForkMetrics.count(fork, ForkMetrics.LOST))
                .sum());
        if (lostCount == 0) {
            return Stream.empty();
        }
        final boolean isReliable = run.transport(row.key())
                .filter(t -> t.guarantees().contains("reliable"))
                .isPresent();
        return Stream.of(Finding.of(
                FindingKind.DELIVERY_FAULT, isReliable, "messages lost", "{messages:message} lost", lostCount));
    }

    /** The row stays valid, because its values include the repetitions, and a gate must be able to fail on it. */
    private static Stream<Finding> checkUnansweredRequests(final Run run, final Row row) {
        final double share = row.successfulForks().stream()
                .mapToDouble(RowMetrics.read(row, Metrics.UNANSWERED)::valueIn)
                .filter(Double::isFinite)
                .average() // as in comparisons
                .orElse(0);
        return share > Saturation.MAX_OVERFLOW
                ? Stream.of(Finding.warning(
                        FindingKind.DELIVERY_FAULT,
                        "the server refused the stream or closed the connection instead of answering {share:%} of the requests, which were sent again",
                        share))
                : Stream.empty();
    }

    private static Stream<Finding> checkTimeSlicing(final Run run, final Row row) {
        final List<String> reasons = row.successfulForks().stream()
                .map(fork -> fork.note(Notes.UNSLICED))
                .filter(reason -> !reason.isEmpty())
                .toList();
        return reasons.stream()
                .limit(1)
                .map(reason -> Finding.warning(
                        FindingKind.NOT_SLICED,
                        "not time-sliced in {affected} of {forks:fork}: {reason}",
                        reasons.size(),
                        row.successfulForks().size(),
                        reason));
    }

    /** Compares what each fork got with what its row requires, and with what the fork found its queues to need. */
    private static Stream<Finding> checkTimes(final Run run, final Row row) {
        final List<PlannedTimes> shortForks = new ArrayList<>();
        for (final ForkResult fork : row.successfulForks()) {
            final Duration needed =
                    Duration.ofSeconds(Math.round(ForkMetrics.secondary(fork, WarmUpMetrics.NEEDED_TIME)));
            final PlannedTimes times = PlannedTimes.of(fork).requiring(needed);
            final Duration furtherWarmUp = ForkMetrics.secondary(fork, WarmUpMetrics.LINK_FULL) == 1
                    ? times.minWarmUp()
                    : Duration.ofMillis(Math.round(ForkMetrics.secondary(fork, WarmUpMetrics.TIME)));
            if (times.isTooShort(furtherWarmUp)) {
                shortForks.add(times);
            }
        }
        return shortForks.stream().max(Comparator.comparing(PlannedTimes::minMeasurement)).stream()
                .map(times -> Finding.of(
                        FindingKind.TOO_SHORT,
                        shortForks.size()
                                > Finding.MAX_AFFECTED_FRACTION
                                        * row.successfulForks().size(),
                        "too short",
                        "too short for its steady state: {advice}",
                        times.advice(!run.hasManifest())));
    }

    private static Stream<Finding> checkWarmUp(final Run run, final Row row) {
        final String advice = Advice.LONGER_WARM_UP.text(run);
        if (WarmUpRules.isDrifting(row.successfulForks())) {
            return Stream.of(Finding.warning(
                    FindingKind.WARM_UP_UNSETTLED, NO_STEADY_STATE + advice, "the score was still drifting"));
        }
        if (!WarmUpRules.isUnsettled(row.successfulForks())) {
            return Stream.empty();
        }
        return Stream.of(
                run.manifest().isJarRun()
                        ? Finding.warning(
                                FindingKind.WARM_UP_UNSETTLED,
                                NO_STEADY_STATE + advice,
                                "the JVM was still compiling or growing its heap")
                        : Finding.warning(FindingKind.WARM_UP_UNSETTLED, "warm-up had not settled; " + advice));
    }
}
