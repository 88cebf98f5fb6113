package io.fizeau.results.cli;

import io.fizeau.results.compare.RunComparison.Side;
import io.fizeau.results.compare.RunComparisons;
import io.fizeau.results.compare.RunComparisons.ComparisonOptions;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.report.ComparisonReport;
import io.fizeau.results.report.RunReport;
import io.fizeau.results.report.RunReport.Report;
import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunOutputs;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the page about a run, or about two. */
@Command(
        name = "report",
        description =
                "Writes one offline HTML page: about a run into its folder, or about a candidate beside its base.",
        footer = {"", "Exit status: 0; 2 for input that cannot be used, or if the page lacks what could not be read."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ReportCommand implements Callable<Integer> {
    private static final String PICTURE = "comparison.svg";
    private static final String GENERATOR = "fizeau report";
    /** Of the runs beside it so many tell the history; more would take longer than a reader waits. */
    private static final int MOST_SIBLINGS = 24;

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "a run folder or packed run, its name or label under --runs, a JMH JSON file, or '"
                    + RunChoice.LATEST + "' (the default)")
    private List<String> chosen = new ArrayList<>();

    @Mixin
    private RunsFolder runs = new RunsFolder();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "where to (default: into the run folder, or beside a file)")
    private String out = "";

    @Option(
            names = "--svg",
            description = "write only the picture of the comparison, as an SVG file to paste: " + PICTURE)
    private boolean isPicture;

    @Option(names = "--open", description = "open it in a browser, if there is one")
    private boolean isOpened;

    @Option(names = "--quiet", description = "print nothing but where it is")
    private boolean isQuiet;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (chosen.size() > 2) {
            throw new ResultsException(
                    "a page is about one run, or about a base and a candidate; " + chosen.size() + " were given");
        }
        final Run run = runs.read(chosen.isEmpty() ? RunChoice.LATEST : chosen.get(chosen.size() - 1));
        if (!out.isEmpty()) {
            RunOutputs.check(
                    Path.of(out),
                    Stream.concat(Stream.of(run.location()), chosen.stream().map(runs::resolve))
                            .toList());
        }
        return ResultsException.isolate(run.location(), () -> report(run));
    }

    private int report(final Run run) {
        final boolean isComparison = chosen.size() == 2;
        if (isPicture) {
            return writePicture(run);
        }
        final Report report = isComparison
                ? ComparisonReport.of(
                        RunComparisons.of(
                                Side.of(runs.read(chosen.get(0))), Side.of(run), ComparisonOptions.standard()),
                        GENERATOR)
                : RunReport.of(run, RunChoice.before(run.location(), MOST_SIBLINGS), GENERATOR);
        final PrintWriter err = spec.commandLine().getErr();
        ProblemLines.problems(err, report.problems());
        final Path file = write(
                run, isComparison ? "comparison.html" : "report.html", report.html(), isQuiet ? "" : "report    ");
        if (isOpened) {
            open(file).ifPresent(why -> ProblemLines.problems(err, List.of(why)));
        }
        return report.problems().isEmpty() ? 0 : ResultsCommand.BAD_INPUT;
    }

    private int writePicture(final Run run) {
        final String picture = RunReport.picture(run);
        if (picture.isEmpty() || chosen.size() > 1) {
            throw new ResultsException("--svg draws the transports of one run, and "
                    + (picture.isEmpty() ? run.location() + " compares none" : "two were given"));
        }
        write(run, PICTURE, picture, "picture   ");
        return 0;
    }

    private static Path beside(final Path location, final String name) {
        if (PackedRun.file(location).isPresent()) {
            return location.resolveSibling(location.getFileName() + "-" + name);
        }
        return Files.isDirectory(location) ? location.resolve(name) : location.resolveSibling(name);
    }

    /** Says where it is, unless it went to the standard output. */
    private Path write(final Run run, final String name, final String content, final String label) {
        final Path file = out.isEmpty() ? beside(run.location(), name) : Path.of(out);
        try {
            if (out.isEmpty()) {
                OutputFile.writeNoFollow(file, content);
            } else {
                OutputFile.write(file, content);
            }
        } catch (final IOException e) {
            throw new ResultsException(
                    file + ": cannot be written (" + e.getClass().getSimpleName() + "); --out names another file");
        }
        if (!OutputFile.isStandardOutput(file)) {
            ProblemLines.print(spec.commandLine().getOut(), label + file);
        }
        return file;
    }

    /** Opens a file in the user's browser without waiting for it. Returns why there is none, empty if it was started. */
    private static Optional<String> open(final Path file) {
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
            return Optional.empty();
        } catch (final IOException e) {
            return Optional.of(
                    "there is no '" + command.get(0) + "' to open a browser with; open " + file + " yourself");
        }
    }
}
