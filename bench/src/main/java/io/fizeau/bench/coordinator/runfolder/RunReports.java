package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.results.RunResults;
import io.fizeau.results.WrittenReport;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.run.ResultsException;
import java.io.PrintStream;

/** Writes the HTML report at the end of a run. */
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
}
