package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.results.RunResults;
import io.fizeau.results.WrittenReport;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.slo.SloLimit;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Prints the results and writes the HTML report at the end of a run. */
public final class RunReports {
    private RunReports() {}

    /**
     * Writes the report and prints its path. A failure is printed instead of thrown, because the results are already
     * stored.
     */
    public static void write(final RunResults results, final PrintStream out) {
        try {
            final WrittenReport report = results.writeReport();
            report.errors().forEach(problem -> out.println(ControlCharacters.escape(problem)));
            out.println("Report: " + report.file());
        } catch (final ResultsException e) {
            out.println("No report: " + ControlCharacters.escape(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Prints the results, and returns the exit status.
     *
     * @param limits the latency limits to check a complete run against; may be empty.
     * @param needs the guarantees to check it against; may be empty.
     * @param writesHtml false on a remote client, because the coordinator writes the report from the files that it fetches.
     */
    public static int report(
            final PrintStream out,
            final RunFolder runFolder,
            final RunOutcome outcome,
            final List<SloLimit> limits,
            final List<String> needs,
            final boolean writesHtml) {
        final Path folder = runFolder.path();
        Optional<RunResults> results = Optional.empty();
        try {
            final RunResults runResults = RunResults.of(runFolder.reader().readResult());
            out.print(runResults.summaryText());
            results = Optional.of(runResults);
        } catch (final ResultsException e) {
            out.println(e.getMessage());
        }
        if (results.isEmpty() || !outcome.isComplete()) {
            out.println(outcome.notice() + "Run folder: " + folder);
        }
        if (Files.isDirectory(folder.resolve(RunFolder.CAPTURE_DIRECTORY))) {
            out.println("Packet captures: " + folder.resolve(RunFolder.CAPTURE_DIRECTORY));
        }
        if (!outcome.isComplete()) {
            // Prints why the gate has not passed.
            results.filter(runResults -> !runResults.isComplete())
                    .ifPresent(runResults -> runResults.exitStatus(out::println));
            return outcome.writeError().isEmpty() ? ExitStatus.INTERRUPTED : ExitStatus.IO_ERROR;
        }
        results.filter(any -> writesHtml).ifPresent(runResults -> write(runResults, out));
        final int status =
                results.map(runResults -> runResults.exitStatus(out::println)).orElse(ExitStatus.FAILED);
        final int sloStatus = results.filter(any -> !limits.isEmpty() || !needs.isEmpty())
                .map(runResults -> runResults.checkLimits(limits, needs, out::print))
                .orElse(ExitStatus.OK);
        return status == ExitStatus.OK ? sloStatus : status;
    }
}
