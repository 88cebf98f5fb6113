package io.fizeau.results;

import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.report.HtmlReport;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepTable;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Path;

/** The results of one run: the API through which the runner reports them. Not thread-safe. */
public final class RunResults {
    private static final String REPORT_FILE = "report.html";

    private final Run run;

    private final ComparisonOptions options;

    private RunResults(final Run run, final ComparisonOptions options) {
        this.run = run;
        this.options = options;
    }

    /**
     * Reads a run folder.
     *
     * @throws ResultsException if the folder cannot be read or contains no fork.
     */
    public static RunResults read(final Path folder) {
        return read(folder, ComparisonOptions.DEFAULT);
    }

    /**
     * Reads a run folder, with the user's metrics and threshold for comparisons. If no row has a requested metric, the
     * methods that evaluate the run throw an exception.
     */
    public static RunResults read(final Path folder, final ComparisonOptions options) {
        return new RunResults(RunReader.read(folder), options);
    }

    /**
     * Evaluates a run between two of its rounds, as if it were complete.
     *
     * @throws ResultsException if the folder cannot be read or contains no fork.
     */
    public static RunEvaluation evaluateInterim(final Path folder, final ComparisonOptions options) {
        return RunEvaluation.of(RunReader.readInterim(folder), "", options);
    }

    /** Returns the text that {@code fizeau show} prints, ending in a line break. */
    public String summaryText() {
        final CommandOutput output = isSweep() ? SweepTable.of(run) : new RunTable(RunEvaluation.of(run, "", options));
        return OutputFormat.TEXT.render(output, true);
    }

    /** Returns whether all rows are valid. The rates at which a sweep failed do not count. */
    public boolean isValid() {
        return isSweep()
                ? SweepTable.of(run).isValid()
                : run.rows().stream().allMatch(row -> Validity.of(run, row).isValid());
    }

    /** Returns the outcome of the regression gate against the run's baseline. */
    public RegressionGate gate() {
        return RunEvaluation.of(run, "", options).gate();
    }

    /**
     * Writes the HTML report into the run folder.
     *
     * @throws ResultsException if the file cannot be written.
     */
    public WrittenReport writeReport() {
        final HtmlReport report = RunReport.of(RunEvaluation.of(run, "", options), "fizeau");
        final Path file = run.location().resolve(REPORT_FILE);
        try {
            OutputFile.writeNoFollow(file, report.html());
        } catch (final IOException e) {
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + ')');
        }
        return new WrittenReport(file, report.problems());
    }

    private boolean isSweep() {
        return run.manifest().sweep().isPresent();
    }
}
