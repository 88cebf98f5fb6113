package io.fizeau.results;

import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.compare.Gate;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.document.OutputFormat;
import io.fizeau.results.report.EarlierRuns;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.report.RunReport.Report;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.table.RunTable;
import io.fizeau.results.table.SweepTable;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The results of one run: the API through which the runner reports them. Not thread-safe. */
public final class RunResults {
    private static final String REPORT = "report.html";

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

    /** Reads a run folder, to compare it with the user's metrics and threshold. The other methods throw if no row has a metric. */
    public static RunResults read(final Path folder, final ComparisonOptions options) {
        return new RunResults(RunReader.read(folder), options);
    }

    /**
     * Evaluates a run between two of its rounds, as if it were complete.
     *
     * @throws ResultsException if the folder cannot be read or contains no fork.
     */
    public static RunEvaluation interim(final Path folder, final ComparisonOptions options) {
        return RunEvaluation.of(RunReader.readInterim(folder), "", options);
    }

    /** Returns the text that {@code fizeau show} prints, ending in a line break. */
    public String firstScreen() {
        final Answer answer = isSweep() ? SweepTable.of(run) : new RunTable(RunEvaluation.of(run, "", options));
        return OutputFormat.TEXT.write(answer, true);
    }

    /** Returns whether all rows are valid. The rates at which a sweep failed do not count. */
    public boolean isValid() {
        return isSweep()
                ? SweepTable.of(run).isValid()
                : run.rows().stream().allMatch(row -> Validity.of(run, row).isValid());
    }

    /** Returns the outcome of the regression gate against the run's baseline. */
    public Gate gate() {
        return RunEvaluation.of(run, "", options).gate();
    }

    /**
     * Writes the HTML report into the run folder. Its history section uses the earlier runs in the parent folder.
     *
     * @throws ResultsException if the file cannot be written.
     */
    public WrittenReport writeReport() {
        final Report report =
                RunReport.of(RunEvaluation.of(run, "", options), EarlierRuns.of(run.location()), "fizeau");
        final Path file = run.location().resolve(REPORT);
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

    /**
     * An HTML report on disk.
     *
     * @param problems one line for each input that could not be read and is missing from the report.
     */
    public record WrittenReport(Path file, List<String> problems) {}
}
