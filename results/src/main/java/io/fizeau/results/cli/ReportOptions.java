package io.fizeau.results.cli;

import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.report.ComparisonReport;
import io.fizeau.results.report.HtmlReport;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunOutputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The report options of {@code show} and {@code compare}. Populated by picocli. */
final class ReportOptions {
    private static final String GENERATOR = "fizeau";

    @Option(names = "--html", description = "write an offline HTML report with charts, and print its path")
    private boolean isHtml;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "the file to write (default: in the run folder, or next to a packed run or JSON file)")
    private @Nullable Path outputFile;

    @Option(names = "--open", description = "open the file in a browser")
    private boolean shouldOpen;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    boolean isHtml() {
        return isHtml;
    }

    /** Writes the report of a run, and returns one error for each input that could not be read. */
    List<String> writeRun(final RunEvaluation evaluation) {
        final Run run = evaluation.run();
        final HtmlReport report = RunReport.of(evaluation, GENERATOR);
        write(report.html(), "report.html", List.of(run.location()));
        return report.problems();
    }

    /** Writes the report of a comparison, and returns one error for each input that could not be read. */
    List<String> writeComparison(final MultiRunEvaluation evaluation) {
        final HtmlReport report = ComparisonReport.of(evaluation, GENERATOR);
        write(
                report.html(),
                "comparison.html",
                evaluation.runs().stream().map(run -> run.run().location()).toList());
        return report.problems();
    }

    /**
     * Writes a file and prints its path.
     *
     * @param runLocations the locations that were read; without {@code --out}, the file goes to the last one.
     * @throws ResultsException if the file cannot be written.
     */
    void write(final String content, final String defaultName, final List<Path> runLocations) {
        final Path file = outputFile == null
                ? BundledFiles.outsideInstallation(defaultFile(runLocations.get(runLocations.size() - 1), defaultName))
                : outputFile;
        try {
            if (outputFile == null) {
                OutputFile.writeNoFollow(file, content);
            } else {
                RunOutputs.check(file, runLocations);
                OutputFile.write(file, content);
            }
        } catch (final IOException e) {
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + "); --out names another file");
        }
        if (!OutputFile.isStandardOutput(file)) {
            ConsoleMessages.print(spec.commandLine().getOut(), file.toString());
        }
        if (shouldOpen) {
            openInBrowser(file);
        }
    }

    private static Path defaultFile(final Path run, final String name) {
        if (PackedRun.resolveArchive(run).isPresent()) {
            return run.resolveSibling(run.getFileName() + "-" + name);
        }
        return Files.isDirectory(run) ? run.resolve(name) : run.resolveSibling(name);
    }

    /** Starts the browser without waiting for it. */
    private void openInBrowser(final Path file) {
        final String os = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        final String url = file.toAbsolutePath().toUri().toString();
        final List<String> command = os.contains("mac")
                ? List.of("open", url)
                : os.contains("windows")
                        ? List.of("rundll32", "url.dll,FileProtocolHandler", url)
                        : List.of("xdg-open", url);
        try {
            new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (final IOException e) {
            ConsoleMessages.printErrors(
                    spec.commandLine().getErr(),
                    List.of("cannot start '" + command.get(0) + "': open " + file + " in a browser"));
        }
    }
}
