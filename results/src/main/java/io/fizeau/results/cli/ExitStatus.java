package io.fizeau.results.cli;

import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SkippedTransport;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.table.SweepTable;
import io.fizeau.results.validity.Validity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The exit statuses of all commands. */
public final class ExitStatus {
    /** The command succeeded. */
    public static final int OK = 0;

    /** The result is negative: a regression, a failed fork or check, an unmet requirement, an unfinished job. */
    public static final int FAILED = 1;

    /** The command line or an input file cannot be used. */
    public static final int BAD_INPUT = 2;

    /** {@code --strict} found an invalid row or missing rounds, or a gate or a requirement is undecided. */
    public static final int INVALID = 3;

    /** An I/O error, such as a full disk, stopped the command. Earlier results are kept. */
    public static final int IO_ERROR = 4;

    /** A bug or a lack of memory stopped the command. This is {@code EX_SOFTWARE} of {@code sysexits.h}. */
    public static final int INTERNAL_ERROR = 70;

    /** A signal stopped the command. */
    public static final int INTERRUPTED = 130;

    private ExitStatus() {}

    /**
     * Returns the status of a run under its checks. Both {@code run} and {@code show} exit with it.
     *
     * @param output receives the lines of the regression gate, if it was requested, and the reason for a failure.
     */
    public static int of(final RunEvaluation evaluation, final Consumer<String> output) {
        final int gateStatus = evaluation.checks().failOnRegression() ? of(evaluation.gate(), output) : OK;
        if (gateStatus != OK) {
            return gateStatus;
        }
        final Run run = evaluation.run();
        final Optional<String> failure = run.manifest().complete() ? failure(run.manifest()) : Optional.empty();
        if (failure.isPresent()) {
            output.accept("Exit status " + FAILED + ": " + failure.get() + '.');
            return FAILED;
        }
        final boolean isCompleteSweep =
                run.manifest().complete() && run.manifest().sweep().isPresent();
        final Optional<SloVerdict> decision =
                isCompleteSweep ? SweepTable.of(run).verdict() : Optional.empty();
        if (decision.isPresent()) {
            return of(decision.get());
        }
        if (isCompleteSweep && !isValid(run)) {
            output.accept("Exit status " + INVALID + ": a transport has no valid rate.");
            return INVALID;
        }
        return evaluation.checks().strict() && !isValid(run) ? INVALID : OK;
    }

    /**
     * Returns the status of a comparison of jars that needed no fork, and prints why.
     *
     * @param benchmarks all its benchmarks.
     * @param isGate whether a benchmark that cannot be compared leaves the run undecided.
     */
    public static int ofUnmeasured(
            final List<SkippedTransport> benchmarks, final boolean isGate, final Consumer<String> output) {
        output.accept("Nothing was measured.");
        final boolean isUndecided = isGate && benchmarks.stream().anyMatch(SkippedTransport::blocksGate);
        LabeledText.benchmarksByReason(
                        "Not measured",
                        benchmarks.stream()
                                .filter(entry -> !(isUndecided && entry.blocksGate()))
                                .map(entry -> Map.entry(entry.spec(), entry.reason())))
                .forEach(line -> output.accept(line.label() + ": " + line.text() + '.'));
        return isGate ? of(RegressionGate.ofUnmeasured(benchmarks), output) : OK;
    }

    static int of(final RegressionGate gate, final Consumer<String> output) {
        gate.lines().forEach(output);
        return switch (gate.outcome()) {
            case PASSED, SKIPPED -> OK;
            case REGRESSED -> FAILED;
            case UNDECIDED -> INVALID;
        };
    }

    /** A sweep ends at failing rates by design, so its failed forks count only if a transport violated its guarantees. */
    private static Optional<String> failure(final Manifest manifest) {
        final List<ForkFinding> violations = manifest.forks().stream()
                .flatMap(fork -> fork.findings().stream())
                .filter(finding ->
                        finding.violates() && !(manifest.sweep().isPresent() && finding.reportsFailedRequests()))
                .toList();
        if (!violations.isEmpty()) {
            return Optional.of(
                    violations.stream().anyMatch(ForkFinding::reportsFailedRequests)
                            ? "requests failed"
                            : "a transport or protocol violated its guarantees");
        }
        if (manifest.sweep().isPresent()) {
            return manifest.sweep().get().requiredPerSecond().isEmpty()
                            && manifest.sweep().get().brackets().stream()
                                    .anyMatch(bracket -> bracket.sustainedPerSecond() == 0)
                    ? Optional.of("a transport sustained no rate")
                    : Optional.empty();
        }
        final long failedCount =
                manifest.forks().stream().filter(fork -> !fork.ok()).count();
        return failedCount > 0
                ? Optional.of(NumberFormats.pluralize(failedCount, "fork") + " failed")
                : Optional.empty();
    }

    private static boolean isValid(final Run run) {
        return run.manifest().sweep().isPresent()
                ? SweepTable.of(run).isValid()
                : !run.manifest().lacksRounds()
                        && run.rows().stream()
                                .allMatch(row -> Validity.of(run, row).isValid());
    }

    /** Returns the lines that describe the statuses in the help text. */
    public static List<String> summary() {
        return List.of(
                "Exit status: " + OK + " success, " + FAILED + " regression or failed check, " + BAD_INPUT
                        + " bad input,",
                "  " + INVALID + " invalid row or undecided gate, " + IO_ERROR + " I/O error,",
                "  " + INTERNAL_ERROR + " internal error, " + INTERRUPTED + " interrupted.");
    }

    /** Returns the status of a check against latency limits. */
    public static int of(final SloVerdict verdict) {
        return switch (verdict) {
            case MEETS -> OK;
            case FAILS -> FAILED;
            case UNDECIDED -> INVALID;
        };
    }
}
