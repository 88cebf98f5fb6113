package io.fizeau.results;

import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.report.HtmlReport;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SloTable;
import io.fizeau.results.table.SweepTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** The results of one run: the API through which the runner reports them. Not thread-safe. */
public final class RunResults {
    private static final String REPORT_FILE = "report.html";

    private final RunEvaluation evaluation;

    private RunResults(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
    }

    /**
     * Reads a run folder, and evaluates it with the checks in its manifest.
     *
     * @throws ResultsException if the folder cannot be read or contains no fork.
     */
    public static RunResults read(final Path folder) {
        return of(RunReader.read(folder));
    }

    /** Evaluates a run with the checks in its manifest. */
    public static RunResults of(final Run run) {
        return new RunResults(RunEvaluation.of(run));
    }

    /** Returns whether all rounds were measured. */
    public boolean isComplete() {
        return evaluation.run().manifest().complete();
    }

    /** Returns the text that {@code fizeau show} prints, ending in a line break. */
    public String summaryText() {
        final Run run = evaluation.run();
        final CommandOutput output = run.manifest().sweep().isPresent() ? SweepTable.of(run) : new RunTable(evaluation);
        return OutputFormat.TEXT.renderForConsole(output, true);
    }

    /**
     * Returns the run's {@link ExitStatus}.
     *
     * @param output receives the lines of the regression gate, if the run has one.
     */
    public int exitStatus(final Consumer<String> output) {
        return ExitStatus.of(evaluation, output);
    }

    /**
     * Checks the rows against latency limits and required guarantees, and returns the {@link ExitStatus} of {@code fizeau show --slo}.
     *
     * @param output receives the text that it prints, after an empty line.
     */
    public int checkLimits(final List<SloLimit> limits, final List<String> needs, final Consumer<String> output) {
        try {
            final SloTable table = new SloTable(evaluation, limits, needs);
            output.accept('\n' + OutputFormat.TEXT.renderForConsole(table, true));
            return ExitStatus.of(table.verdict());
        } catch (final ResultsException e) {
            output.accept('\n' + e.getMessage() + '\n');
            return ExitStatus.INVALID;
        }
    }

    /**
     * Writes the HTML report into the run folder.
     *
     * @throws ResultsException if the file cannot be written.
     */
    public WrittenReport writeReport() {
        final HtmlReport report = RunReport.of(evaluation, "fizeau");
        final Path file = evaluation.run().location().resolve(REPORT_FILE);
        try {
            OutputFile.writeNoFollow(file, report.html());
        } catch (final IOException e) {
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + ')');
        }
        return new WrittenReport(file, report.problems());
    }
}
